package dev.covey.model;

/** A type token that pairs a kind with its specification and status classes, so that reads return typed records. */
public sealed interface Type<S extends ResourceSpec, T extends ResourceStatus> permits TypedKind, Type.Variant {
    /** Returns the kind of the resources. */
    Kind kind();

    /** Returns the class of their specifications. */
    Class<S> spec();

    /** Returns the class of their statuses. */
    Class<T> status();

    /** Selects only the resources of a kind whose specification is of one variant. */
    record Variant<S extends ResourceSpec, T extends ResourceStatus>(Kind kind, Class<S> spec, Class<T> status)
            implements Type<S, T> {}
}
