package dev.covey.master.platform.command;

import dev.covey.model.ResourceMeta;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * A merge patch of a resource's labels.
 *
 * @param changes by key; empty removes the label
 * @param removesAll whether the present labels are removed first
 */
public record LabelPatch(Map<String, Optional<String>> changes, boolean removesAll) {

    /** No changes. */
    public static final LabelPatch UNCHANGED = new LabelPatch(Map.of());

    public LabelPatch {
        changes = Map.copyOf(changes);
    }

    /** Creates a patch that keeps the labels that it does not name. */
    public LabelPatch(Map<String, Optional<String>> changes) {
        this(changes, false);
    }

    /** Returns the patch of an update's request, in which {@code "labels": null} removes all labels. */
    public static LabelPatch ofUpdate(JsonNode request, Map<String, Optional<String>> changes) {
        return new LabelPatch(changes, request.path("labels").isNull());
    }

    /** The meta with the changed labels. */
    public ResourceMeta of(ResourceMeta meta) {
        Map<String, String> labels = new HashMap<>(removesAll ? Map.of() : meta.labels());
        changes.forEach((key, value) -> value.ifPresentOrElse(v -> labels.put(key, v), () -> labels.remove(key)));
        return meta.labelled(labels);
    }
}
