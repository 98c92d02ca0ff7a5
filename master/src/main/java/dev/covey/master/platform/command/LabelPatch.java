package dev.covey.master.platform.command;

import dev.covey.model.ResourceMeta;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * A merge patch of a resource's labels.
 *
 * @param changes by key; empty removes the label
 */
public record LabelPatch(Map<String, Optional<String>> changes) {

    /** No changes. */
    public static final LabelPatch UNCHANGED = new LabelPatch(Map.of());

    public LabelPatch {
        changes = Map.copyOf(changes);
    }

    /** The meta with the changed labels. */
    public ResourceMeta of(ResourceMeta meta) {
        Map<String, String> labels = new HashMap<>(meta.labels());
        changes.forEach((key, value) -> value.ifPresentOrElse(v -> labels.put(key, v), () -> labels.remove(key)));
        return meta.labelled(labels);
    }
}
