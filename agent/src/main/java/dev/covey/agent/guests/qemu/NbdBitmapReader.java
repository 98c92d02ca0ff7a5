package dev.covey.agent.guests.qemu;

import dev.covey.agent.guests.changes.BlockSet;
import dev.covey.model.guests.storage.VolumeSpec;
import dev.covey.model.json.Json;
import dev.covey.runtime.task.TaskRunner;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.time.Duration;

/**
 * Reads a dirty bitmap from QEMU's NBD server, which is QEMU's only stable interface for that. See doc/proto.md of the
 * NBD project and docs/interop/nbd.rst of QEMU. The server is untrusted, so its answers and its time are bounded.
 */
record NbdBitmapReader(DataInputStream in, DataOutputStream out) {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final int GREETING_BYTES = 18;
    private static final int FIXED_NEWSTYLE_NO_ZEROES = 3;
    private static final long OPTION_MAGIC = 0x49484156454F5054L;
    private static final int OPT_EXPORT_NAME = 1;
    private static final int OPT_STRUCTURED_REPLY = 8;
    private static final int OPT_SET_META_CONTEXT = 10;
    private static final int REP_ACK = 1;
    private static final int REQUEST_MAGIC = 0x25609513;
    private static final int CMD_DISC = 2;
    private static final int CMD_BLOCK_STATUS = 7;

    /** The magic of a structured reply, the flag DONE, and the type BLOCK_STATUS. */
    private static final long STATUS_REPLY = 0x668e33ef_0001_0005L;

    private static final int MAX_REQUEST_BYTES = 1 << 30;

    /** Returns the dirty ranges of an export's bitmap, and closes the connection. */
    static BlockSet read(SocketChannel server, String export, String bitmap, TaskRunner tasks) throws IOException {
        TaskRunner.Cancel deadline = tasks.after(TIMEOUT, () -> {
            try {
                server.close();
            } catch (IOException e) {
                // It is closed either way.
            }
        });
        try (server) {
            var reader = new NbdBitmapReader(
                    new DataInputStream(new BufferedInputStream(Channels.newInputStream(server))),
                    new DataOutputStream(new BufferedOutputStream(Channels.newOutputStream(server))));
            return reader.dirtyRanges(reader.negotiate(Json.utf8(export), Json.utf8("qemu:dirty-bitmap:" + bitmap)));
        } finally {
            deadline.cancel();
        }
    }

    /** Returns the export's size in bytes. */
    private long negotiate(byte[] export, byte[] context) throws IOException {
        in.skipNBytes(GREETING_BYTES);
        out.writeInt(FIXED_NEWSTYLE_NO_ZEROES);
        option(OPT_STRUCTURED_REPLY, new byte[0]);
        awaitAcknowledgement();
        option(
                OPT_SET_META_CONTEXT,
                ByteBuffer.allocate(3 * Integer.BYTES + export.length + context.length)
                        .putInt(export.length)
                        .put(export)
                        .putInt(1)
                        .putInt(context.length)
                        .put(context)
                        .array());
        awaitAcknowledgement();
        option(OPT_EXPORT_NAME, export);
        long size = in.readLong();
        in.skipNBytes(Short.BYTES); // the export's flags
        return Math.min(size, VolumeSpec.MAX_BYTES);
    }

    private void option(int option, byte[] data) throws IOException {
        out.writeLong(OPTION_MAGIC);
        out.writeInt(option);
        out.writeInt(data.length);
        out.write(data);
        out.flush();
    }

    private void awaitAcknowledgement() throws IOException {
        int type;
        do {
            in.skipNBytes(Long.BYTES + Integer.BYTES); // the magic and the option
            type = in.readInt();
            in.skipNBytes(in.readInt());
            if (type < 0) {
                throw new IOException("QEMU refuses to export its bitmap.");
            }
        } while (type != REP_ACK);
    }

    private BlockSet dirtyRanges(long size) throws IOException {
        BlockSet dirty = new BlockSet();
        for (long offset = 0; offset < size; ) {
            request(CMD_BLOCK_STATUS, offset, (int) Math.min(MAX_REQUEST_BYTES, size - offset));
            if (in.readLong() != STATUS_REPLY) {
                throw new IOException("QEMU cannot read its bitmap.");
            }
            in.skipNBytes(Long.BYTES); // the cookie
            int extents = in.readInt() / Long.BYTES;
            in.skipNBytes(Integer.BYTES); // the id of the only context
            for (int extent = 0; extent < extents; extent++) {
                long length = Math.min(Integer.toUnsignedLong(in.readInt()), size - offset);
                if ((in.readInt() & 1) != 0) {
                    dirty.add(offset, length);
                }
                offset += length;
            }
        }
        request(CMD_DISC, 0, 0);
        return dirty;
    }

    private void request(int command, long offset, int length) throws IOException {
        out.writeInt(REQUEST_MAGIC);
        out.writeInt(command); // without flags
        out.writeLong(0); // the cookie
        out.writeLong(offset);
        out.writeInt(length);
        out.flush();
    }
}
