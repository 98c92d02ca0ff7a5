package dev.covey.model;

import java.time.Instant;
import java.util.Map;

/**
 * The metadata that every resource has.
 *
 * @param id unique within its kind and never reused
 * @param name see {@link DisplayNames}; unique within its kind, may change
 * @param generation starts at 1 and is incremented on every change of the spec
 * @param createdAt cluster time
 * @param labels at most 32, keys and values at most 63 characters
 */
@Copyable
public record ResourceMeta(String id, String name, long generation, Instant createdAt, Map<String, String> labels)
        implements ResourceMetaBuilder.With {

    private static final int MAX_LABELS = 32;

    public ResourceMeta {
        FieldChecks.id("id", id);
        FieldChecks.name("name", name);
        name = DisplayNames.normalized(name);
        labels = Map.copyOf(labels);
        FieldChecks.maxCount("labels", labels.size(), MAX_LABELS);
        labels.forEach((k, v) -> {
            FieldChecks.text("labels", k, 1, 63);
            FieldChecks.text("labels." + k, v, 0, 63);
        });
    }

    /** Creates metadata at generation 1, without labels. */
    public static ResourceMeta first(String id, String name, Instant createdAt) {
        return new ResourceMeta(id, name, 1, createdAt, Map.of());
    }

    /** Returns a copy with the next generation. */
    public ResourceMeta next() {
        return withGeneration(generation + 1);
    }

    /** Returns a copy with the given name. */
    public ResourceMeta named(String other) {
        return withName(other);
    }

    /** Returns a copy with the given labels. */
    public ResourceMeta labelled(Map<String, String> others) {
        return withLabels(others);
    }
}
