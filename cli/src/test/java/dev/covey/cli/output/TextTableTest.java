package dev.covey.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.cli.api.Api;
import dev.covey.model.json.Json;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

final class TextTableTest {

    @Test
    void columnsLineUpAndNoControlCharacterReachesTheTerminal() {
        var items = Json.readTree(Json.utf8("""
                                [{"name":"Köln","bytes":1500,"roles":["a","b"]},
                                 {"name":"x\\u001b[31m","bytes":5}]
                                """));
        TextTable<JsonNode> table = new TextTable<>(
                item -> item,
                item -> new TableRow()
                        .text("NAME", item.path("name"))
                        .bytes("SIZE", item.path("bytes"))
                        .text("ROLES", item.path("roles")));
        assertThat(String.join("\n", table.lines(items))).isEqualTo("""
                        NAME    SIZE    ROLES
                        Köln    1.5 kB  a,b
                        x?[31m  5 B\
                        """);
    }

    @Test
    void columnsLineUpWithWideAndCombiningCharacters() {
        var items = Stream.of("🇩🇪", "👩\u200d👩\u200d👧", "東", "e\u0301x", "a\u200cb")
                .map(name -> (JsonNode) Json.object().put("name", name))
                .toList();
        TextTable<Api.Node> table = new TextTable<>(
                Api.Node::of, node -> new TableRow().text("NAME", node.name()).text("X", "x"));

        assertThat(table.lines(items).stream().skip(1)).allMatch(line -> line.matches("\\S+ {4}x"));
    }

    @Test
    void yamlQuotesStringsWhereNeeded() {
        var tree = Json.readTree(Json.utf8("{\"a\":{\"b\":[1,{\"c\":\"x: y\"}],\"d\":[]}}"));
        assertThat(String.join("\n", YamlWriter.lines(tree))).isEqualTo("""
                        a:
                          b:
                            - 1
                            - c: "x: y"
                          d: []\
                        """);
    }
}
