package dev.covey.master.platform.operations;

import dev.covey.model.json.Json;
import java.util.Map;
import java.util.stream.Collectors;

/** Converts between a record of scalars and the named texts that an operation stores and the API shows. */
final class OperationParameters {

    private OperationParameters() {}

    /** Omits empty optionals. */
    static Map<String, String> write(Record parameters) {
        return Json.tree(parameters).properties().stream()
                .filter(field -> !field.getValue().isNull())
                .collect(Collectors.toMap(
                        Map.Entry::getKey, field -> field.getValue().asString()));
    }

    static <R extends Record> R read(Map<String, String> stored, Class<R> type) {
        return Json.read(Json.tree(stored), type);
    }
}
