package dev.covey.cli.project;

import dev.covey.cli.api.Api;
import dev.covey.cli.output.CellFormatter;
import dev.covey.model.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Prints the plan of a project's deploy. */
public final class ProjectReport {

    private static final Map<String, String> SIGNS = Map.of("create", "+", "update", "~", "delete", "-");

    /** Variables often end up in these fields. */
    private static final String COMMANDS = "command|entrypoint|healthCommand|releaseCommand";

    private ProjectReport() {}

    /** Returns a copy of a plan with further notes, and without the values that a function hides. */
    static Api.ProjectPlan completed(Api.ProjectPlan plan, List<String> warnings, UnaryOperator<String> redacted) {
        Api.ProjectPlan copy = Api.ProjectPlan.of(plan.json().deepCopy());
        copy.changes().stream()
                .flatMap(change -> change.fields().stream())
                .filter(field -> field.field().matches(COMMANDS))
                .forEach(field -> field.from(field.from().equals("null") ? "null" : "(hidden)")
                        .to(redacted.apply(field.to())));
        return copy.notes(
                Stream.concat(warnings.stream(), plan.notes().stream()).toList());
    }

    /** Returns the lines of a plan, with or without the settings of new parts. */
    public static List<String> lines(Api.ProjectPlan plan, boolean details) {
        List<String> lines = new ArrayList<>();
        for (var change : plan.changes()) {
            if (SIGNS.containsKey(change.action())) {
                lines.add("%s %s '%s'".formatted(SIGNS.get(change.action()), change.kind(), change.name()));
            }
            change.fields().stream()
                    .filter(_ -> details || !change.action().equals("create"))
                    .map(field -> "    %s: %s%s"
                            .formatted(
                                    field.field(),
                                    change.action().equals("create") ? "" : value(field.from()) + " -> ",
                                    value(field.to())))
                    .forEach(lines::add);
        }
        plan.notes().forEach(note -> lines.add("! " + note));
        return lines.stream().map(CellFormatter::safe).toList();
    }

    private static String value(String json) {
        return json.equals("null") ? "(default)" : json;
    }

    /**
     * Returns the entries of a plan as {@code covey apply} reports its changes.
     *
     * @param changed the names of services that have changed, whatever the plan says
     */
    public static List<ObjectNode> entries(Api.ProjectPlan plan, Optional<String> operation, Set<String> changed) {
        List<ObjectNode> entries = new ArrayList<>();
        for (var change : plan.changes()) {
            ObjectNode entry = Json.tree(new ApplyEntry(
                    change.kind(),
                    change.name(),
                    change.action().equals("unchanged") && changed.contains(change.name()) ? "update" : change.action(),
                    change.fieldsJson(),
                    entries.isEmpty() ? plan.notes() : List.of(),
                    entries.isEmpty() ? plan.takeovers() : List.of(),
                    entries.isEmpty() ? plan.destroys() : List.of(),
                    operation));
            entries.add(entry);
        }
        return entries;
    }

    /** What concerns the whole project is in its first entry. */
    private record ApplyEntry(
            String kind,
            String name,
            String action,
            JsonNode fields,
            List<String> notes,
            List<String> takeovers,
            List<String> destroys,
            Optional<String> operation) {}
}
