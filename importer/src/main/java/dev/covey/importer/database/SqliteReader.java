package dev.covey.importer.database;

import dev.covey.model.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteException;

/**
 * Reads an SQLite database from a private copy, because SQLite writes beside a file even to read its write-ahead log.
 * Offsets are those of https://www.sqlite.org/fileformat2.html.
 */
final class SqliteReader {
    private static final byte[] MAGIC = Json.utf8("SQLite format 3\0");
    private static final List<String> SUFFIXES = List.of("", "-wal", "-journal");
    private static final int MAX_COPIES = 20;
    private static final int HEADER_BYTES = 100;
    private static final int LOG_MAGIC = 0x377f0682;
    private static final int LOG_HEADER_BYTES = 32;
    private static final int FRAME_HEADER_BYTES = 24;

    private SqliteReader() {}

    static boolean recognises(Path file) throws IOException {
        return Arrays.equals(head(file, MAGIC.length).array(), MAGIC);
    }

    static SourceDatabase read(Path file, Set<String> wanted, Path directory, Runnable beforeParsing)
            throws IOException {
        try {
            Path copy = directory.resolve("db");
            copyAtRest(file.toRealPath(), copy);
            // An empty database loads SQLite's native library and the time zones, which may be out of reach later.
            load("jdbc:sqlite::memory:", wanted, new SourceDatabase());
            beforeParsing.run();
            SourceDatabase database = new SourceDatabase();
            checkSizes(copy, database);
            load("jdbc:sqlite:" + copy, wanted, database);
            return database;
        } catch (SQLiteException e) {
            throw SourceErrors.damaged("SQLite reports " + e.getResultCode().name());
        } catch (SQLException e) {
            throw SourceErrors.unusable(
                    "SQLite did not start. If /tmp is mounted with noexec, name another directory: COVEY_JAVA_OPTS=-Djava.io.tmpdir=DIR.");
        }
    }

    /** A running panel writes every few seconds. A copy between two writes is what a power cut would leave. */
    private static void copyAtRest(Path file, Path copy) throws IOException {
        for (int attempt = 0; attempt < MAX_COPIES; attempt++) {
            List<String> before = versions(file);
            for (String suffix : SUFFIXES) {
                copyIfPresent(Path.of(file + suffix), Path.of(copy + suffix));
            }
            if (before.equals(versions(file))) {
                return;
            }
        }
        throw SourceErrors.unusable("The panel keeps writing to its database. Stop it, or import a backup.");
    }

    private static void copyIfPresent(Path from, Path to) throws IOException {
        Files.deleteIfExists(to);
        if (Files.isRegularFile(from)) {
            try (InputStream in = Files.newInputStream(from)) {
                Files.copy(in, to);
            }
        }
    }

    private static List<String> versions(Path file) {
        return SUFFIXES.stream()
                .map(suffix -> Path.of(file + suffix).toFile())
                .map(each -> each.length() + " " + each.lastModified())
                .toList();
    }

    /** SQLite fills a short last page with zeros, and silently ignores the unusable part of a log. */
    private static void checkSizes(Path copy, SourceDatabase database) throws IOException {
        ByteBuffer header = head(copy, HEADER_BYTES);
        int pageBytes = header.getChar(16) == 1 ? 65_536 : header.getChar(16);
        if (pageBytes == 0 || Files.size(copy) % pageBytes != 0) {
            throw SourceErrors.damaged("the SQLite file ends in the middle of a page");
        }
        Path log = Path.of(copy + "-wal");
        if (!Files.exists(log)) {
            if (header.get(18) == 2) {
                database.markLogMissing();
            }
        } else if (Files.size(log) > 0
                && ((head(log, Integer.BYTES).getInt() & ~1) != LOG_MAGIC
                        || (Files.size(log) - LOG_HEADER_BYTES) % (pageBytes + FRAME_HEADER_BYTES) != 0)) {
            throw SourceErrors.damaged("the write-ahead file (-wal) is cut off or corrupt");
        }
    }

    private static ByteBuffer head(Path file, int length) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return ByteBuffer.wrap(Arrays.copyOf(in.readNBytes(length), length));
        }
    }

    /** Follows https://www.sqlite.org/security.html, and reads no view or virtual table, which could run forever. */
    private static void load(String url, Set<String> wanted, SourceDatabase database) throws SQLException {
        try (Connection connection = new SQLiteConfig().createConnection(url);
                Statement statement = connection.createStatement()) {
            for (String pragma : List.of("trusted_schema=OFF", "cell_size_check=ON", "synchronous=OFF")) {
                statement.execute("PRAGMA " + pragma);
            }
            check(statement, "quick_check(1)");
            for (String table : firstColumn(statement, "SELECT name FROM pragma_table_list WHERE type = 'table'")) {
                if (wanted.contains(table)) {
                    check(statement, "integrity_check('" + table + "')");
                    loadTable(statement, table, database);
                } else {
                    database.declare(table, List.of());
                }
            }
        }
    }

    private static void check(Statement statement, String pragma) throws SQLException {
        if (!firstColumn(statement, "PRAGMA " + pragma).equals(List.of("ok"))) {
            throw SourceErrors.damaged("the file fails SQLite's integrity check");
        }
    }

    private static void loadTable(Statement statement, String table, SourceDatabase database) throws SQLException {
        List<String> columns = firstColumn(statement, "SELECT name FROM pragma_table_xinfo('" + table + "')");
        database.declare(table, columns);
        try (ResultSet rows = statement.executeQuery("SELECT * FROM \"" + table + "\"")) {
            while (rows.next()) {
                List<String> values = new ArrayList<>();
                for (int column = 1; column <= columns.size(); column++) {
                    values.add(Objects.requireNonNullElse(rows.getString(column), ""));
                }
                database.add(table, columns, values);
            }
        }
    }

    private static List<String> firstColumn(Statement statement, String query) throws SQLException {
        try (ResultSet rows = statement.executeQuery(query)) {
            List<String> values = new ArrayList<>();
            while (rows.next()) {
                values.add(rows.getString(1));
            }
            return values;
        }
    }
}
