package dev.covey.importer.database;

import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.zip.ZipException;

/** The wanted tables of one database, in memory. Not thread-safe. */
public final class SourceDatabase {
    /** Half the heap of a command; 100,000 users take two thirds of it. */
    static final long MAX_BYTES = 256 << 20;

    private static final int BYTES_PER_VALUE = 40;
    private static final int MAX_TABLES = 1000;

    private final Map<String, List<String>> columns = new HashMap<>();
    private final Map<String, List<SourceRow>> rows = new HashMap<>();
    private long bytes;
    private boolean logMissing;

    SourceDatabase() {}

    /**
     * Reads the databases in a file, whose format it recognises by content. Only a dump can hold several.
     *
     * @param wanted the tables whose rows are kept
     * @param scratch an empty directory for a copy, which the caller deletes
     * @param beforeParsing runs once the file is open or copied; no file outside {@code scratch} is opened afterwards
     * @throws ProblemException if the file is unreadable, damaged or of another format
     */
    public static List<SourceDatabase> read(Path file, Set<String> wanted, Path scratch, Runnable beforeParsing) {
        try {
            return SqliteReader.recognises(file)
                    ? List.of(SqliteReader.read(file, wanted, scratch, beforeParsing))
                    : SqlDumpReader.read(file, wanted, beforeParsing);
        } catch (EOFException | ZipException e) {
            throw SourceErrors.damaged("the compressed file is cut off or corrupt");
        } catch (IOException e) {
            throw SourceErrors.unreadable(file, e);
        }
    }

    /** Returns whether it has a table, wanted or not. */
    public boolean has(String table) {
        return columns.containsKey(table);
    }

    /** Returns the columns of a wanted table; none if the table is missing. */
    public List<String> columns(String table) {
        return columns.getOrDefault(table, List.of());
    }

    /** Returns the rows of a wanted table in the order of the file; none if the table is missing. */
    public List<SourceRow> rows(String table) {
        return rows.getOrDefault(table, List.of());
    }

    /** Returns a lookup of a table's rows by the value of a column. */
    public Function<String, List<SourceRow>> index(String table, String column) {
        var groups = rows(table).stream().collect(Collectors.groupingBy(row -> row.text(column)));
        return value -> groups.getOrDefault(value, List.of());
    }

    /** Returns whether it is an SQLite file in write-ahead mode without its log, so that it may be stale. */
    public boolean isLogMissing() {
        return logMissing;
    }

    Set<String> tables() {
        return columns.keySet();
    }

    void markLogMissing() {
        logMissing = true;
    }

    long bytes() {
        return bytes;
    }

    void declare(String table, List<String> names) {
        columns.putIfAbsent(table, names);
        requireRoom(columns.size() <= MAX_TABLES);
    }

    void add(String table, List<String> names, List<String> values) {
        for (String value : values) {
            bytes += value.isEmpty() ? Long.BYTES : BYTES_PER_VALUE + value.length();
        }
        requireRoom(bytes <= MAX_BYTES);
        rows.computeIfAbsent(table, _ -> new ArrayList<>()).add(new SourceRow(table, names, values));
    }

    static void requireRoom(boolean fits) {
        if (!fits) {
            throw SourceErrors.unusable(
                    "The database holds more than one import can take, which is about 100,000 users.");
        }
    }
}
