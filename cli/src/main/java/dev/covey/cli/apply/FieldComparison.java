package dev.covey.cli.apply;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;

/** Decides whether a field of a resource has the value that a manifest declares. */
final class FieldComparison {

    private FieldComparison() {}

    /** Returns whether the value stands for "none", in any of the ways that the API writes that. */
    static boolean isEmpty(JsonNode value) {
        return value.isMissingNode()
                || value.isNull()
                || (value.isContainer() && value.isEmpty())
                || (value.isString() && value.asString().isEmpty());
    }

    /** Compares a field. An object may have more than the declared keys, unless it is a map. */
    static boolean matches(String field, OpenApiSchema schema, JsonNode declared, JsonNode actual) {
        if (declared.isObject() && !schema.isMap()) {
            return declared.propertyStream()
                    .allMatch(each -> matches(
                            each.getKey(), schema.field(each.getKey()), each.getValue(), actual.path(each.getKey())));
        }
        if (isEmpty(declared) || isEmpty(actual)) {
            return (isEmpty(declared) || FieldRules.meansNone(field, declared)) && isEmpty(actual);
        }
        if (declared.isArray()) {
            return declared.size() == actual.size()
                    && (FieldRules.isOrdered(field) ? declared.equals(actual) : hasAll(schema, declared, actual));
        }
        if (declared.isNumber() && actual.isNumber()) {
            return declared.decimalValue().compareTo(actual.decimalValue()) == 0;
        }
        return declared.equals(actual);
    }

    private static boolean hasAll(OpenApiSchema schema, JsonNode declared, JsonNode actual) {
        List<JsonNode> left = new ArrayList<>(actual.values());
        for (JsonNode wanted : declared) {
            Optional<JsonNode> found = left.stream()
                    .filter(each -> matches("", schema.items(), wanted, each))
                    .findFirst();
            if (found.isEmpty()) {
                return false;
            }
            left.remove(found.get());
        }
        return true;
    }

    /** Returns what the API shows of a sealed value: the keys of a map, or whether a text is set. */
    static JsonNode outline(JsonNode declared) {
        if (!declared.isObject()) {
            return JsonNodeFactory.instance.booleanNode(!isEmpty(declared));
        }
        ArrayNode keys = JsonNodeFactory.instance.arrayNode();
        declared.propertyNames().stream().sorted().forEach(keys::add);
        return keys;
    }
}
