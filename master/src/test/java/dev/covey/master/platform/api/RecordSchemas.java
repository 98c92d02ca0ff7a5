package dev.covey.master.platform.api;

import com.fasterxml.classmate.ResolvedType;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.github.victools.jsonschema.generator.CustomDefinition;
import com.github.victools.jsonschema.generator.FieldScope;
import com.github.victools.jsonschema.generator.Option;
import com.github.victools.jsonschema.generator.OptionPreset;
import com.github.victools.jsonschema.generator.SchemaGenerator;
import com.github.victools.jsonschema.generator.SchemaGeneratorConfigBuilder;
import com.github.victools.jsonschema.generator.SchemaVersion;
import dev.covey.master.cluster.ClusterView;
import dev.covey.master.platform.http.IntRange;
import dev.covey.master.platform.http.MergePatch;
import dev.covey.master.platform.http.OmittedIfEmpty;
import dev.covey.master.platform.http.ProblemResponses;
import dev.covey.master.platform.http.ResourceList;
import dev.covey.master.platform.metrics.NodeMetrics;
import dev.covey.model.ClusterSpec;
import dev.covey.model.json.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Generates the API's JSON schemas from its records. Descriptions come from their Javadoc. A record named
 * {@code FooView} becomes the schema {@code Foo}; records with other names are inlined.
 */
final class RecordSchemas {
    private static final Path ROOT = Path.of(System.getProperty("covey.root", "."));
    private static final String UNWRAPPED = "x-unwrapped";

    private final Map<String, ObjectNode> schemas = new TreeMap<>();

    ObjectNode all() {
        return Json.object().setAll(schemas);
    }

    /** Returns a reference to the schema of a record, or of a list of them. */
    ObjectNode reference(Class<?> type, boolean list) {
        // The view of a cluster depends on most features, so their endpoints name its spec.
        if (type == ClusterSpec.class) {
            return reference(ClusterView.class, list);
        }
        String name = name(type) + (list ? "List" : "");
        if (!schemas.containsKey(name)) {
            ObjectNode schema = list
                    ? generator(ResourceList.class).generateSchema(ResourceList.class, type)
                    : generator(type).generateSchema(type);
            unwrap(schema);
            if (type.isAnnotationPresent(MergePatch.class)) {
                schema.remove("required");
            }
            if (type == ProblemResponses.ProblemView.class) {
                schema.remove("additionalProperties");
            }
            schemas.put(name, schema);
        }
        return Json.object().put("$ref", "#/components/schemas/" + name);
    }

    private static String name(Class<?> type) {
        return type == NodeMetrics.class ? "Metrics" : type.getSimpleName().replaceFirst("View$", "");
    }

    private SchemaGenerator generator(Class<?> root) {
        boolean request = root.getSimpleName().endsWith("Request");
        var config = new SchemaGeneratorConfigBuilder(SchemaVersion.DRAFT_2020_12, OptionPreset.PLAIN_JSON)
                .with(Option.INLINE_ALL_SCHEMAS, Option.MAP_VALUES_AS_ADDITIONAL_PROPERTIES)
                .without(Option.SCHEMA_VERSION_INDICATOR, Option.FLATTENED_OPTIONALS);
        config.forTypesInGeneral()
                .withPropertySorter((_, _) -> 0)
                .withCustomDefinitionProvider((type, _) -> special(type, root));
        config.forFields()
                .withPropertyNameOverrideResolver(field -> Optional.ofNullable(field.getAnnotation(JsonProperty.class))
                        .map(JsonProperty::value)
                        .orElse(null))
                .withTargetTypeOverridesResolver(field -> field.getType().isInstanceOf(Optional.class)
                        ? field.getType().getTypeParameters()
                        : null)
                .withNullableCheck(field -> !field.isFakeContainerItemScope()
                        && isA(field, Optional.class)
                        && field.getAnnotation(OmittedIfEmpty.class) == null)
                .withRequiredCheck(field -> isRequired(field, request))
                .withInstanceAttributeOverride((schema, field, _) -> annotate(schema, field));
        return new SchemaGenerator(config.build());
    }

    private @Nullable CustomDefinition special(ResolvedType type, Class<?> root) {
        Class<?> raw = type.getErasedType();
        ObjectNode schema = Json.object();
        if (raw.isEnum()) {
            schema.put("type", "string").setAll(Json.tree(Map.of("enum", raw.getEnumConstants())));
        } else if (raw == Optional.class) {
            // A value in a map of changes, where null removes the entry.
            schema.putArray("type").add("string").add("null");
        } else if (raw != root && !name(raw).equals(raw.getSimpleName())) {
            schema = reference(raw, false);
        } else {
            return null;
        }
        return new CustomDefinition(schema, true);
    }

    private static boolean isRequired(FieldScope field, boolean request) {
        return request
                ? !isA(field, Optional.class)
                        && !isA(field, Map.class)
                        && !field.getRawMember().getDeclaringClass().isAnnotationPresent(MergePatch.class)
                : field.getAnnotation(OmittedIfEmpty.class) == null;
    }

    private static boolean isA(FieldScope field, Class<?> type) {
        return field.getRawMember().getType() == type;
    }

    private static void annotate(ObjectNode schema, FieldScope field) {
        if (field.isFakeContainerItemScope()) {
            return;
        }
        if (field.getAnnotation(JsonUnwrapped.class) != null) {
            schema.put(UNWRAPPED, name(field.getRawMember().getType()));
        }
        IntRange range = field.getAnnotation(IntRange.class);
        if (range != null) {
            schema.put("minimum", range.min()).put("maximum", range.max());
        }
        Matcher tag = Pattern.compile("@param " + field.getDeclaredName() + " (.*?)( @param|$)")
                .matcher(javadoc(field.getRawMember().getDeclaringClass()));
        if (tag.find()) {
            schema.put("description", tag.group(1).replaceAll("\\{@\\w+ ([^}]*)}", "$1"));
        }
    }

    private static String javadoc(Class<?> type) {
        String host = type.getNestHost().getName();
        try {
            String source = Files.readString(
                    ROOT.resolve(host.split("\\.")[2], "src/main/java", host.replace('.', '/') + ".java"));
            Matcher comment = Pattern.compile(
                            "/\\*\\*((?:[^*]++|\\*(?!/))*+)\\*/[\\w@\\s]*record " + type.getSimpleName() + "\\b")
                    .matcher(source);
            return comment.find()
                    ? comment.group(1).replaceAll("\\s*\n\\s*\\*?\\s*", " ").strip()
                    : "";
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Moves the fields of {@link JsonUnwrapped} components up into their parent, at any depth. */
    private void unwrap(JsonNode node) {
        node.forEach(this::unwrap);
        if (!(node instanceof ObjectNode schema) || !schema.has("properties")) {
            return;
        }
        ObjectNode properties = Json.object();
        Set<JsonNode> required = new LinkedHashSet<>(schema.path("required").values());
        for (var property : schema.path("properties").properties()) {
            JsonNode value = property.getValue();
            if (value.has(UNWRAPPED)) {
                JsonNode inner = value.has("properties")
                        ? value
                        : Objects.requireNonNull(
                                schemas.get(value.path(UNWRAPPED).asString()));
                inner.path("properties").forEachEntry(properties::putIfAbsent);
                required.removeIf(name -> name.asString().equals(property.getKey()));
                required.addAll(inner.path("required").values());
            } else {
                properties.set(property.getKey(), value);
            }
        }
        schema.set("properties", properties);
        schema.putArray("required").addAll(required);
        schema.put("additionalProperties", false);
    }
}
