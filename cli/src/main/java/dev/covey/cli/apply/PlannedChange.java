package dev.covey.cli.apply;

import dev.covey.cli.api.Api;
import dev.covey.cli.output.TrashAdvice;
import dev.covey.model.json.Json;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * What applying does to one resource.
 *
 * @param fields the differences, fit to be printed
 * @param notes what else a reader of the plan must know
 * @param destroys sentences about the data that the change destroys
 */
record PlannedChange(
        DeclaredKind kind,
        String name,
        Action action,
        List<FieldDiff> fields,
        List<String> notes,
        List<String> destroys) {
    PlannedChange(DeclaredKind kind, String name, Action action, List<FieldDiff> fields, List<String> notes) {
        this(kind, name, action, fields, notes, List.of());
    }

    /** A changed field. {@code from} is missing for a new resource. */
    record FieldDiff(String field, JsonNode from, JsonNode to) {}

    /** The write that a change needs. Its values may hold secrets. */
    sealed interface Action {}

    record Create(KindSchema.WriteRequest request, ObjectNode values) implements Action {

        ObjectNode body(String name) {
            ObjectNode body = name.isEmpty() ? Json.object() : Json.object().put(Api.Resource.NAME, name);
            values.propertyStream()
                    .filter(each -> request.takes(each.getKey()))
                    .forEach(each -> body.set(each.getKey(), each.getValue()));
            return body;
        }

        @Override
        public String toString() {
            return "Create[redacted]";
        }
    }

    record Update(JsonNode view, ObjectNode patch) implements Action {

        @Override
        public String toString() {
            return "Update[redacted]";
        }
    }

    /**
     * A request that pulls an image or a cluster's image again. Only its result shows whether the tag has moved.
     *
     * @param body has no secret
     */
    record Pull(JsonNode view, ObjectNode body) implements Action {}

    record Delete(JsonNode view) implements Action {}

    record Unchanged() implements Action {}

    PlannedChange destroying(List<String> losses) {
        return new PlannedChange(kind, name, action, fields, notes, losses);
    }

    /** Returns a copy that has found other differences. */
    PlannedChange with(Action other, List<FieldDiff> differences) {
        return new PlannedChange(kind, name, other, differences, notes, destroys);
    }

    PlannedChange noting(String note) {
        return new PlannedChange(
                kind,
                name,
                action,
                fields,
                Stream.concat(notes.stream(), Stream.of(note)).toList(),
                destroys);
    }

    /** Returns the kind under which the trash keeps the resource, if the change moves it there. */
    Optional<String> trashedKind() {
        if (!(action instanceof Delete delete)) {
            return Optional.empty();
        }
        return Optional.of(
                        kind.isElastic()
                                ? Api.Cluster.of(delete.view()).elastic().application()
                                : kind.word())
                .filter(TrashAdvice::keeps);
    }

    String title() {
        return kind.title(name);
    }

    String verb() {
        return switch (action) {
            case Create _ -> "create";
            case Update _ -> "update";
            case Pull _ -> fields.isEmpty() ? "unchanged" : "update";
            case Delete _ -> "delete";
            case Unchanged _ -> "unchanged";
        };
    }

    boolean writes() {
        return !verb().equals("unchanged");
    }
}
