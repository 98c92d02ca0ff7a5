package dev.covey.cli.apply;

import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.output.CellFormatter;
import dev.covey.model.DisplayNames;
import dev.covey.model.json.Json;
import dev.covey.model.units.DateText;
import dev.covey.model.units.NumberText;
import dev.covey.model.units.UnreadableValueException;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Converts one YAML document to a manifest with the API's types, and reports each mistake with its line. */
final class ManifestBinder {

    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
    private static final List<Tag> SCALAR_TAGS = List.of(Tag.STR, Tag.INT, Tag.FLOAT, Tag.BOOL);

    /** Bounds what aliases can expand a document to. */
    private static final int MAX_VALUES = 20_000;

    private final ManifestReader.YamlDocument document;
    private final ManifestErrors errors;

    private int values;

    ManifestBinder(ManifestReader.YamlDocument document, ManifestErrors errors) {
        this.document = document;
        this.errors = errors;
    }

    Optional<ResourceManifest> bind(Function<DeclaredKind, KindSchema> schemas) {
        Node root = document.root();
        Map<String, NodeTuple> entries = root instanceof MappingNode mapping ? entries(mapping) : new HashMap<>();
        Optional<DeclaredKind> kind = header(entries, "kind").flatMap(this::kind);
        if (kind.isEmpty()) {
            return Optional.empty();
        }
        Optional<String> name = !kind.get().isNamed()
                ? Optional.of("")
                : header(entries, "name").map(node -> DisplayNames.normalized(node.getValue()));
        Map<String, OpenApiSchema> known = schemas.apply(kind.get()).fields();
        ObjectNode fields = object(entries, known.keySet(), field -> Objects.requireNonNull(known.get(field)));
        Map<String, String> places = new HashMap<>();
        entries.forEach((field, entry) -> places.put(field, document.place(entry.getKeyNode())));
        return name.map(text -> new ResourceManifest(kind.get(), text, fields, document.place(root), places));
    }

    private Optional<ScalarNode> header(Map<String, NodeTuple> entries, String key) {
        NodeTuple entry = entries.remove(key);
        if (entry != null
                && entry.getValueNode() instanceof ScalarNode node
                && !text(node).orElse("").isEmpty()) {
            return Optional.of(node);
        }
        error(document.root(), "The document has no '%s'.".formatted(key));
        return Optional.empty();
    }

    private Optional<DeclaredKind> kind(ScalarNode node) {
        Optional<DeclaredKind> kind = DeclaredKind.of(node.getValue());
        if (kind.isEmpty()) {
            unknown(node, "kind", node.getValue(), DeclaredKind.words());
        }
        return kind;
    }

    private Map<String, NodeTuple> entries(MappingNode mapping) {
        Map<String, NodeTuple> entries = new LinkedHashMap<>();
        for (NodeTuple entry : mapping.getValue()) {
            String key = text(entry.getKeyNode()).orElse("");
            if (entries.put(key, entry) != null) {
                error(entry.getKeyNode(), "'%s' is given twice.".formatted(CellFormatter.quoted(key)));
            }
        }
        return entries;
    }

    private ObjectNode object(
            Map<String, NodeTuple> entries, Collection<String> known, Function<String, OpenApiSchema> schemas) {
        ObjectNode object = Json.object();
        entries.forEach((field, entry) -> {
            Node node = entry.getValueNode();
            if (!known.contains(field)) {
                unknown(entry.getKeyNode(), "field", field, known);
            } else if (FieldRules.isSecret(field) && !(node instanceof MappingNode)) {
                wrong(field, node, "{fromEnv: NAME} or {fromFile: PATH}, because it is a secret");
            } else {
                object.set(field, value(field, node, schemas.apply(field)));
            }
        });
        return object;
    }

    private JsonNode value(String field, Node node, OpenApiSchema schema) {
        if (++values > MAX_VALUES) {
            throw new CliException(
                    ExitCode.USAGE,
                    "%s: The document has more than %d values.".formatted(document.place(document.root()), MAX_VALUES));
        }
        if (schema.nullable() && node.getTag().equals(Tag.NULL)) {
            return NODES.nullNode();
        }
        String text = text(node).orElse("");
        return switch (schema.type()) {
            case "object" ->
                node instanceof MappingNode mapping ? mapping(field, mapping, schema) : wrong(field, node, "a mapping");
            case "array" ->
                node instanceof SequenceNode list ? list(field, list, schema) : wrong(field, node, "a list");
            case "boolean" ->
                text.matches("(?i)true|false")
                        ? NODES.booleanNode(Boolean.parseBoolean(text))
                        : wrong(field, node, "true or false");
            case "integer" -> integer(field, node, text, schema);
            case "number" ->
                text.matches("-?[0-9]{0,15}\\.?[0-9]{1,20}")
                        ? NODES.numberNode(Double.parseDouble(text))
                        : wrong(field, node, "a number");
            default -> node instanceof MappingNode mapping ? source(field, mapping) : string(field, node, schema);
        };
    }

