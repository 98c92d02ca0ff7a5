package dev.covey.agent.platform.disk;

import com.google.protobuf.ByteString;
import dev.covey.model.disk.DurableFiles;
import dev.covey.pki.secretfile.SecretFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import java.util.function.Consumer;
import java.util.zip.CRC32C;

/**
 * An append-only file of checksummed records, in which the agent persists its state. Each record is {@code length,
 * CRC-32C of the length, CRC-32C of kind and body, kind, body}. The length has its own checksum because a corrupt one
 * would look like a torn write. The file has mode 0600. For one thread at a time, and one process.
 */
public final class RecordLog implements AppendOnlyLog {

    /** The maximum size of a record body in bytes. */
    public static final int MAX_BYTES = 8 << 20;

    private static final byte[] MAGIC = {'C', 'V', 'Y', 'L', 'O', 'G', '1', '\n'};
    static final int HEAD = 3 * Integer.BYTES + 1;

    private static final FileAttribute<?> MODE_0600 =
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));

    private final Path file;
    private final FileChannel channel;
    private final boolean damaged;

    private RecordLog(Path file, FileChannel channel, boolean damaged) {
        this.file = file;
        this.channel = channel;
        this.damaged = damaged;
    }

    /**
     * Opens the log, creating it if necessary, and replays its records. A corrupt log is replayed up to the damage, and
     * one copy of the original is kept with the suffix {@code .damaged} until the next rewrite.
     */
    public static RecordLog open(Path file, Consumer<Entry> replay) throws IOException {
        SecretFile.ensurePrivateDirectory(parent(file));
        DurableFiles.discardUnfinished(file);

        FileChannel channel = FileChannel.open(
                file, Set.of(StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE), MODE_0600);
        try {
            RecordLogReader reader = new RecordLogReader(channel, MAGIC);
            reader.replay(replay);
            if (reader.damaged()) {
                DurableFiles.copy(file, damagedCopy(file));
            }
            channel.truncate(reader.goodBytes());
            if (reader.goodBytes() == 0) {
                write(channel.position(0), ByteBuffer.wrap(MAGIC));
                DurableFiles.syncParent(file);
            }
            channel.position(channel.size());
            return new RecordLog(file, channel, reader.damaged());
        } catch (IOException | RuntimeException e) {
            channel.close();
            throw e;
        }
    }

    @Override
    public boolean damaged() {
        return damaged;
    }

    @Override
    public long size() throws IOException {
        return channel.size();
    }

    @Override
    public void append(byte kind, ByteString body) throws IOException {
        long before = channel.position();
        try {
            write(channel, frame(kind, body));
        } catch (IOException e) {
            // A full disk may have accepted part of the record; later records must not follow it.
            channel.truncate(before);
            throw e;
        }
    }

    @Override
    public void force() throws IOException {
        channel.force(false);
    }

    @Override
    public RecordLog rewrite(Iterable<Entry> entries) throws IOException {
        DurableFiles.write(file, out -> {
            out.write(MAGIC);
            for (Entry entry : entries) {
                out.write(frame(entry.kind(), entry.body()).array());
            }
        });
        DurableFiles.delete(damagedCopy(file)); // it has the records that were just dropped
        channel.close();
        return open(file, _ -> {});
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }

    static int checksum(byte kind, ByteString body) {
        CRC32C crc = new CRC32C();
        crc.update(kind);
        crc.update(body.asReadOnlyByteBuffer());
        return (int) crc.getValue();
    }

    static int checksum(int length) {
        CRC32C crc = new CRC32C();
        crc.update(ByteBuffer.allocate(Integer.BYTES).putInt(length).flip());
        return (int) crc.getValue();
    }

    private static ByteBuffer frame(byte kind, ByteString body) {
        if (body.size() > MAX_BYTES) {
            throw new IllegalArgumentException("a record of " + body.size() + " bytes");
        }
        return ByteBuffer.allocate(HEAD + body.size())
                .putInt(body.size())
                .putInt(checksum(body.size()))
                .putInt(checksum(kind, body))
                .put(kind)
                .put(body.asReadOnlyByteBuffer())
                .flip();
    }

    private static void write(FileChannel channel, ByteBuffer rest) throws IOException {
        while (rest.hasRemaining()) {
            channel.write(rest);
        }
    }

    private static Path damagedCopy(Path file) {
        return file.resolveSibling(file.getFileName() + ".damaged");
    }

    private static Path parent(Path file) {
        Path parent = file.toAbsolutePath().getParent();
        if (parent == null) {
            throw new IllegalArgumentException("not a file: " + file);
        }
        return parent;
    }

    /** Returns whether a file exists and has more than the header of a log. */
    public static boolean hasRecords(Path file) {
        return file.toFile().length() > MAGIC.length;
    }
}
