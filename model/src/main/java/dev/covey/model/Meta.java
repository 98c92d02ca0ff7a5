package dev.covey.model;

import java.time.Instant;
import java.util.Map;

/**
 * The metadata that every resource has.
 *
 * @param id unique within its kind and never reused
 * @param name display name; unique within its kind, may change
 * @param generation starts at 1 and is incremented on every change of the spec
 * @param createdAt cluster time
 * @param labels at most 32, keys and values at most 63 characters
 */
public record Meta(
        String id, String name, long generation, Instant createdAt, Map<String, String> labels) {

    private static final int MOST_LABELS = 32;

    public Meta {
        Check.id("id", id);
        Check.name("name", name);
        labels = Map.copyOf(labels);
        Check.most("labels", labels.size(), MOST_LABELS);
        labels.forEach(
                (k, v) -> {
                    Check.text("labels", k, 1, 63);
                    Check.text("labels." + k, v, 0, 63);
                });
    }

    /** Creates metadata at generation 1, without labels. */
    public static Meta first(String id, String name, Instant createdAt) {
        return new Meta(id, name, 1, createdAt, Map.of());
    }

    /** Returns a copy with the next generation. */
    public Meta next() {
        return new Meta(id, name, generation + 1, createdAt, labels);
    }

    /** Returns a copy with the given name. */
    public Meta named(String other) {
        return new Meta(id, other, generation, createdAt, labels);
    }

    /** Returns a copy with the given labels. */
    public Meta labelled(Map<String, String> others) {
        return new Meta(id, name, generation, createdAt, others);
    }
}
