package dev.covey.master.platform.api;

import com.fasterxml.classmate.ResolvedType;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.github.victools.jsonschema.generator.CustomDefinition;
import com.github.victools.jsonschema.generator.FieldScope;
import com.github.victools.jsonschema.generator.Option;
import com.github.victools.jsonschema.generator.OptionPreset;
import com.github.victools.jsonschema.generator.SchemaGenerator;
import com.github.victools.jsonschema.generator.SchemaGeneratorConfigBuilder;
import com.github.victools.jsonschema.generator.SchemaVersion;
import dev.covey.master.cluster.settings.ClusterView;
import dev.covey.master.elastic.clusters.ElasticView;
import dev.covey.master.platform.http.IntRange;
import dev.covey.master.platform.http.MaxItems;
import dev.covey.master.platform.http.MergePatch;
import dev.covey.master.platform.http.OmittedIfEmpty;
import dev.covey.master.platform.http.ProblemResponses;
import dev.covey.master.platform.http.ResourceList;
import dev.covey.master.platform.kinds.SettingField;
import dev.covey.master.platform.metrics.NodeMetrics;
import dev.covey.model.FlattenedFields;
import dev.covey.model.OmitsAbsentFields;
import dev.covey.model.Setting;
import dev.covey.model.cluster.ClusterSpec;
import dev.covey.model.cluster.HealthCondition;
import dev.covey.model.json.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Generates the API's JSON schemas from its records. Descriptions come from their Javadoc. A record named
 * {@code FooView} becomes the schema {@code Foo}; other records are inlined, except the condition that every resource
 * has.
 */
public final class RecordSchemas {
    private static final Map<Class<?>, String> JAVADOC = new ConcurrentHashMap<>();
    private static final Path ROOT = Path.of(System.getProperty("covey.root", ".."));
    private static final String UNWRAPPED = "x-unwrapped";

    private final Map<String, ObjectNode> schemas = new TreeMap<>();

    ObjectNode all() {
        return Json.object().setAll(schemas);
    }

    ObjectNode reference(Class<?> type, EndpointDoc.Shape shape) {
        if (shape == EndpointDoc.Shape.RECORD || shape == EndpointDoc.Shape.LIST) {
            return reference(type, shape == EndpointDoc.Shape.LIST);
        }
        boolean creates = shape == EndpointDoc.Shape.NEW_SETTINGS;
        String name =
                (creates ? "Create" : "Update") + type.getSimpleName().replaceFirst("(Spec|Settings)$", "Request");
        schemas.put(name, settingsRequest(type, creates));
        return Json.object().put("$ref", "#/components/schemas/" + name);
    }

    /** Returns the schema of a request that creates or updates a resource with these settings. */
    private ObjectNode settingsRequest(Class<?> type, boolean creates) {
        ObjectNode schema = Json.object().put("type", "object");
        ObjectNode properties = schema.putObject("properties");
        ArrayNode required = schema.putArray("required");
        properties
                .putObject("name")
                .put("type", "string")
                .put("description", "Its name: up to 128 printable characters.");
        if (creates) {
            required.add("name");
        }
        for (SettingField each : SettingField.of(type)) {
            Setting setting = each.setting();
            RecordComponent component = each.component();
            ObjectNode field = schema(each);

            boolean optional = component.getType() == Optional.class;
            if (optional) {
                field.set("type", field.arrayNode().add(field.path("type")).add("null"));
            }
            if (creates && !setting.byDefault().isEmpty() && !setting.computed()) {
                field.set("default", each.byDefault());
            } else if (creates && !optional && component.getType() != Map.class && !setting.computed()) {
                required.add(each.name());
            }
            if (creates || !setting.fixed()) {
                properties.set(each.name(), field);
            }
        }
        ObjectNode labels = properties
                .putObject("labels")
                .put("type", "object")
                .put("description", "Labels to set; null removes one.");
        labels.putObject("additionalProperties").putArray("type").add("string").add("null");
        return schema.put("additionalProperties", false);
    }

    /** Returns the schema of one setting. */
    public ObjectNode schema(SettingField field) {
        Class<?> part = field.component().getDeclaringRecord();
        return (ObjectNode)
                generator(part, true).generateSchema(part).path("properties").path(field.name());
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
            for (RecordComponent part : type.isRecord() ? type.getRecordComponents() : new RecordComponent[0]) {
                SettingField.omittedBy(part.getType())
                        .forEach(omitted ->
                                schema.withObjectProperty("properties").remove(omitted));
            }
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
        return generator(root, root.getSimpleName().endsWith("Request"));
    }

    private SchemaGenerator generator(Class<?> root, boolean request) {
        boolean creates = root.getSimpleName().matches("Create.*Request");
        var config = new SchemaGeneratorConfigBuilder(SchemaVersion.DRAFT_2020_12, OptionPreset.PLAIN_JSON)
                .with(Option.INLINE_ALL_SCHEMAS, Option.MAP_VALUES_AS_ADDITIONAL_PROPERTIES)
                .without(Option.SCHEMA_VERSION_INDICATOR, Option.FLATTENED_OPTIONALS);
        config.forTypesInGeneral()
                .withPropertySorter((_, _) -> 0)
                .withCustomDefinitionProvider((type, _) -> special(type, root));
        config.forFields()
                .withIgnoreCheck(field -> !request
                        && field.getAnnotation(Setting.class) != null
                        && field.getAnnotation(Setting.class).writeOnly())
                .withPropertyNameOverrideResolver(field -> Optional.ofNullable(field.getAnnotation(JsonProperty.class))
                        .map(JsonProperty::value)
                        .orElse(null))
                .withTargetTypeOverridesResolver(field -> field.getType().isInstanceOf(Optional.class)
                        ? field.getType().getTypeParameters()
                        : null)
                .withNullableCheck(field ->
                        !field.isFakeContainerItemScope() && isA(field, Optional.class) && !isOmittedIfEmpty(field))
                .withRequiredCheck(field -> isRequired(field, request))
                .withInstanceAttributeOverride((schema, field, _) -> annotate(schema, field, creates));
        return new SchemaGenerator(config.build());
    }

