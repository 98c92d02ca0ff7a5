package dev.covey.importer.database;

import dev.covey.importer.database.SqlLexer.SqlToken;
import dev.covey.importer.database.SqlLexer.TokenType;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.Inflater;

/** Takes columns and rows from the CREATE TABLE, INSERT and COPY statements of a dump, plain or gzipped. */
final class SqlDumpReader {
    private static final int HEAD_BYTES = 4096;
    private static final int MAX_COLUMNS = 4096;
    private static final int MAX_DATABASES = 100;
    private static final Pattern MYSQL = Pattern.compile("(MySQL|MariaDB) dump|/\\*!\\d{5}");
    private static final Pattern ESCAPE = Pattern.compile("\\\\(.)");
    private static final Set<String> NO_COLUMN =
            Set.of("PRIMARY", "UNIQUE", "KEY", "INDEX", "FULLTEXT", "CONSTRAINT", "FOREIGN", "CHECK");

    private final SqlLexer lexer;
    private final Set<String> wanted;
    private final List<SourceDatabase> databases = new ArrayList<>(List.of(new SourceDatabase()));
    private SqlToken token;

    private SqlDumpReader(SqlLexer lexer, Set<String> wanted) throws IOException {
        this.lexer = lexer;
        this.wanted = wanted;
        this.token = lexer.first();
    }

    static List<SourceDatabase> read(Path file, Set<String> wanted, Runnable beforeParsing) throws IOException {
        InputStream opened = Files.newInputStream(file);
        // Loads zlib, which may be out of reach later.
        new Inflater().end();
        beforeParsing.run();
        try (InputStream raw = new BufferedInputStream(opened);
                InputStream in =
                        head(raw).startsWith("\037\213") ? new BufferedInputStream(new GZIPInputStream(raw)) : raw) {
            String head = head(in);
            if (head.startsWith("PGDMP")) {
                throw SourceErrors.unusable(
                        "The dump is in PostgreSQL's custom format. Convert it with 'pg_restore -f dump.sql FILE'.");
            }
            boolean postgres = head.contains("-- PostgreSQL database");
            if (head.contains("\0") || !(postgres || MYSQL.matcher(head).find())) {
                throw SourceErrors.unusable(
                        "%s is no SQLite file, MySQL dump or pg_dump text. If it is an archive, unpack it."
                                .formatted(file.getFileName()));
            }
            return new SqlDumpReader(new SqlLexer(in, postgres), wanted).statements();
        }
    }

    private static String head(InputStream in) throws IOException {
        in.mark(HEAD_BYTES);
        String head = new String(in.readNBytes(HEAD_BYTES), StandardCharsets.ISO_8859_1);
        in.reset();
        return head;
    }

    private List<SourceDatabase> statements() throws IOException {
        for (; token.type() != TokenType.END; token = lexer.first()) {
            if (!token.is("\\") && !token.is(";")) {
                lexer.takeTrailer();
                statement();
            } else if (token.is("\\") && lexer.line().startsWith("connect")) {
                nextDatabase();
            }
        }
        if (!lexer.takeTrailer()) {
            throw SourceErrors.damaged("the dump lacks its last line, which says that it is complete");
        }
        return databases;
    }

    private void nextDatabase() {
        databases.add(new SourceDatabase());
        SourceDatabase.requireRoom(databases.size() <= MAX_DATABASES
                && databases.stream().mapToLong(SourceDatabase::bytes).sum() <= SourceDatabase.MAX_BYTES);
    }

    private void statement() throws IOException {
        switch (take().toUpperCase(Locale.ROOT)) {
            case "USE" -> nextDatabase();
            case "CREATE" -> create();
            case "INSERT", "REPLACE" -> insert();
            case "COPY" -> copy();
            case "SET",
                    "SELECT",
                    "ALTER",
                    "DROP",
                    "LOCK",
                    "UNLOCK",
                    "COMMENT",
                    "GRANT",
                    "REVOKE",
                    "UPDATE",
                    "START",
                    "BEGIN",
                    "COMMIT",
                    "DELIMITER",
                    "REFRESH",
                    "TRUNCATE",
                    "FLUSH",
                    "CHANGE" -> {}
            // Skipping it could lose rows.
            default -> throw SourceErrors.damaged("the dump has text that is no statement, or a stored MySQL routine");
        }
        skipStatement();
    }

