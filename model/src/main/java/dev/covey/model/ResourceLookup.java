package dev.covey.model;

import java.util.List;
import java.util.Optional;

/** Reads the resources of a cluster at one revision. */
public interface ResourceLookup {

    /** Returns the resource with this id, if there is one. */
    <S extends ResourceSpec, T extends ResourceStatus> Optional<Resource<S, T>> get(Type<S, T> type, String id);

    /** Returns all resources of a type, ordered by id. */
    <S extends ResourceSpec, T extends ResourceStatus> List<Resource<S, T>> list(Type<S, T> type);
}
