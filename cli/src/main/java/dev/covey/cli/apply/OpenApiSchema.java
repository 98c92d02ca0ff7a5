package dev.covey.cli.apply;

import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** One schema of the OpenAPI document, with its references resolved and without its alternative for null. */
record OpenApiSchema(JsonNode document, JsonNode node, boolean nullable) {

    static OpenApiSchema of(JsonNode document, JsonNode node) {
        if (node.has("$ref")) {
            return of(document, document.at(node.path("$ref").asString().substring(1)));
        }
        for (JsonNode alternative : node.path("anyOf")) {
            if (!types(alternative).contains("null")) {
                return new OpenApiSchema(document, of(document, alternative).node(), true);
            }
        }
        return new OpenApiSchema(document, node, types(node).contains("null"));
    }

    private static List<String> types(JsonNode node) {
        JsonNode type = node.path("type");
        return type.isArray() ? texts(type) : List.of(type.asString(""));
    }

    private static List<String> texts(JsonNode array) {
        return array.valueStream().map(each -> each.asString("")).toList();
    }

    boolean exists() {
        return !node.isMissingNode();
    }

    String type() {
        return types(node).stream()
                .filter(type -> !type.equals("null"))
                .findFirst()
                .orElse("");
    }

    Collection<String> fields() {
        return node.path("properties").propertyNames();
    }

    List<String> required() {
        return texts(node.path("required"));
    }

    List<String> choices() {
        return texts(node.path("enum"));
    }

    long minimum() {
        return node.path("minimum").asLong(Long.MIN_VALUE);
    }

    long maximum() {
        return node.path("maximum").asLong(Long.MAX_VALUE);
    }

    boolean isDate() {
        return node.path("format").asString("").equals("date-time");
    }

    /** Returns whether this object takes any key, as labels do. */
    boolean isMap() {
        return node.path("additionalProperties").isObject();
    }

    OpenApiSchema field(String name) {
        return of(
                document,
                isMap()
                        ? node.path("additionalProperties")
                        : node.path("properties").path(name));
    }

    OpenApiSchema items() {
        return of(document, node.path("items"));
    }

    OpenApiSchema at(String pointer) {
        OpenApiSchema found = this;
        for (String name : Stream.of(pointer.split("/", -1)).skip(1).toList()) {
            found = found.field(name);
        }
        return found;
    }
}
