package dev.covey.cli.output;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * One resource in the plan that {@code --plan} prints.
 *
 * @param action {@code create}, {@code delete} or {@code unchanged}; any other is an update
 * @param title names the resource, such as {@code user 'anna'}
 */
public record PlanEntry(String action, String title, List<Field> fields, List<String> notes) {

    /** A changed field, with its values as JSON text. A new resource has no previous value. */
    public record Field(String name, Optional<String> from, String to) {}

    /** Returns the entries of the API's answer to a dry run. */
    static List<PlanEntry> of(JsonNode plan) {
        List<PlanEntry> entries = new ArrayList<>();
        plan.path("creates").forEach(each -> entries.add(of("create", each)));
        plan.path("updates").forEach(each -> entries.add(of("update", each)));
        plan.path("removes").forEach(each -> entries.add(of("delete", each)));
        return entries;
    }

    /** Returns the entry of an object with a {@code kind}, a {@code name} and perhaps changed {@code fields}. */
    public static PlanEntry of(String action, JsonNode resource) {
        List<Field> fields = resource.path("fields")
                .valueStream()
                .map(field -> new Field(text(field, "field"), Optional.of(text(field, "from")), text(field, "to")))
                .toList();
        return new PlanEntry(
                action, "%s '%s'".formatted(text(resource, "kind"), text(resource, "name")), fields, List.of());
    }

    /** Returns the lines that mark the data which a write destroys. */
    public static List<String> losses(List<String> sentences) {
        return sentences.stream()
                .map(sentence -> "! Destroys data: " + sentence)
                .toList();
    }

    private static String text(JsonNode node, String field) {
        return CellFormatter.text(node.path(field));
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
