package dev.covey.cli.apply;

import dev.covey.model.json.Json;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Describes the kinds and fields that {@code covey apply} accepts, for the documentation's reference. */
public final class ManifestReference {

    private ManifestReference() {}

    /** Returns the kinds in the order in which they are applied, given a master's OpenAPI document. */
    public static JsonNode of(JsonNode openApi) {
        ArrayNode kinds = Json.object().arrayNode();
        for (DeclaredKind kind : DeclaredKind.all()) {
            KindSchema schema = new KindSchema(openApi, kind);
            ArrayNode fields = kinds.addObject()
                    .put("kind", kind.word())
                    .put("named", kind.isNamed())
                    .putArray("fields");
            schema.fields().forEach((name, field) -> {
                ObjectNode described = fields.addObject()
                        .put("name", name)
                        .put("required", schema.isRequired(name))
                        .put("updatable", schema.isUpdatable(name))
                        .put("secret", FieldRules.isSecret(name));
                described.set("schema", field.node());
                FieldRules.target(name).ifPresent(target -> described.put("refersTo", target.word()));
            });
        }
        return kinds;
    }
}
