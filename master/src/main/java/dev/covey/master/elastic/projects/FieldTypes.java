package dev.covey.master.elastic.projects;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.covey.model.FlattenedFields;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Gives the texts of a Compose file, which knows no types, the types of the fields that they are for. */
final class FieldTypes {

    private FieldTypes() {}

    /** Returns a copy of a request for a record. What does not fit stays as it is, and is refused later by its name. */
    static ObjectNode convert(ObjectNode request, Class<?> record) {
        ObjectNode converted = request.deepCopy();
        for (RecordComponent field : record.getRecordComponents()) {
            JsonProperty renamed = field.getAccessor().getAnnotation(JsonProperty.class);
            String name = renamed == null ? field.getName() : renamed.value();
            if (field.getAccessor().isAnnotationPresent(FlattenedFields.class)) {
                converted = convert(converted, field.getType());
            } else if (converted.has(name)) {
                converted.set(name, convert(converted.get(name), field.getGenericType()));
            }
        }
        return converted;
    }

    private static JsonNode convert(JsonNode value, java.lang.reflect.Type type) {
        JsonNodeFactory nodes = JsonNodeFactory.instance;
        if (type instanceof ParameterizedType container) {
            var item = container.getActualTypeArguments()[0];
            if (container.getRawType() == List.class && value.isArray()) {
                return nodes.arrayNode()
                        .addAll(value.valueStream()
                                .map(each -> convert(each, item))
                                .toList());
            }
            return container.getRawType() == Optional.class ? convert(value, item) : value;
        }
        Class<?> raw = (Class<?>) type;
        if (raw.isRecord() && value instanceof ObjectNode fields) {
            return convert(fields, raw);
        }
        String text = value.isString() ? value.asString() : "";
        return switch (raw.getSimpleName()) {
            case "boolean", "Boolean" ->
                text.matches("(?i)true|false") ? nodes.booleanNode(Boolean.parseBoolean(text)) : value;
            case "int", "Integer", "long", "Long" ->
                text.matches("-?[0-9]{1,18}") ? nodes.numberNode(Long.parseLong(text)) : value;
            case "double", "Double" ->
                text.matches("[0-9]{0,15}\\.?[0-9]{1,15}") ? nodes.numberNode(Double.parseDouble(text)) : value;
            default -> value;
        };
    }
}
