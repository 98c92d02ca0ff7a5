package dev.covey.master.platform.kinds;

import dev.covey.master.platform.http.HttpErrors;
import dev.covey.model.FieldChecks;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * A table as a spreadsheet has saved it: perhaps below a title, with empty rows and columns, and with commas,
 * semicolons or tabs. The row with the column {@code name} says where it begins, and what separates its cells.
 */
final class CsvSheet {

    private static final Pattern HEADER = Pattern.compile("(?im)^(?:.*?([,;\\t]))??[\\h&&[^\\t]]*\"?[\\h&&[^\\t]]*name"
            + "[\\h&&[^\\t]]*\"?[\\h&&[^\\t]]*(?:([,;\\t])|$)");
    private static final Pattern EDGES = Pattern.compile("^[\\h\\v]++|(?<![\\h\\v])[\\h\\v]++$");
    private static final int MAX_TITLE_CHARS = 4096;
    private static final Pattern SUM =
            Pattern.compile("(?iu)((grand|sub) ?)?(totals?|sum|summe|gesamt|итого|всего|合计|总计):?( ?\\(.*\\))?");

    private static final Pattern ROUNDED = Pattern.compile("[0-9][.,][0-9]+E\\+[0-9]+");

    /** One row, with its number in the spreadsheet and its cells by column. */
    record SheetRow(int number, Map<String, String> cells) {}

    private CsvSheet() {}

    /**
     * Returns the rows that are not empty, or refuses the file.
     *
     * @param rowsBefore the rows that a part of a file lacks after the names of the columns, for messages
     */
    static List<SheetRow> read(String file, List<String> columns, int rowsBefore) {
        String text = file.replaceFirst("^\uFEFF", "");
        Matcher header = HEADER.matcher(text).region(0, Math.min(text.length(), MAX_TITLE_CHARS));
        FieldChecks.require(header.find(), "csv", "must start with a row of column names that includes 'name'.");
        String separator =
                Objects.requireNonNullElse(header.group(2), Objects.requireNonNullElse(header.group(1), ","));
        List<List<String>> rows =
                CsvText.read(text.substring(header.start()), separator.charAt(0), BulkRequest.MAX_ITEMS + 2);
        FieldChecks.require(
                rows.size() <= BulkRequest.MAX_ITEMS + 1, "csv", "can have at most 10,000 rows. Send it in parts.");
        List<String> names = names(rows.getFirst(), columns);
        int first = (int) text.substring(0, header.start()).lines().count() + rowsBefore + 1;
        return IntStream.range(1, rows.size())
                .filter(i -> !rows.get(i).stream().allMatch(CsvSheet::isBlank))
                .mapToObj(i -> row(first + i, rows.get(i), names))
                .toList();
    }

    /** Returns the column that each cell of the header names; empty for none. */
    private static List<String> names(List<String> header, List<String> columns) {
        List<String> names = new ArrayList<>();
        for (String cell : header) {
            String name = isBlank(cell)
                    ? ""
                    : columns.stream()
                            .filter(column -> column.equalsIgnoreCase(cell.replaceAll("[\\h\\v_-]", "")))
                            .findFirst()
                            .orElseThrow(() -> HttpErrors.unknownName("column", stripped(cell), columns));
            FieldChecks.require(
                    name.isEmpty() || !names.contains(name), "csv", "has the column '%s' twice.".formatted(name));
            names.add(name);
        }
        return names;
    }

    private static SheetRow row(int number, List<String> row, List<String> names) {
        Map<String, String> cells = new LinkedHashMap<>();
        for (int i = 0; i < Math.max(row.size(), names.size()); i++) {
            String name = i < names.size() ? names.get(i) : "";
            if (name.isEmpty() ? i < row.size() && !isBlank(row.get(i)) : i >= row.size()) {
                throw HttpErrors.malformed(
                        "malformed_csv",
                        (name.isEmpty()
                                        ? "Row %d has a cell in a column without a name. If it is part of a text, put quotes around that."
                                        : "Row %d has fewer cells than there are columns.")
                                .formatted(number));
            }
            if (!name.isEmpty()) {
                cells.put(name, row.get(i));
            }
        }
        // An export says of each row whether it is enabled, so it may have such a name.
        String name = stripped(cells.getOrDefault(SettingsTable.NAME, ""));
        if (ROUNDED.matcher(name).matches()) {
            throw HttpErrors.malformed(
                    "malformed_csv",
                    "Row %d, '%s', is a number that has lost its last digits. Format the names as text, and type it again."
                            .formatted(number, name));
        }
        if (SUM.matcher(name).matches()
                && !stripped(cells.getOrDefault("enabled", "")).matches("(?i)true|false")) {
            throw HttpErrors.malformed(
                    "malformed_csv",
                    "Row %d, '%s', looks like a sum. Delete it. If it is not one, give it true in a column 'enabled'."
                            .formatted(number, name));
        }
        return new SheetRow(number, cells);
    }

    private static boolean isBlank(String cell) {
        return stripped(cell).isEmpty();
    }

    /** Unlike {@link String#strip}, it removes no-break spaces too. */
    static String stripped(String cell) {
        return cell.isEmpty() ? cell : EDGES.matcher(cell).replaceAll("");
    }
}
