package dev.covey.model.json;

import java.util.Map;
import java.util.Set;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;

/** Writes a set in the order of its elements' JSON texts, so the elements need not be comparable. */
final class OrderedSetSerializer extends ValueSerializer<Set<?>> {

    @Override
    public Class<?> handledType() {
        return Set.class;
    }

    @Override
    public void serialize(Set<?> set, JsonGenerator out, SerializationContext context) {
        out.writeStartArray(set, set.size());
        set.stream()
                .map(element -> Map.<String, Object>entry(Json.text(element), element))
                .sorted(Map.Entry.comparingByKey())
                .forEachOrdered(entry -> context.writeValue(out, entry.getValue()));
        out.writeEndArray();
    }
}
