package dev.covey.master.platform.api;

import dev.covey.master.platform.command.CommandPreview;
import dev.covey.master.platform.http.OmittedIfEmpty;
import dev.covey.model.Copyable;
import dev.covey.model.Key;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.json.Json;
import dev.covey.runtime.resource.Resources;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * What a write would change. Ids and generated secrets differ when it is sent for real.
 *
 * @param effects Sentences about what happens besides, or to settings that are no resources.
 * @param destroys Sentences about the data that is lost. If there are any, the write needs destroyData=true.
 * @param refusal Why deleting a cluster, node or master would be refused now. Other dry runs answer with the error.
 */
@Copyable
public record PlanView(
        List<PlannedResource> creates,
        List<PlannedUpdate> updates,
        List<PlannedResource> removes,
        List<String> effects,
        List<String> destroys,
        @OmittedIfEmpty Optional<PlanRefusal> refusal)
        implements PlanViewBuilder.With {

    /** The fields that differ between two views without having been changed. */
    private static final Set<String> VOLATILE = Set.of("generation", "revision", "live");

    /** A resource that would be created or removed. */
    public record PlannedResource(String kind, String id, String name) {}

    /** The error that the write would return. */
    public record PlanRefusal(String code, String detail) {}

    /** A resource that would change. */
    public record PlannedUpdate(String kind, String id, String name, List<FieldChange> fields) {}

    /**
     * A field as the API shows it.
     *
     * @param field Its name. A nested field has a path, such as elastic.maxSize.
     * @param from Its present value, as JSON.
     * @param to Its new value, as JSON.
     */
    public record FieldChange(String field, String from, String to) {}

    /** Describes a write that changes no resource. */
    static PlanView of(String effect) {
        return deletion(List.of(), List.of(effect));
    }

    /** Describes a deletion by its consequences. */
    public static PlanView deletion(List<? extends Resource<?, ?>> removed, List<String> effects) {
        List<PlannedResource> removes = removed.stream()
                .map(each -> new PlannedResource(each.kind().word(), each.id(), each.name()))
                .toList();
        return new PlanView(List.of(), List.of(), removes, List.copyOf(effects), List.of(), Optional.empty());
    }

    /** Returns this plan with the data that the write destroys. */
    public PlanView destroying(List<String> losses) {
        return withDestroys(losses);
    }

    /** Runs a check, and returns this plan with the check's refusal if it throws one. */
    public PlanView checkedBy(Runnable check) {
        try {
            check.run();
            return this;
        } catch (ProblemException e) {
            var refused = new PlanRefusal(e.problem().code(), e.problem().message());
            return withRefusal(Optional.of(refused));
        }
    }

    /** Compares the API's views before and after a command, so that no secret is shown. */
    static PlanView of(CommandPreview preview, LiveState live) {
        List<PlannedResource> creates = new ArrayList<>();
        List<PlannedUpdate> updates = new ArrayList<>();
        List<PlannedResource> removes = new ArrayList<>();
        for (Key key : preview.resources()) {
            if (CommandPreview.BOOKKEEPING.contains(key.kind())) {
                continue;
            }
            Optional<JsonNode> before = view(preview.before(), key, live);
            Optional<JsonNode> after = view(preview.after(), key, live);
            String name =
                    before.or(() -> after).map(v -> v.path("name").asString("")).orElse("");
            var resource = new PlannedResource(key.kind().word(), key.id(), name);
            if (before.isPresent() && after.isPresent()) {
                List<FieldChange> fields = compare(before.get(), after.get());
                updates.add(new PlannedUpdate(resource.kind(), key.id(), name, fields));
            } else {
                (before.isEmpty() ? creates : removes).add(resource);
            }
        }
        return new PlanView(creates, updates, removes, preview.effects(), preview.destroys(), Optional.empty());
    }

    private static Optional<JsonNode> view(Resources resources, Key key, LiveState live) {
        return resources.get(key).map(resource -> Json.tree(new ViewContext(resources, live).of(resource)));
    }

    /** Returns the fields in which two views of a resource differ. Nested objects are compared field by field. */
    public static List<FieldChange> compare(JsonNode before, JsonNode after) {
        return differences("", before, after)
                .filter(change -> !VOLATILE.contains(change.field().split("\\.", 2)[0]))
                .toList();
    }

    private static Stream<FieldChange> differences(String prefix, JsonNode before, JsonNode after) {
        Set<String> fields = new LinkedHashSet<>(before.propertyNames());
        fields.addAll(after.propertyNames());
        return fields.stream()
                .flatMap(field ->
                        before.path(field).isObject() && after.path(field).isObject()
                                ? differences(prefix + field + ".", before.path(field), after.path(field))
                                : Stream.of(new FieldChange(prefix + field, text(before, field), text(after, field))))
                .filter(change -> !change.from().equals(change.to()));
    }

    private static String text(JsonNode view, String field) {
        return view.has(field) ? Json.text(view.path(field)) : "null";
    }
}
