package dev.covey.cli.disks;

import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.model.disk.DurableFiles;
import dev.covey.model.guests.storage.UploadPosition;
import dev.covey.model.guests.storage.VolumeSpec;
import dev.covey.runtime.process.RunningProgram;
import dev.covey.runtime.process.TimeLimit;
import dev.covey.runtime.task.CloseStack;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.BitSet;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads a disk's raw data through a read-only qemu-nbd, which keeps a virtual machine from opening it meanwhile. See
 * doc/proto.md of the NBD project. For one thread; blocks.
 */
public final class OpenDisk implements AutoCloseable {

    private static final Pattern EXTENT =
            Pattern.compile("\"start\": (\\d+), \"length\": (\\d+),.*\"zero\": (true|false)");
    private static final int GREETING_BYTES = 18;
    private static final int FIXED_NEWSTYLE_NO_ZEROES = 3;
    private static final long OPTION_MAGIC = 0x49484156454F5054L;
    private static final int OPT_EXPORT_NAME = 1;
    private static final int REQUEST_MAGIC = 0x25609513;
    private static final int REPLY_MAGIC = 0x67446698;

    private final DiskSource source;
    private final long modified;
    private final CloseStack opened = new CloseStack();

    /** The numbers of the chunks that may hold anything but zeros. */
    private final BitSet chunks = new BitSet();

    private final Path errors;
    private final DataInputStream in;
    private final DataOutputStream out;
    private final long bytes;

    /** Opens a disk, or throws a {@link CliException}. The caller must close it. */
    public OpenDisk(DiskSource source) {
        this.source = source;
        this.modified = source.modified();
        source.host()
                .eachLine(
                        this::addExtent,
                        "qemu-img",
                        "map",
                        "--output=json",
                        "-f",
                        source.format(),
                        "--",
                        source.path());
        try {
            Path directory = Files.createTempDirectory("covey");
            opened.add(() -> DurableFiles.deleteTree(directory));
            errors = directory.resolve("errors");
            SocketChannel server = opened.add(connect(directory.resolve("nbd")));
            in = new DataInputStream(Channels.newInputStream(server));
            out = new DataOutputStream(new BufferedOutputStream(Channels.newOutputStream(server)));
            bytes = negotiate();
        } catch (IOException | RuntimeException e) {
            opened.close();
            throw e instanceof CliException known ? known : unreadable(e.getMessage());
        }
    }

    private void addExtent(String line) {
        Matcher extent = EXTENT.matcher(line);
        if (!extent.find()) {
            throw unreadable("qemu-img has described it in an unknown form");
        }
        long start = Long.parseLong(extent.group(1));
        long end = start + Long.parseLong(extent.group(2));
        if (end > VolumeSpec.MAX_BYTES || end <= 0) {
            throw unreadable("it is empty, or larger than the largest volume, 16 TiB");
        }
        if (extent.group(3).equals("false")) {
            chunks.set((int) (start / UploadPosition.CHUNK_BYTES), (int) Math.ceilDiv(end, UploadPosition.CHUNK_BYTES));
        }
    }

    private SocketChannel connect(Path socket) throws IOException {
        String remote = source.host().equals(SourceHost.LOCAL)
                ? socket.toString()
                : "/tmp/covey-%s.sock".formatted(UUID.randomUUID());
        // The server ends with its input, also if this program is killed.
        String script = """
                umask 077
                qemu-nbd --read-only --format=%1$s --socket=%2$s -- %3$s &
                while [ ! -S %2$s ]; do kill -0 $! 2>/dev/null || exit 1; sleep 0.1; done
                echo
                cat >/dev/null
                kill $! 2>/dev/null""".formatted(
                SourceHost.quoted(source.format()), SourceHost.quoted(remote), SourceHost.quoted(source.path()));
        RunningProgram server = opened.add(source.host()
                .script(script, "-L", socket + ":" + remote)
                .errorsTo(ProcessBuilder.Redirect.to(errors.toFile()))
                .start(TimeLimit.of(Duration.ofDays(30))));
        if (server.output().read() < 0) {
            throw source.host().failure("qemu-nbd", errors);
        }
        return SocketChannel.open(UnixDomainSocketAddress.of(socket));
    }

    /** Returns the disk's size. */
    private long negotiate() throws IOException {
        try {
            in.skipNBytes(GREETING_BYTES);
        } catch (IOException e) {
            throw source.host().failure("qemu-nbd", errors);
        }
        out.writeInt(FIXED_NEWSTYLE_NO_ZEROES);
        out.writeLong(OPTION_MAGIC);
        out.writeInt(OPT_EXPORT_NAME);
        out.writeInt(0);
        out.flush();
        long size = in.readLong();
        in.skipNBytes(Short.BYTES); // the export's flags
        return size;
    }

    /** Returns the size that its guest sees. */
    public long bytes() {
        return bytes;
    }

    /** Throws if something has written to the disk since it was opened. */
    void requireUnchanged() {
        if (source.modified() != modified) {
            throw unreadable("it has changed during the copy. Stop what writes to it, and repeat the command");
        }
    }

    /** Returns the offsets of the chunks that are no holes, in order. */
    LongStream dataChunks() {
        return chunks.stream().mapToLong(chunk -> (long) chunk * UploadPosition.CHUNK_BYTES);
    }

    /** Reads the chunk at an offset. The last one may be short. */
    byte[] read(long offset) {
        byte[] data = new byte[(int) Math.min(UploadPosition.CHUNK_BYTES, bytes - offset)];
        try {
            out.writeInt(REQUEST_MAGIC);
            out.writeInt(0); // NBD_CMD_READ without flags
            out.writeLong(0); // the cookie
            out.writeLong(offset);
            out.writeInt(data.length);
            out.flush();
            if (in.readInt() != REPLY_MAGIC || in.readInt() != 0) {
                throw unreadable("it is damaged at byte " + offset);
            }
            in.skipNBytes(Long.BYTES);
            in.readFully(data);
            return data;
        } catch (IOException e) {
            throw unreadable("the connection to qemu-nbd has ended. Repeat the command to go on");
        }
    }

    private CliException unreadable(@Nullable String why) {
        return new CliException(ExitCode.FAILED, "Cannot read %s: %s.".formatted(source.path(), why));
    }

    @Override
    public void close() {
        opened.close();
    }
}
