package dev.covey.model.json;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import java.nio.charset.StandardCharsets;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonReadFeature;
import tools.jackson.core.util.JsonRecyclerPools;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The one JSON mapper of Covey. Immutable; safe from any thread.
 *
 * <p>Maps and sets are written sorted, so equal records give equal bytes in every JVM, and the bytes can be hashed or
 * compared. A tree keeps the order in which it was built.
 */
public final class Json {

    private static final int MAX_DEPTH = 32;

    /** Holds 1 MiB in base64. */
    private static final int MAX_TEXT = 1536 * 1024;

    private static final JsonFactory FACTORY = JsonFactory.builder()
            .recyclerPool(JsonRecyclerPools.sharedConcurrentDequePool())
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(MAX_DEPTH)
                    .maxStringLength(MAX_TEXT)
                    .build())
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .build();

    /** Initialized at first use, so that a command that only reads trees does not pay for them. */
    private static final class Mappers {
        static final JsonMapper LENIENT = builder()
                .addModule(new SimpleModule("defaults").setDeserializerModifier(new FieldDefaults()))
                .addHandler(new UnknownConstants())
                .build();
        static final JsonMapper STRICT = builder()
                .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
                .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
                .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                .build();

        private static JsonMapper.Builder builder() {
            return JsonMapper.builder(FACTORY)
                    .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                    // Otherwise a method such as isEnabled() would become a stored field.
                    .enable(MapperFeature.INFER_RECORD_GETTERS_FROM_COMPONENTS_ONLY)
                    .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
                    .addModule(new SimpleModule().addSerializer(new OrderedSetSerializer()))
                    .addModule(SpecVariants.module())
                    .annotationIntrospector(new ModelIntrospector());
        }
    }

    /** Initialized at first use. */
    private static final class Commented {
        static final JsonFactory LENIENT = FACTORY.rebuild()
                .enable(
                        JsonReadFeature.ALLOW_JAVA_COMMENTS,
                        JsonReadFeature.ALLOW_YAML_COMMENTS,
                        JsonReadFeature.ALLOW_TRAILING_COMMA)
                .disable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                .build();
    }

    private Json() {}

    /** Serializes a value to UTF-8 JSON. */
    public static byte[] bytes(Object value) {
        return Mappers.LENIENT.writeValueAsBytes(value);
    }

    /** Serializes a value to a JSON string. */
    public static String text(Object value) {
        return Mappers.LENIENT.writeValueAsString(value);
    }

    /** Converts a value to a JSON tree. */
    public static ObjectNode tree(Object value) {
        return Mappers.LENIENT.valueToTree(value);
    }

    /** An empty object. */
    public static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }

    /**
     * Parses a message from another node, which may run another release. Unknown fields are ignored, missing ones get
     * their defaults, and the record's checks apply. Rows and files are read with {@link StoredJson}.
     */
    public static <T> T read(byte[] json, Class<T> type) {
        return unwrap(() -> Mappers.LENIENT.readValue(json, type));
    }

    /** Returns a reader for a generic record that only Covey writes, and so has no field twice. */
    static ObjectReader reader(Class<?> generic, Class<?> argument) {
        return Mappers.LENIENT
                .readerFor(Mappers.LENIENT.getTypeFactory().constructParametricType(generic, argument))
                .without(StreamReadFeature.STRICT_DUPLICATE_DETECTION);
    }

    static Object read(byte[] json, ObjectReader reader) {
        return unwrap(() -> reader.readValue(json));
    }

    /** Converts a tree written by Covey to a record. */
    public static <T> T read(JsonNode tree, Class<T> type) {
        return unwrap(() -> Mappers.LENIENT.treeToValue(tree, type));
    }

    static Object readGeneric(JsonNode tree, java.lang.reflect.Type type) {
        return unwrap(() -> Mappers.LENIENT.treeToValue(tree, Mappers.LENIENT.constructType(type)));
    }

    /** Reads a tree that Covey wrote itself. */
    public static JsonNode readTree(byte[] json) {
        return unwrap(() -> TreeParser.parse(FACTORY, json));
    }

    /** Parses untrusted JSON, rejecting unknown, missing or duplicate fields and trailing content. */
    public static <T> T readStrict(byte[] json, Class<T> type) {
        return unwrap(() -> Mappers.STRICT.readValue(json, type));
    }

    /** Converts an untrusted tree to a record, rejecting unknown and missing fields. */
    public static <T> T readStrict(JsonNode tree, Class<T> type) {
        return unwrap(() -> Mappers.STRICT.treeToValue(tree, type));
    }

    /** Parses another program's hand-written JSON, which may have comments, trailing commas and repeated fields. */
    public static JsonNode readCommented(byte[] json) {
        return unwrap(() -> TreeParser.parse(Commented.LENIENT, json));
    }

    /** Parses an untrusted JSON object. */
    public static ObjectNode readObject(byte[] json) {
        JsonNode tree = readTree(json);
        if (tree instanceof ObjectNode object) {
            return object;
        }
        throw malformed("The JSON value must be an object.");
    }

    private interface Reading<T> {
        T get();
    }

    private static <T> T unwrap(Reading<T> reading) {
        try {
            T value = reading.get();
            if (value == null) {
                throw malformed("The JSON value must not be null.");
            }
            return value;
        } catch (JacksonException e) {
            for (Throwable t = e; t != null; t = t.getCause()) {
                if (t instanceof ProblemException problem) {
                    throw problem;
                }
            }
            throw malformed(where(e));
        }
    }

    /** Describes the error's location without quoting the content, which may contain a secret. */
    private static String where(JacksonException e) {
        String path = e.getPathReference().replaceAll("\\S+\\[\"", "").replace("\"]", "");
        String field = path.replaceAll("->", ".").strip();
        if (field.isEmpty() || field.length() > 200 || field.contains("[")) {
            return "The JSON is malformed or not in the documented format"
                    + (e.getLocation() == null
                            ? "."
                            : " (line %d, column %d)."
                                    .formatted(
                                            e.getLocation().getLineNr(),
                                            e.getLocation().getColumnNr()));
        }
        return badField(field).problem().message();
    }

    static ProblemException badField(String field) {
        return malformed("The JSON field '" + field + "' is unknown, missing or of the wrong type.");
    }

    private static ProblemException malformed(String message) {
        return new ProblemException(new Problem.Malformed("malformed_json", message));
    }

    /** UTF-8 bytes of a text. */
    public static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
