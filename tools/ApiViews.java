import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import javax.lang.model.SourceVersion;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * ApiViews OPENAPI FOLDER: generates the command line's typed views of the API's JSON (decision 94). The build of
 * {@code cli} runs it with Jackson on the class path. {@code dev.covey.cli.json.JsonView} describes the result.
 */
public final class ApiViews {

    private static final String SELF = "/v1/clusters/self/";
    private static final String SCHEMA = "/content/application~1json/schema";
    private static final String SOURCE = """
            // Generated from docs/openapi.json by tools/ApiViews.java. Do not edit.
            package dev.covey.cli.api;

            import dev.covey.cli.json.*;
            import java.util.*;
            import org.jspecify.annotations.*;
            import tools.jackson.databind.JsonNode;
            import tools.jackson.databind.node.ObjectNode;

            @NullMarked
            public final class Api {
                /** The collections of a cluster that list their resources and create one by its name. */
                public static final List<String> NAMED_COLLECTIONS = List.of(%s);

                private Api() {}

            %s}
            """;

    private final JsonNode document;
    private final ObjectNode schemas;

    private ApiViews(JsonNode document) {
        this.document = document;
        schemas = document.at("/components/schemas").asObject();
        // For code that handles resources of any kind.
        schemas.set("Resource", common(fields -> fields.has("createdAt") && fields.has("generation")));
        ObjectNode list = common(fields -> fields.has("continue"));
        list.withObject("/properties/items").putObject("items").put("$ref", "Resource");
        schemas.set("ResourceList", list);
    }

    public static void main(String[] arguments) throws IOException {
        String source = new ApiViews(new JsonMapper().readTree(Path.of(arguments[0]))).source();
        Path file = Files.createDirectories(Path.of(arguments[1], "dev/covey/cli/api")).resolve("Api.java");
        // An unchanged file keeps its time, so that Maven does not compile the module again.
        if (!Files.exists(file) || !Files.readString(file).equals(source)) {
            Files.writeString(file, source);
        }
    }

    /** Returns a schema with the fields that all matching schemas have. */
    private ObjectNode common(Predicate<JsonNode> matches) {
        List<JsonNode> all = schemas.valueStream()
                .map(schema -> schema.path("properties"))
                .filter(matches)
                .toList();
        ObjectNode fields = all.getFirst().deepCopy().asObject();
        all.forEach(other -> fields.retain(other.propertyNames()));
        return schemas.objectNode().set("properties", fields);
    }

    private String source() {
        String views = schemas.propertyStream()
                .map(schema -> view(schema.getKey(), schema.getValue()))
                .collect(Collectors.joining("\n"));
        return SOURCE.formatted(namedCollections(), views.indent(4));
    }

    private String namedCollections() {
        return document.path("paths")
                .propertyStream()
                .filter(path -> path.getKey().matches(SELF + "[a-z-]+"))
                .filter(path -> has(path.getValue().at("/get/responses/200" + SCHEMA), "continue"))
                .filter(path -> has(path.getValue().at("/post/requestBody" + SCHEMA), "name"))
                .map(path -> '"' + path.getKey().substring(SELF.length()) + '"')
                .collect(Collectors.joining(", "));
    }

    private boolean has(JsonNode reference, String field) {
        return schemas.path(referenced(reference)).path("properties").has(field);
    }

    private String view(String type, JsonNode schema) {
        List<String> members = new ArrayList<>();
        members.add("""
                public %1$s() {}
                private %1$s(JsonNode json) { super(json); }
                public static %1$s of(JsonNode json) { return new %1$s(json); }
                public static %1$s of(JsonSource source) { return new %1$s(source.json()); }
                """.formatted(type));
        schema.path("properties").forEachEntry((field, value) -> members.add(field(type, field, nonNull(value))));
        return "public static final class %s extends JsonView {\n%s}\n"
                .formatted(type, String.join("\n", members).indent(4));
    }

    /** Returns the members for one field. Templates name its $Owner, $Type, $Constant and $field. */
    private String field(String owner, String field, JsonNode schema) {
        boolean array = type(schema).equals("array");
        JsonNode item = array ? nonNull(schema.path("items")) : schema;
        boolean nested = item.has("properties");
        String capitalized = Character.toUpperCase(field.charAt(0)) + field.substring(1);
        String view = nested ? capitalized.replaceFirst(array ? "s$" : "$", "") : "Api." + referenced(item);
        String shape = (nested || item.has("$ref") ? "view" : type(item)) + (array ? "[]" : "");
        String template = """
                public static final String $C = "%s";
                public boolean has$F() { return has($C); }
                public JsonNode $fJson() { return json().path($C); }
                """.formatted(field) + accessors(shape);
        return template.replace("@Nullable $T", view.replaceFirst("\\w+$", "@Nullable $0"))
                        .replace("$T", view)
                        .replace("$O", owner)
                        .replace("$C", field.replaceAll("[A-Z]", "_$0").toUpperCase(Locale.ROOT))
                        .replace("$F", capitalized)
                        .replace("$f", SourceVersion.isKeyword(field) ? field + "Value" : field)
                + (nested ? view(view, item) : "");
    }

    private static String accessors(String shape) {
        return switch (shape) {
            case "string" -> accessors("String", "$fJson().asString(\"\")", "String");
            case "boolean" -> accessors("boolean", "$fJson().asBoolean(false)", "Boolean");
            case "integer" -> accessors("long", "$fJson().asLong(0)", "Number");
            case "number" -> accessors("double", "$fJson().asDouble(0)", "Number");
            case "string[]" -> accessors("List<String>", "strings($C)", "List<String>");
            case "integer[]" -> accessors("List<Long>", "longs($C)", "List<Long>");
            case "view[]" -> accessors("List<$T>", "views($C, $T::of)", "List<$T>");
            case "view" ->
                accessors("$T", "$T.of($fJson())", "$T")
                        + "public $T edit$F() { return $T.of(object().withObjectProperty($C)); }\n";
            case "object" ->
                accessors("JsonNode", "$fJson()", "Map<String, String>")
                        + "public ObjectNode edit$F() { return object().withObjectProperty($C); }\n";
            default -> "";
        };
    }

    private static String accessors(String type, String read, String parameter) {
        return """
                public %s $f() { return %s; }
                public $O $f(@Nullable %s value) { set($C, value); return this; }
                """.formatted(type, read, parameter);
    }

    private static JsonNode nonNull(JsonNode schema) {
        return schema.path("anyOf")
                .valueStream()
                .filter(alternative -> !type(alternative).equals("null"))
                .findFirst()
                .orElse(schema);
    }

    private static String type(JsonNode schema) {
        JsonNode type = schema.path("type");
        return (type.isArray() ? type.path(0) : type).asString("");
    }

    private static String referenced(JsonNode schema) {
        return schema.path("$ref").asString("").replaceFirst(".*/", "");
    }
}
