package dev.covey.model;

import java.util.Map;
import java.util.Optional;

/** The desired state of a resource, as declared by its owner. Each implementation belongs to one {@link Kind}. */
public interface ResourceSpec {

    /**
     * Returns the values, by field, that Covey has issued to this resource alone. No request can set them, so only the
     * repair of a row checks them.
     */
    default Map<String, Object> uniqueFields() {
        return Map.of();
    }

    /** Returns what users call such a resource, if that is not the word for its kind. */
    default Optional<String> noun() {
        return Optional.empty();
    }

    /** Returns whether only an entry of the trash stands for it, so that the API does not show it. */
    default boolean inTrash() {
        return false;
    }
}
