package dev.covey.master.platform.operations;

import dev.covey.model.cluster.OperationSpec;
import dev.covey.model.json.Json;
import dev.covey.model.json.StoredJson;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Converts between a job's record of parameters and the named texts that an operation stores and the API shows. A
 * component that is a record or a list is stored as JSON text.
 */
public final class OperationParameters {

    /** The name of a parameter that holds a sealed secret. The API does not show it. */
    static final String SEALED = "sealed";

    private OperationParameters() {}

    /** Returns the record that an operation was started with. The record may name only some of its parameters. */
    public static <R extends Record> R of(OperationSpec operation, Class<R> type) {
        return read(operation.parameters(), type);
    }

    /** Omits empty optionals. */
    static Map<String, String> write(Record parameters) {
        return Json.tree(parameters).properties().stream()
                .filter(field -> !field.getValue().isNull())
                .collect(Collectors.toMap(Map.Entry::getKey, field -> text(field.getValue())));
    }

    static <R extends Record> R read(Map<String, String> stored, Class<R> type) {
        ObjectNode tree = Json.tree(stored);
        for (RecordComponent component : type.getRecordComponents()) {
            String text = stored.get(component.getName());
            if (text != null && (component.getType().isRecord() || component.getType() == List.class)) {
                tree.set(component.getName(), Json.readTree(Json.utf8(text)));
            }
        }
        return StoredJson.read(Json.bytes(tree), type);
    }

    private static String text(JsonNode value) {
        return value.isContainer() ? Json.text(value) : value.asString();
    }
}
