package dev.covey.importer.database;

import dev.covey.model.DisplayNames;
import dev.covey.model.ProblemException;
import dev.covey.model.json.Json;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/**
 * One row of a table, with values converted from the text that any of the three engines gives. NULL and a column that
 * this version lacks read as empty, 0 or false. A value of the wrong type is refused as damage. Immutable.
 */
public final class SourceRow {
    private static final Pattern TIME = Pattern.compile("(\\d{4}-\\d\\d-\\d\\d)[ T]([\\d:.]+)(Z|[+-][\\d:]+)?");

    private final String table;
    private final List<String> columns;
    private final List<String> values;

    SourceRow(String table, List<String> columns, List<String> values) {
        if (columns.size() != values.size()) {
            throw SourceErrors.damaged(
                    "a row of '%s' has %d values for %d columns".formatted(table, values.size(), columns.size()));
        }
        this.table = table;
        this.columns = columns;
        this.values = List.copyOf(values);
    }

    /** Returns the names of its columns. */
    public List<String> columns() {
        return columns;
    }

    List<String> values() {
        return values;
    }

    /** Returns a value as it is stored. */
    public String text(String column) {
        int index = columns.indexOf(column);
        return index < 0 ? "" : values.get(index);
    }

    /** Returns an integer. Drops a fraction, which SQLite keeps after a node's coefficient was applied. */
    public long number(String column) {
        String text = text(column);
        try {
            if (text.contains(".")) {
                return (long) Double.parseDouble(text);
            }
            return text.isEmpty() ? 0 : Long.parseLong(text);
        } catch (NumberFormatException e) {
            throw wrong(column, "number");
        }
    }

    /** Returns a Boolean. */
    public boolean flag(String column) {
        return switch (text(column)) {
            case "1", "t", "true" -> true;
            case "0", "f", "false", "" -> false;
            default -> throw wrong(column, "Boolean");
        };
    }

    /** Returns a date and time, which is UTC unless it has an offset, or Unix seconds, of which 0 means none. */
    public Optional<Instant> time(String column) {
        Matcher time = TIME.matcher(text(column));
        try {
            if (!time.matches()) {
                return Optional.of(number(column))
                        .filter(seconds -> seconds != 0)
                        .map(Instant::ofEpochSecond);
            }
            ZoneOffset offset = ZoneOffset.of(Objects.requireNonNullElse(time.group(3), "Z"));
            return Optional.of(
                    LocalDateTime.parse(time.group(1) + "T" + time.group(2)).toInstant(offset));
        } catch (DateTimeException e) {
            throw wrong(column, "date");
        }
    }

    /** Returns a JSON document; a missing node if there is none. */
    public JsonNode json(String column) {
        try {
            return Json.readCommented(Json.utf8(text(column)));
        } catch (ProblemException e) {
            throw wrong(column, "JSON");
        }
    }

    /** Returns the refusal of a value that is not among the known ones. Not for columns with secrets. */
    public ProblemException unknown(String column) {
        return SourceErrors.unknownVersion(
                "%s.%s has the value '%s'".formatted(table, column, DisplayNames.abbreviated(text(column), 40)));
    }

    private ProblemException wrong(String column, String type) {
        return SourceErrors.damaged("a value of %s.%s is no %s".formatted(table, column, type));
    }
}
