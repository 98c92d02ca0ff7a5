package dev.covey.model;

import java.util.Optional;

/**
 * A stored object, such as a node or user, with its metadata, desired state and observed state.
 *
 * @param revision revision of the spec row, used in {@code ETag} and {@code If-Match}
 * @param status absent until its controller first writes it
 */
public record Resource<S extends ResourceSpec, T extends ResourceStatus>(
        Kind kind, ResourceMeta meta, S spec, Optional<T> status, long revision) {

    /** The identity of this resource. */
    public Key key() {
        return new Key(kind, meta.id());
    }

    /** Returns the display name. */
    public String name() {
        return meta.name();
    }

    /** The id that never changes. */
    public String id() {
        return meta.id();
    }

    /** Returns this resource typed by the variant that its spec was matched to. */
    public <V extends S> Resource<V, T> narrowedTo(V variant) {
        return new Resource<>(kind, meta, variant, status, revision);
    }

    /** Returns what users call it, such as {@code volume} or {@code service}. */
    public String noun() {
        return spec.noun().orElse(kind().word());
    }
}