    private void skipStatement() throws IOException {
        while (!token.is(";")) {
            take();
        }
    }

    private void create() throws IOException {
        if (!accept("TABLE")) {
            return;
        }
        if (accept("IF")) {
            expect("NOT");
            expect("EXISTS");
        }
        String table = tableName();
        databases.getLast().declare(table, wanted.contains(table) ? columns() : List.of());
    }

    private String tableName() throws IOException {
        String name = take();
        return accept(".") ? take() : name;
    }

    /** Reads a list of names or of definitions in parentheses. */
    private List<String> columns() throws IOException {
        List<String> names = new ArrayList<>();
        expect("(");
        do {
            if (token.type() == TokenType.QUOTED || !NO_COLUMN.contains(token.text())) {
                names.add(token.text());
            }
            for (int depth = 0; depth > 0 || !(token.is(",") || token.is(")")); take()) {
                depth += (token.is("(") ? 1 : 0) - (token.is(")") ? 1 : 0);
            }
        } while (names.size() < MAX_COLUMNS && accept(","));
        expect(")");
        return names;
    }

    private void insert() throws IOException {
        accept("IGNORE");
        expect("INTO");
        String table = tableName();
        if (!wanted.contains(table)) {
            return;
        }
        SourceDatabase database = databases.getLast();
        List<String> columns = token.is("(") ? columns() : database.columns(table);
        database.declare(table, columns);
        expect("VALUES");
        do {
            List<String> values = new ArrayList<>();
            expect("(");
            do {
                values.add(value());
            } while (values.size() < MAX_COLUMNS && accept(","));
            expect(")");
            database.add(table, columns, values);
        } while (accept(","));
        if (!token.is(";")) {
            throw SourceErrors.damaged("the rows of '%s' break off".formatted(table));
        }
    }

    private String value() throws IOException {
        accept("_binary");
        if (token.type() == TokenType.QUOTED) {
            return decoded(take());
        }
        if (accept("NULL")) {
            return "";
        }
        String number = (accept("-") ? "-" : "") + take() + (accept(".") ? "." + take() : "");
        return token.is("-") || token.is("+") ? number + take() + take() : number;
    }

    private void copy() throws IOException {
        String table = tableName();
        List<String> columns = token.is("(") ? columns() : List.of();
        databases.getLast().declare(table, columns);
        skipStatement();
        lexer.line();
        for (String line = lexer.line(); !line.equals("\\."); line = lexer.line()) {
            // Damage to the end of an unwanted table would otherwise hide the next one.
            if (line.chars().filter(c -> c == '\t').count() + 1 != columns.size()) {
                throw SourceErrors.damaged("a row of '%s' has too few or too many values".formatted(table));
            }
            if (wanted.contains(table)) {
                databases
                        .getLast()
                        .add(
                                table,
                                columns,
                                Stream.of(line.split("\t", MAX_COLUMNS))
                                        .map(SqlDumpReader::copied)
                                        .toList());
            }
        }
    }

    private static String copied(String field) {
        return field.equals("\\N") ? "" : decoded(ESCAPE.matcher(field).replaceAll(SqlDumpReader::unescaped));
    }

    private static String unescaped(MatchResult escape) {
        return Matcher.quoteReplacement(
                String.valueOf(SqlLexer.unescaped(escape.group(1).charAt(0))));
    }

    private static String decoded(String bytes) {
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes.getBytes(StandardCharsets.ISO_8859_1)))
                    .toString();
        } catch (CharacterCodingException e) {
            throw SourceErrors.damaged("the dump is not in UTF-8");
        }
    }

    private String take() throws IOException {
        String text = token.text();
        token = lexer.next();
        return text;
    }

    private boolean accept(String keyword) throws IOException {
        boolean found = token.is(keyword);
        if (found) {
            take();
        }
        return found;
    }

    private void expect(String keyword) throws IOException {
        if (!accept(keyword)) {
            throw SourceErrors.damaged("a statement of the dump lacks '%s'".formatted(keyword));
        }
    }
}
