package dev.covey.model.json;

import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.ResourceMeta;
import dev.covey.model.ResourceSpec;
import dev.covey.model.ResourceStatus;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Encodes and decodes resources as store rows: one row for metadata and spec, one for the status. */
public final class RowCodec {

    /** The content of a specification row. */
    private record SpecRow(ResourceMeta meta, JsonNode spec) {}

    private RowCodec() {}

    /** Encodes a spec row, preserving unknown fields of the row it replaces. */
    public static byte[] spec(ResourceMeta meta, ResourceSpec spec, Optional<byte[]> replaced) {
        ObjectNode row = Json.object();
        row.set("meta", Json.tree(meta));
        row.set("spec", Json.tree(spec));
        replaced.map(Json::readTree).ifPresent(old -> keepUnknown(row, old, known(Kind.of(spec), old)));
        return Json.bytes(row);
    }

    /** Encodes a status row, preserving unknown fields of the row it replaces. */
    public static byte[] status(ResourceStatus status, Optional<byte[]> replaced) {
        ObjectNode row = Json.tree(status);
        replaced.map(Json::readTree)
                .ifPresent(old -> keepUnknown(row, old, Json.tree(Json.read(old, status.getClass()))));
        return Json.bytes(row);
    }

    /** Reads a specification row and, if there is one, the status row beside it. */
    public static Resource<ResourceSpec, ResourceStatus> read(
            Kind kind, byte[] specRow, long revision, Optional<byte[]> statusRow) {
        SpecRow row = Json.read(specRow, SpecRow.class);
        ResourceSpec spec = Json.read(row.spec(), kind.specType());
        Optional<ResourceStatus> status = statusRow.map(s -> Json.read(s, kind.statusType()));
        return new Resource<>(kind, row.meta(), spec, status, revision);
    }

    private static JsonNode known(Kind kind, JsonNode old) {
        SpecRow row = Json.read(old, SpecRow.class);
        ObjectNode known = Json.object();
        known.set("meta", Json.tree(row.meta()));
        known.set("spec", Json.tree(Json.read(row.spec(), kind.specType())));
        return known;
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
