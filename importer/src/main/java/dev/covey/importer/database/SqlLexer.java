package dev.covey.importer.database;

import dev.covey.model.ProblemException;
import java.io.IOException;
import java.io.InputStream;
import java.util.regex.Pattern;

/** Splits a dump into tokens as it streams by, so that gigabytes of statistics need no memory. */
final class SqlLexer {
    private static final int MAX_TOKEN_BYTES = 64 << 20;

    /** The last comment of pg_dump and mysqldump, and what phpMyAdmin and {@code --skip-comments} end with. */
    private static final Pattern TRAILER = Pattern.compile("[Dd]ump complete|COLLATION_CONNECTION=@OLD_");

    enum TokenType {
        WORD,
        QUOTED,
        SYMBOL,
        END
    }

    /** A token's text holds one byte in each character, because tables that nobody reads may be binary. */
    record SqlToken(TokenType type, String text) {
        boolean is(String keyword) {
            return type != TokenType.QUOTED && text.equalsIgnoreCase(keyword);
        }
    }

    private final InputStream in;
    private final boolean postgres;
    private final byte[] buffer = new byte[1 << 16];
    private final StringBuilder text = new StringBuilder();
    private int position;
    private int limit;
    private boolean trailerSeen;

    SqlLexer(InputStream in, boolean postgres) {
        this.in = in;
        this.postgres = postgres;
    }

    /** Returns whether the comment that ends a dump has come since the last call. */
    boolean takeTrailer() {
        boolean seen = trailerSeen;
        trailerSeen = false;
        return seen;
    }

    /** Returns the first token of a statement, or the end. */
    SqlToken first() throws IOException {
        while (peek() >= 0) {
            char c = take();
            if (c == '-' && peek() == '-') {
                trailerSeen |= TRAILER.matcher(line()).find();
            } else if (c == '/' && peek() == '*') {
                trailerSeen |= TRAILER.matcher(until("*/")).find();
            } else if (c > ' ') {
                return token(c);
            }
        }
        return new SqlToken(TokenType.END, "");
    }

    /** Returns the next token within a statement. */
    SqlToken next() throws IOException {
        SqlToken token = first();
        if (token.type() == TokenType.END) {
            throw truncated();
        }
        return token;
    }

    /** Returns the rest of the line, without the carriage return that {@code docker exec -t} adds. */
    String line() throws IOException {
        text.setLength(0);
        for (char c = take(); c != '\n'; c = peek() < 0 ? '\n' : take()) {
            if (c != '\r') {
                append(c);
            }
        }
        return text.toString();
    }

    private SqlToken token(char first) throws IOException {
        text.setLength(0);
        if (first == '\'' || first == '"' || first == '`') {
            return new SqlToken(TokenType.QUOTED, quoted(first));
        }
        append(first);
        if (!isInWord(first)) {
            return new SqlToken(TokenType.SYMBOL, text.toString());
        }
        while (isInWord(peek())) {
            append(take());
            if (postgres && first == '$' && endsWith("$")) {
                return new SqlToken(TokenType.QUOTED, until(text.toString()));
            }
        }
        return new SqlToken(TokenType.WORD, text.toString());
    }

    private static boolean isInWord(int c) {
        return Character.isLetterOrDigit(c) || c == '_' || c == '$';
    }

    private String quoted(char quote) throws IOException {
        for (char c = take(); c != quote || peek() == quote; c = take()) {
            if (c == '\\' && !postgres && quote != '`') {
                append(unescaped(take()));
            } else {
                append(c == quote ? take() : c);
            }
        }
        return text.toString();
    }

    /** Returns what a character after a backslash stands for, in the output of mysqldump and of COPY. */
    static char unescaped(char c) {
        int index = "0bfnrtvZ".indexOf(c);
        return index < 0 ? c : "\0\b\f\n\r\t\013\032".charAt(index);
    }

    private String until(String end) throws IOException {
        text.setLength(0);
        while (!endsWith(end)) {
            append(take());
        }
        return text.toString();
    }

    private boolean endsWith(String end) {
        return text.indexOf(end, text.length() - end.length()) >= 0;
    }

    private void append(char c) {
        SourceDatabase.requireRoom(text.length() < MAX_TOKEN_BYTES);
        text.append(c);
    }

    private int peek() throws IOException {
        if (position == limit) {
            position = 0;
            limit = in.readNBytes(buffer, 0, buffer.length);
        }
        return limit == 0 ? -1 : buffer[position] & 0xff;
    }

    private char take() throws IOException {
        if (peek() < 0) {
            throw truncated();
        }
        if (peek() == 0) {
            throw SourceErrors.damaged("the dump has zero bytes, which no text has");
        }
        return (char) (buffer[position++] & 0xff);
    }

    private static ProblemException truncated() {
        return SourceErrors.damaged("the dump ends in the middle of a statement");
    }
}
