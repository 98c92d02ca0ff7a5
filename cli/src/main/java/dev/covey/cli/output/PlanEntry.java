package dev.covey.cli.output;

import dev.covey.cli.api.Api;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * One resource in the plan that {@code --plan} prints.
 *
 * @param action {@code create}, {@code delete} or {@code unchanged}; any other is an update
 * @param title names the resource, such as {@code user 'anna'}
 */
public record PlanEntry(String action, String title, List<Field> fields, List<String> notes) {

    /** A changed field, with its values as JSON text. A new resource has no previous value. */
    public record Field(String name, Optional<String> from, String to) {

        /** Returns a field that had a value before. */
        public static Field changed(String name, String from, String to) {
            return new Field(CellFormatter.text(name), Optional.of(CellFormatter.text(from)), CellFormatter.text(to));
        }
    }

    /** Returns the entries of the API's answer to a dry run. */
    static List<PlanEntry> of(Api.Plan plan) {
        List<PlanEntry> entries = new ArrayList<>();
        plan.creates().forEach(each -> entries.add(of("create", each.kind(), each.name(), List.of())));
        for (Api.Plan.Update update : plan.updates()) {
            List<Field> fields = update.fields().stream()
                    .map(each -> Field.changed(each.field(), each.from(), each.to()))
                    .toList();
            entries.add(of("update", update.kind(), update.name(), fields));
        }
        plan.removes().forEach(each -> entries.add(of("delete", each.kind(), each.name(), List.of())));
        return entries;
    }

    /** Returns the entry of a resource, without notes. */
    public static PlanEntry of(String action, String kind, String name, List<Field> fields) {
        return new PlanEntry(action, CellFormatter.text("%s '%s'".formatted(kind, name)), fields, List.of());
    }

    /** Returns the lines that mark what a write destroys: data, or the access of users. */
    public static List<String> losses(List<String> sentences) {
        return sentences.stream()
                .map(sentence -> "! Needs a confirmation: " + sentence)
                .toList();
    }

    /** Returns its lines, which are safe to print. */
    public List<String> lines() {
        String sign = switch (action) {
            case "create" -> "+";
            case "delete" -> "-";
            case "unchanged" -> "=";
            default -> "~";
        };
        List<String> lines = new ArrayList<>(List.of(sign + " " + title));
        for (Field field : fields) {
            String from = field.from().map(value -> value + " -> ").orElse("");
            lines.add("    %s: %s%s".formatted(field.name(), from, field.to()));
        }
        notes.forEach(note -> lines.add("    (" + note + ")"));
        return lines.stream().map(CellFormatter::safe).toList();
    }
}
