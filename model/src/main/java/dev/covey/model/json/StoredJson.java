package dev.covey.model.json;

import dev.covey.model.FieldChecks;
import dev.covey.model.ResourceStatus;
import dev.covey.model.StoredAt;

/**
 * Encodes and decodes the {@linkplain StoredAt stored} records in rows and files, which any release may have written
 * (decision 106). Decoding applies no checks, and gives missing fields their defaults. A rewrite keeps what this
 * release does not know. Thread-safe.
 */
public final class StoredJson {

    private StoredJson() {}

    /**
     * Decodes a record, or an array of them.
     *
     * @throws ProblemException if the JSON is damaged, or has a value that no default can replace
     */
    public static <T> T read(byte[] json, Class<T> type) {
        requireDeclared(type);
        return FieldChecks.tolerating(_ -> true, () -> Json.read(json, type));
    }

    /** Encodes a record, or an array of them. */
    public static byte[] bytes(Object value) {
        requireDeclared(value.getClass());
        return Json.bytes(value);
    }

    /** Encodes a value with the unknown fields and enum constants of the JSON that it replaces. */
    public static byte[] replacing(byte[] stored, Object value) {
        return UnknownContent.keep(bytes(value), stored, json -> Json.bytes(read(json, value.getClass())));
    }

    private static void requireDeclared(Class<?> type) {
        if (type.isArray()) {
            requireDeclared(type.componentType());
        } else if (!type.isAnnotationPresent(StoredAt.class) && !ResourceStatus.class.isAssignableFrom(type)) {
            throw new IllegalArgumentException(type + " is stored, so it must be marked @StoredAt");
        }
    }
}
