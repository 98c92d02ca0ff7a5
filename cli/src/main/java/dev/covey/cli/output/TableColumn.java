package dev.covey.cli.output;

import java.util.function.Function;
import tools.jackson.databind.JsonNode;

/** A column of a CLI table: its heading and the function that renders an item's cell. */
public record TableColumn(String heading, Function<JsonNode, String> cell) {

    /** The text at a JSON pointer, or nothing. */
    public static TableColumn at(String heading, String pointer) {
        return new TableColumn(heading, item -> CellFormatter.text(item.at(pointer)));
    }

    /** The time at a JSON pointer, to the second. */
    public static TableColumn time(String heading, String pointer) {
        return new TableColumn(heading, item -> CellFormatter.time(item.at(pointer)));
    }

    /** The number of bytes at a JSON pointer. */
    public static TableColumn bytes(String heading, String pointer) {
        return new TableColumn(heading, item -> CellFormatter.bytes(item.at(pointer)));
    }
}