    private @Nullable CustomDefinition special(ResolvedType type, Class<?> root) {
        Class<?> raw = type.getErasedType() == ClusterView.Workload.class ? ElasticView.class : type.getErasedType();
        ObjectNode schema = Json.object();
        if (raw.isEnum()) {
            schema.put("type", "string").setAll(Json.tree(Map.of("enum", raw.getEnumConstants())));
        } else if (raw == ObjectNode.class) {
            schema.put("type", "object").put("additionalProperties", true);
        } else if (raw == Optional.class) {
            // A value in a map of changes, where null removes the entry.
            schema.putArray("type").add("string").add("null");
        } else if (raw != root && (raw == HealthCondition.class || !name(raw).equals(raw.getSimpleName()))) {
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
                        && field.getAnnotation(Setting.class) == null
                        && !field.getRawMember().getDeclaringClass().isAnnotationPresent(MergePatch.class)
                : !isOmittedIfEmpty(field);
    }

    private static boolean isOmittedIfEmpty(FieldScope field) {
        return field.getAnnotation(OmittedIfEmpty.class) != null
                || (isA(field, Optional.class)
                        && field.getDeclaringType().getErasedType().isAnnotationPresent(OmitsAbsentFields.class))
                || (field.getAnnotation(Setting.class) != null && isA(field, Optional.class));
    }

    private static boolean isA(FieldScope field, Class<?> type) {
        return field.getRawMember().getType() == type;
    }

    private static void annotate(ObjectNode schema, FieldScope field, boolean creates) {
        if (field.isFakeContainerItemScope()) {
            return;
        }
        if (field.getAnnotation(FlattenedFields.class) != null) {
            schema.put(UNWRAPPED, name(field.getRawMember().getType()));
        }
        IntRange range = field.getAnnotation(IntRange.class);
        if (range != null) {
            schema.put("minimum", range.min()).put("maximum", range.max());
        }
        MaxItems most = field.getAnnotation(MaxItems.class);
        if (most != null) {
            schema.put("maxItems", most.value());
        }
        Setting setting = field.getAnnotation(Setting.class);
        if (creates
                && setting != null
                && !setting.byDefault().isEmpty()
                && !setting.byDefault().equals("{}")) {
            schema.set("default", Json.readTree(Json.utf8(setting.byDefault())));
        }
        if (setting != null && setting.min() != Long.MIN_VALUE) {
            schema.put("minimum", setting.min());
        }
        if (setting != null && setting.max() != Long.MAX_VALUE) {
            schema.put("maximum", setting.max());
        }
        describe(field.getRawMember().getDeclaringClass(), field.getDeclaredName())
                .ifPresent(text -> schema.put("description", setting == null ? text : text + unit(setting)));
    }

    private static String unit(Setting setting) {
        return switch (setting.format()) {
            case SECONDS -> " In seconds.";
            case MINUTES -> " In minutes.";
            case TRAFFIC, CAPACITY -> " In bytes.";
            case CORES -> " In thousandths.";
            case PLAIN, DATE, FILE -> setting.refersTo().length == 0 ? "" : " By id; a request may give names.";
        };
    }

    /** Returns the description of a record's component. */
    public static Optional<String> describe(Class<?> type, String component) {
        Matcher tag =
                Pattern.compile("@param " + component + " (.*?)( @param|$)").matcher(javadoc(type));
        return tag.find() ? Optional.of(tag.group(1).replaceAll("\\{@\\w+ ([^}]*)}", "$1")) : Optional.empty();
    }

    private static String javadoc(Class<?> type) {
        return JAVADOC.computeIfAbsent(type, RecordSchemas::readJavadoc);
    }

    private static String readJavadoc(Class<?> type) {
        String host = type.getNestHost().getName();
        try {
            String source = Files.readString(
                    ROOT.resolve(host.split("\\.")[2], "src/main/java", host.replace('.', '/') + ".java"));
            Matcher comment = Pattern.compile(
                            "/\\*\\*((?:[^*]++|\\*(?!/))*+)\\*/(?:\\s|@\\w+(?:\\([^)]*\\))?|public|private)*+record "
                                    + type.getSimpleName() + "\\b")
                    .matcher(source);
            return comment.find()
                    ? comment.group(1).replaceAll("\\s*\n\\s*\\*?\\s*", " ").strip()
                    : "";
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Moves the fields of {@link FlattenedFields} components up into their parent, at any depth. */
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
                // A part whose fields are all write-only has no properties in a view.
                JsonNode inner = value.has("$ref") || value.has("allOf")
                        ? Objects.requireNonNull(
                                schemas.get(value.path(UNWRAPPED).asString()))
                        : value;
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
