package dev.covey.compose;

import dev.covey.model.json.Json;
import dev.covey.model.units.ByteSizes;
import dev.covey.model.units.DurationText;
import dev.covey.model.units.NumberText;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Reads the {@code x-covey} blocks, which hold fields of the API. The master gives each text the type of its field. */
record ComposeExtension(ComposeProject project) {

    /** The key of such a block. */
    static final String KEY = "x-covey";

    private static final int MAX_FILE_BYTES = 64 << 10;

    /** Returns the entries of a mapping, except some. */
    ObjectNode fields(ComposeValue mapping, String... except) {
        ObjectNode fields = Json.object();
        mapping.entries().forEach((name, value) -> {
            if (!List.of(except).contains(name)) {
                fields.set(
                        name,
                        hasUnit(name, value)
                                ? JsonNodeFactory.instance.numberNode(
                                        value.number(() -> NumberText.field(name, value.text())))
                                : json(value));
            }
        });
        return fields;
    }

    /** Sizes and durations are written as in a manifest. */
    private static boolean hasUnit(String name, ComposeValue value) {
        return value.content() instanceof ComposeValue.Text(String text)
                && (ByteSizes.isField(name) || DurationText.unitOf(name, text).isPresent());
    }

    private JsonNode json(ComposeValue value) {
        JsonNodeFactory nodes = JsonNodeFactory.instance;
        return switch (value.content()) {
            case ComposeValue.Absent _ -> nodes.nullNode();
            case ComposeValue.Text(String text) -> nodes.stringNode(text);
            case ComposeValue.Items(var items) ->
                nodes.arrayNode().addAll(items.stream().map(this::json).toList());
            case ComposeValue.Entries _ ->
                external(value).<JsonNode>map(nodes::stringNode).orElseGet(() -> fields(value));
        };
    }

    /** Returns the text for {@code {fromEnv: NAME}} or {@code {fromFile: PATH}}. */
    private Optional<String> external(ComposeValue value) {
        if (value.names().equals(List.of("fromEnv"))) {
            Optional<String> text =
                    value.scope().variables().get(value.get("fromEnv").text());
            value.require(!text.orElse("").isEmpty(), "names a variable without a value.");
            return text.map(project::counted).map(project::hidden);
        }
        return value.names().equals(List.of("fromFile"))
                ? value.path(value.get("fromFile").text())
                        .flatMap(file -> value.attempt(() -> project.text(file, MAX_FILE_BYTES)))
                        .map(text -> project.hidden(
                                text.matches("[^\r\n]*\r?\n")
                                        ? text.lines().findFirst().orElse("")
                                        : text))
                : Optional.empty();
    }
}
