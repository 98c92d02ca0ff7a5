package dev.covey.cli.command;

import dev.covey.model.KindDescription;
import dev.covey.model.KindDescription.Column;
import dev.covey.model.KindDescription.Flag;
import dev.covey.model.KindDescription.Note;
import dev.covey.model.KindDescription.Option;
import dev.covey.model.KindDescription.Verb;
import dev.covey.model.ValueFormat;
import dev.covey.model.json.Json;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/** Reads a kind's description from a JSON tree. Starting Jackson's mapper would take longer than the whole command. */
final class KindDescriptionReader {

    private KindDescriptionReader() {}

    static KindDescription read(byte[] json) {
        JsonNode kind = Json.readTree(json);
        return new KindDescription(
                text(kind, "summary"),
                kind.path("columns")
                        .valueStream()
                        .map(KindDescriptionReader::column)
                        .toList(),
                kind.path("options")
                        .valueStream()
                        .map(KindDescriptionReader::option)
                        .toList(),
                kind.path("verbs")
                        .valueStream()
                        .map(KindDescriptionReader::verb)
                        .toList(),
                kind.path("flags")
                        .valueStream()
                        .map(flag -> new Flag(text(flag, "verb"), text(flag, "name"), text(flag, "description")))
                        .toList(),
                kind.path("notes")
                        .valueStream()
                        .map(KindDescriptionReader::note)
                        .toList(),
                kind.path("numerous").asBoolean());
    }

    /** Returns the fields in each group of the help, by its heading and in the groups' order. */
    static Map<String, List<String>> groups(byte[] json) {
        Map<String, List<String>> groups = new LinkedHashMap<>();
        for (JsonNode group : Json.readTree(json).path("groups")) {
            groups.put(
                    text(group, "heading"),
                    group.path("fields").valueStream().map(JsonNode::asString).toList());
        }
        return groups;
    }

    private static Column column(JsonNode node) {
        return new Column(
                text(node, "heading"),
                text(node, "field"),
                format(node),
                text(node, "template"),
                text(node, "whenEmpty"),
                node.path("inList").asBoolean());
    }

    private static Option option(JsonNode node) {
        return new Option(
                text(node, "name"),
                text(node, "field"),
                text(node, "label"),
                text(node, "description"),
                text(node, "type"),
                format(node),
                text(node, "whenOmitted"),
                node.path("required").asBoolean(),
                text(node, "verb"));
    }

    private static Verb verb(JsonNode node) {
        return new Verb(
                text(node, "name"),
                text(node, "summary"),
                text(node, "done"),
                text(node, "hint"),
                node.path("destructive").asBoolean());
    }

    private static Note note(JsonNode node) {
        return new Note(
                text(node, "verb"),
                node.path("fields").valueStream().map(JsonNode::asString).toList(),
                text(node, "text"));
    }

    private static ValueFormat format(JsonNode node) {
        return ValueFormat.valueOf(text(node, "format").toUpperCase(Locale.ROOT));
    }

    private static String text(JsonNode node, String field) {
        return node.path(field).asString();
    }
}