    private JsonNode mapping(String field, MappingNode mapping, OpenApiSchema schema) {
        Map<String, NodeTuple> entries = entries(mapping);
        if (schema.isMap()) {
            ObjectNode map = Json.object();
            entries.forEach((key, entry) -> map.set(key, value(field, entry.getValueNode(), schema.field(key))));
            return map.removeNulls();
        }
        schema.required().stream()
                .filter(required -> !entries.containsKey(required))
                .forEach(required -> wrong(field, mapping, "a mapping with '" + required + "'"));
        return object(entries, schema.fields(), schema::field);
    }

    private JsonNode list(String field, SequenceNode list, OpenApiSchema schema) {
        ArrayNode array = NODES.arrayNode();
        list.getValue().forEach(item -> array.add(value(field, item, schema.items())));
        return array;
    }

    private JsonNode integer(String field, Node node, String text, OpenApiSchema schema) {
        long number;
        try {
            number = text.matches("-[0-9]{1,18}") ? Long.parseLong(text) : NumberText.field(field, text);
        } catch (UnreadableValueException e) {
            return unreadable(field, node, e);
        }
        long min = schema.minimum();
        long max = schema.maximum();
        return number < min || number > max
                ? wrong(field, node, "from %d to %d".formatted(min, max))
                : NODES.numberNode(number);
    }

    /** Takes a scalar as it is written, so that {@code PORT: 8080} and {@code 1.10} need no quotes. */
    private JsonNode string(String field, Node node, OpenApiSchema schema) {
        Optional<String> text = text(node);
        if (text.isEmpty()) {
            return wrong(field, node, "text");
        }
        if (!schema.choices().isEmpty() && !schema.choices().contains(text.get())) {
            return wrong(field, node, "one of " + String.join(", ", schema.choices()));
        }
        if (!schema.isDate()) {
            return NODES.stringNode(text.get());
        }
        try {
            return NODES.stringNode(DateText.parse(text.get()).toString());
        } catch (UnreadableValueException e) {
            return unreadable(field, node, e);
        }
    }

    private JsonNode unreadable(String field, Node node, UnreadableValueException why) {
        error(node, "'%s' %s".formatted(field, why.reason()));
        return NODES.nullNode();
    }

    private JsonNode source(String field, MappingNode mapping) {
        List<NodeTuple> entries = mapping.getValue();
        String key = entries.size() == 1 ? text(entries.getFirst().getKeyNode()).orElse("") : "";
        String name =
                key.isEmpty() ? "" : text(entries.getFirst().getValueNode()).orElse("");
        boolean file = key.equals(ExternalValues.FROM_FILE);
        if (name.isEmpty() || !(file || key.equals(ExternalValues.FROM_ENV))) {
            return wrong(field, mapping, "text, {fromEnv: NAME} or {fromFile: PATH}");
        }
        return NODES.pojoNode(new ExternalValues.Source(name, file ? Optional.of(document.file()) : Optional.empty()));
    }

    private static Optional<String> text(Node node) {
        return node instanceof ScalarNode scalar && SCALAR_TAGS.contains(node.getTag())
                ? Optional.of(scalar.getValue())
                : Optional.empty();
    }

    private void unknown(Node node, String what, String typed, Collection<String> valid) {
        String hint = ManifestErrors.suggestion(typed, valid, "Use one of: " + String.join(", ", valid) + ".");
        error(node, "There is no %s '%s'. %s".formatted(what, CellFormatter.quoted(typed), hint));
    }

    /** Reports a value without quoting it, since it may be a secret. */
    private JsonNode wrong(String field, Node node, String expected) {
        error(node, "'%s' must be %s.".formatted(field, expected));
        return NODES.nullNode();
    }

    private void error(Node node, String message) {
        errors.add(document.place(node), message);
    }
}
