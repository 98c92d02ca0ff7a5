package dev.covey.cli.output;

import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** One row of a table: each cell with the heading of its column. Control characters never reach the terminal. */
public final class TableRow {

    final List<String> headings = new ArrayList<>();
    final List<String> cells = new ArrayList<>();

    /** Adds a text. */
    public TableRow text(String heading, String text) {
        headings.add(heading);
        cells.add(CellFormatter.text(text));
        return this;
    }

    /** Adds texts, separated by commas. */
    public TableRow text(String heading, List<String> texts) {
        return text(heading, CellFormatter.text(texts));
    }

    /** Adds a number or a flag. The cell is empty if the value is missing. */
    public TableRow text(String heading, JsonNode value) {
        return text(heading, CellFormatter.text(value));
    }

    /** Adds a time, to the second. */
    public TableRow time(String heading, String time) {
        return text(heading, CellFormatter.time(time));
    }

    /** Adds a number of bytes. The cell is empty if the value is missing. */
    public TableRow bytes(String heading, JsonNode bytes) {
        return text(heading, CellFormatter.bytes(bytes));
    }
}
