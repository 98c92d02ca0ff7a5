package dev.covey.e2e.rules.compatibility;

import dev.covey.e2e.rules.CompiledClasses;
import dev.covey.model.Kind;
import dev.covey.model.NoStatus;
import dev.covey.model.ResourceMeta;
import dev.covey.model.ResourceSpec;
import dev.covey.model.StoredAt;
import dev.covey.model.catalog.KindCatalog;
import dev.covey.model.json.Json;
import dev.covey.model.json.RowCodec;
import dev.covey.model.json.StoredJson;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * A type that Covey keeps in rows or files.
 *
 * @param name where it is kept, such as {@code r/user/}
 * @param kind present if it is the specification of that kind
 */
record StoredType(String name, Class<?> type, Optional<Kind> kind) {

    /** All of this build, by name. */
    static final SortedMap<String, StoredType> ALL = new TreeMap<>(Stream.of(
                    KindCatalog.ALL.stream()
                            .map(kind -> new StoredType(kind.specPrefix(), kind.specType(), Optional.of(kind))),
                    KindCatalog.ALL.stream()
                            .filter(kind -> kind.statusType() != NoStatus.class)
                            .map(kind -> new StoredType(kind.statusPrefix(), kind.statusType(), Optional.empty())),
                    CompiledClasses.written()
                            .filter(type -> type.isAnnotatedWith(StoredAt.class))
                            .map(type -> new StoredType(
                                    type.getAnnotationOfType(StoredAt.class).value(),
                                    type.reflect(),
                                    Optional.empty())))
            .flatMap(types -> types)
            .collect(Collectors.toMap(StoredType::name, type -> type)));

    /** Returns as many samples as it takes to show every field, enum constant and variant. */
    List<String> samples(SampleGenerator generator) {
        List<String> samples = new ArrayList<>();
        do {
            Object value = generator.next(type);
            byte[] json = kind.isPresent()
                    ? RowCodec.spec(generator.next(ResourceMeta.class), (ResourceSpec) value, Optional.empty())
                    : StoredJson.bytes(value);
            samples.add(new String(json, StandardCharsets.UTF_8));
        } while (generator.hasUnusedChoices());
        return samples;
    }

    /** Decodes JSON, and encodes only what this build has understood. */
    JsonNode understood(String sample) {
        byte[] json = Json.utf8(sample);
        return Json.readTree(kind.map(each -> RowCodec.read(each, json, 0, _ -> {}))
                .map(resource -> RowCodec.spec(resource.meta(), resource.spec(), Optional.empty()))
                .orElseGet(() -> StoredJson.bytes(StoredJson.read(json, type))));
    }

    /** Returns every value in a document, including objects and arrays, by its JSON pointer. */
    static Map<String, JsonNode> values(JsonNode document) {
        Map<String, JsonNode> values = new LinkedHashMap<>();
        collect("", document, values);
        return values;
    }

    private static void collect(String pointer, JsonNode value, Map<String, JsonNode> values) {
        values.put(pointer, value);
        value.forEachEntry((name, field) -> collect(pointer + "/" + name, field, values));
        for (int i = 0; value.isArray() && i < value.size(); i++) {
            collect(pointer + "/" + i, value.get(i), values);
        }
    }
}
