package dev.covey.importer.database;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.json.Json;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Transfers parsed databases from the process that parsed them, or the error with which that process refused a file.
 * The receiving side treats the data as untrusted.
 */
public final class SourceTransfer {

    private static final int MAX_ITEMS = 4096;
    private static final int MAX_TEXT_BYTES = 64 << 20;

    private SourceTransfer() {}

    /** Writes what a reader returns or throws. */
    public static void write(Supplier<List<SourceDatabase>> reader, OutputStream to) throws IOException {
        var out = new DataOutputStream(new BufferedOutputStream(to, 1 << 16));
        try {
            List<SourceDatabase> databases = reader.get();
            writeTexts(out, List.of());
            out.writeInt(databases.size());
            for (SourceDatabase database : databases) {
                write(database, out);
            }
        } catch (ProblemException e) {
            writeTexts(out, List.of(e.problem().code(), e.problem().message()));
        }
        out.flush();
    }

    private static void write(SourceDatabase database, DataOutputStream out) throws IOException {
        out.writeBoolean(database.isLogMissing());
        List<String> tables = List.copyOf(database.tables());
        writeTexts(out, tables);
        for (String table : tables) {
            List<String> columns = database.columns(table);
            writeTexts(out, columns);
            out.writeInt(database.rows(table).size());
            for (SourceRow row : database.rows(table)) {
                // An INSERT statement may name other columns than its table.
                writeTexts(out, row.columns().equals(columns) ? List.of() : row.columns());
                writeTexts(out, row.values());
            }
        }
    }

    private static void writeTexts(DataOutputStream out, List<String> texts) throws IOException {
        out.writeInt(texts.size());
        for (String text : texts) {
            byte[] bytes = Json.utf8(text);
            out.writeInt(bytes.length);
            out.write(bytes);
        }
    }

    /**
     * Reads what {@link #write} has written.
     *
     * @throws ProblemException that the writer's reader has thrown
     */
    public static List<SourceDatabase> read(InputStream from) throws IOException {
        var in = new DataInputStream(new BufferedInputStream(from, 1 << 16));
        List<String> refusal = readTexts(in);
        if (!refusal.isEmpty()) {
            throw new ProblemException(new Problem.Malformed(refusal.getFirst(), refusal.getLast()));
        }
        List<SourceDatabase> databases = new ArrayList<>();
        for (int left = count(in, MAX_ITEMS); left > 0; left--) {
            databases.add(readDatabase(in));
        }
        return databases;
    }

    private static SourceDatabase readDatabase(DataInputStream in) throws IOException {
        SourceDatabase database = new SourceDatabase();
        if (in.readBoolean()) {
            database.markLogMissing();
        }
        for (String table : readTexts(in)) {
            List<String> columns = readTexts(in);
            database.declare(table, columns);
            List<String> last = columns;
            for (int left = in.readInt(); left > 0; left--) {
                List<String> own = readTexts(in);
                last = own.isEmpty() ? columns : own.equals(last) ? last : own;
                database.add(table, last, readTexts(in));
            }
        }
        return database;
    }

    private static List<String> readTexts(DataInputStream in) throws IOException {
        List<String> texts = new ArrayList<>();
        for (int left = count(in, MAX_ITEMS); left > 0; left--) {
            byte[] bytes = new byte[count(in, MAX_TEXT_BYTES)];
            in.readFully(bytes);
            texts.add(bytes.length == 0 ? "" : new String(bytes, StandardCharsets.UTF_8));
        }
        return texts;
    }

    private static int count(DataInputStream in, int most) throws IOException {
        int count = in.readInt();
        SourceDatabase.requireRoom(count >= 0 && count <= most);
        return count;
    }
}
