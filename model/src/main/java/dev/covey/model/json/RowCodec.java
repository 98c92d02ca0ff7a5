package dev.covey.model.json;

import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.ResourceMeta;
import dev.covey.model.ResourceSpec;
import dev.covey.model.ResourceStatus;
import dev.covey.model.catalog.KindCatalog;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.node.ObjectNode;

/** Encodes and decodes resources as store rows: one row for metadata and spec, one for the status. */
public final class RowCodec {

    /** The content of a specification row. */
    private record SpecRow<S extends ResourceSpec>(ResourceMeta meta, S spec) {}

    private static final Map<Kind, ObjectReader> SPEC_READERS = new ConcurrentHashMap<>();

    private RowCodec() {}

    /** Encodes a spec row, preserving unknown fields of the row it replaces. */
    public static byte[] spec(ResourceMeta meta, ResourceSpec spec, Optional<byte[]> replaced) {
        byte[] row = Json.bytes(fields(meta, spec));
        return replaced.map(old -> {
                    SpecRow<?> known = specRow(KindCatalog.of(spec), old);
                    return keepUnknown(row, old, Json.bytes(fields(known.meta(), known.spec())));
                })
                .orElse(row);
    }

    /** Unlike a field of {@link SpecRow}, whose declared type has no variants, a node writes the variant's name. */
    private static ObjectNode fields(ResourceMeta meta, ResourceSpec spec) {
        return Json.object().putPOJO("meta", meta).putPOJO("spec", spec);
    }

    /** Encodes a status row, preserving unknown fields of the row it replaces. */
    public static byte[] status(ResourceStatus status, Optional<byte[]> replaced) {
        byte[] row = Json.bytes(status);
        return replaced.filter(old -> !Arrays.equals(row, old))
                .map(old -> keepUnknown(row, old, Json.bytes(Json.read(old, status.getClass()))))
                .orElse(row);
    }

    /** Reads a specification row and, if there is one, the status row beside it. */
    public static Resource<ResourceSpec, ResourceStatus> read(
            Kind kind, byte[] specRow, long revision, Optional<byte[]> statusRow) {
        SpecRow<?> row = specRow(kind, specRow);
        Optional<ResourceStatus> status = statusRow.map(s -> Json.read(s, kind.statusType()));
        return new Resource<>(kind, row.meta(), row.spec(), status, revision);
    }

    private static SpecRow<?> specRow(Kind kind, byte[] row) {
        ObjectReader reader = SPEC_READERS.computeIfAbsent(kind, _ -> Json.reader(SpecRow.class, kind.specType()));
        return (SpecRow<?>) Json.read(row, reader);
    }

    /**
     * Returns a row with the fields of the old one that this version does not know.
     *
     * @param known the old row as this version would write it
     */
    private static byte[] keepUnknown(byte[] row, byte[] old, byte[] known) {
        if (Arrays.equals(old, known)) {
            return row;
        }
        ObjectNode merged = Json.readObject(row);
        keepUnknown(merged, Json.readTree(old), Json.readTree(known));
        return Json.bytes(merged);
    }

    /** Copies into {@code row} what {@code old} has and the records of this version ignore. */
    private static void keepUnknown(ObjectNode row, JsonNode old, JsonNode known) {
        for (Map.Entry<String, JsonNode> field : old.properties()) {
            JsonNode same = known.get(field.getKey());
            JsonNode mine = row.get(field.getKey());
            if (same == null) {
                row.set(field.getKey(), field.getValue());
            } else if (mine instanceof ObjectNode inner && field.getValue().isObject()) {
                keepUnknown(inner, field.getValue(), same);
            }
        }
    }
}
