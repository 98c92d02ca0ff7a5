package dev.covey.cli.output;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** Renders rows as a text table with aligned columns. */
public final class TextTable<T> {

    private static final Pattern GRAPHEME = Pattern.compile("\\X");
    private static final Pattern INVISIBLE = Pattern.compile("[\\p{Cf}\\p{Mn}]+");

    /** Emoji, flags and East Asian scripts. */
    private static final Pattern WIDE =
            Pattern.compile("[\\p{IsEmoji_Presentation}\\x{FE0F}\\x{1100}-\\x{115F}\\x{2E80}-\\x{A4CF}"
                    + "\\x{AC00}-\\x{D7A3}\\x{F900}-\\x{FAFF}\\x{FE30}-\\x{FE6F}\\x{FF01}-\\x{FF60}"
                    + "\\x{FFE0}-\\x{FFE6}\\x{20000}-\\x{3FFFD}]");

    private final Function<JsonNode, T> view;
    private final Function<T, TableRow> row;

    /** Creates a table that reads each item through a view, and makes a row of it. Every row has the same headings. */
    public TextTable(Function<JsonNode, T> view, Function<T, TableRow> row) {
        this.view = view;
        this.row = row;
    }

    /** Returns the heading and a line for each item. */
    public List<String> lines(Iterable<JsonNode> items) {
        List<TableRow> rows = new ArrayList<>();
        for (JsonNode item : items) {
            rows.add(row.apply(view.apply(item)));
        }
        TableRow first = rows.isEmpty() ? row.apply(view.apply(MissingNode.getInstance())) : rows.getFirst();
        return aligned(first.headings, rows);
    }

    static List<String> aligned(List<String> headings, List<TableRow> items) {
        List<List<String>> rows = new ArrayList<>();
        rows.add(headings);
        for (TableRow item : items) {
            rows.add(item.cells);
        }
        int[] widths = new int[headings.size()];
        for (List<String> row : rows) {
            for (int i = 0; i < widths.length; i++) {
                widths[i] = Math.max(widths[i], width(row.get(i)));
            }
        }
        return rows.stream().map(row -> line(row, widths)).toList();
    }

    private static String line(List<String> row, int[] widths) {
        StringBuilder line = new StringBuilder();
        for (int i = 0; i < widths.length; i++) {
            String cell = row.get(i);
            line.append(cell);
            if (i < widths.length - 1) {
                line.append(" ".repeat(widths[i] - width(cell) + 2));
            }
        }
        return line.toString().stripTrailing();
    }

    /** Returns how many columns a text takes in a terminal (Unicode annexes 11 and 29). */
    private static int width(String text) {
        if (CellFormatter.isPlain(text)) {
            return text.length();
        }
        return GRAPHEME.matcher(text)
                .results()
                .mapToInt(each -> graphemeWidth(each.group()))
                .sum();
    }

    private static int graphemeWidth(String grapheme) {
        if (INVISIBLE.matcher(grapheme).matches()) {
            return 0;
        }
        return WIDE.matcher(grapheme).find() ? 2 : 1;
    }
}
