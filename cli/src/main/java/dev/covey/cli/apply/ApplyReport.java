package dev.covey.cli.apply;

import dev.covey.cli.output.CellFormatter;
import dev.covey.cli.output.PlanEntry;
import dev.covey.cli.output.TrashAdvice;
import dev.covey.model.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Formats changes as a diff for people and as JSON for programs. */
final class ApplyReport {

    private ApplyReport() {}

    /** Returns the diff. It leaves out the unchanged resources that have no note. */
    static List<String> diff(List<PlannedChange> changes) {
        return changes.stream()
                .map(ApplyReport::notingPull)
                .filter(change -> change.writes() || !change.notes().isEmpty())
                .flatMap(ApplyReport::lines)
                .toList();
    }

    private static PlannedChange notingPull(PlannedChange change) {
        String note = "the tag is pulled again, and new content is deployed";
        return change.action() instanceof PlannedChange.Pull ? change.noting(note) : change;
    }

    private static Stream<String> lines(PlannedChange change) {
        var entry = new PlanEntry(
                change.verb(),
                change.title(),
                change.fields().stream().map(ApplyReport::field).toList(),
                change.notes());
        return Stream.concat(
                entry.lines().stream(),
                PlanEntry.losses(change.destroys()).stream().map(CellFormatter::safe));
    }

    private static PlanEntry.Field field(PlannedChange.FieldDiff diff) {
        return new PlanEntry.Field(diff.field(), diff.from().asOptional().map(ApplyReport::text), text(diff.to()));
    }

    private static String text(JsonNode value) {
        // An encoded logo would fill several screens.
        if (value.isString() && value.asString().startsWith("data:image/")) {
            return CellFormatter.quoted(value.toString());
        }

        return value.isString() && value.asString().equals(ExternalValues.HIDDEN) ? value.asString() : value.toString();
    }

    /** Returns the line that says that a change was made. */
    static String result(PlannedChange change, Optional<String> operation) {
        List<String> notes =
                new ArrayList<>(change.action() instanceof PlannedChange.Delete ? List.of() : change.notes());
        change.trashedKind()
                .ifPresent(kind -> notes.add("in the trash; undo: " + TrashAdvice.restoreCommand(kind, change.name())));
        operation.ifPresent(id -> notes.add("operation " + id + " is running"));
        return change.title() + " " + change.verb() + (change.writes() ? "d" : "")
                + (notes.isEmpty() ? "" : " (" + String.join("; ", notes) + ")");
    }

    static String summary(JsonNode changes, boolean planned) {
        String format = planned
                ? "Plan: %d to create, %d to update, %d to delete, %d unchanged."
                : "%d created, %d updated, %d deleted, %d unchanged.";
        return format.formatted(Stream.of("create", "update", "delete", "unchanged")
                .map(verb -> changes.valueStream()
                        .filter(change -> change.path("action").asString("").equals(verb))
                        .count())
                .toArray());
    }

    static long count(List<PlannedChange> changes, String verb) {
        return changes.stream().filter(change -> change.verb().equals(verb)).count();
    }

    static ObjectNode json(PlannedChange change, Optional<String> operation) {
        ObjectNode json = Json.object()
                .put("kind", change.kind().word())
                .put("name", change.name())
                .put("action", change.verb());
        ArrayNode fields = json.putArray("fields");
        for (PlannedChange.FieldDiff diff : change.fields()) {
            ObjectNode field = fields.addObject().put("field", diff.field());
            field.set("from", diff.from().isMissingNode() ? field.nullNode() : diff.from());
            field.set("to", diff.to());
        }
        change.notes().forEach(json.putArray("notes")::add);
        change.destroys().forEach(json.putArray("destroys")::add);
        operation.ifPresent(id -> json.put("operation", id));
        return json;
    }
}
