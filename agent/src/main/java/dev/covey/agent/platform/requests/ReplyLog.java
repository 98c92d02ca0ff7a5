package dev.covey.agent.platform.requests;

import com.google.protobuf.ByteString;
import dev.covey.wire.v1.MigrationProgress;
import dev.covey.wire.v1.NodeReply;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The numbered replies of a resumable request. Results are kept, so that the next active master can read them again.
 * Output and progress are kept until they are acknowledged. A file is kept until it is dropped. Not thread-safe.
 */
final class ReplyLog {
    private static final Logger LOG = LoggerFactory.getLogger(ReplyLog.class);
    private static final int CHUNK_BYTES = 256 << 10;

    private final NavigableMap<Long, Entry> entries = new TreeMap<>();
    private long last;
    private long unacknowledgedBytes;

    /** One reply, or a run of them. */
    sealed interface Entry {
        /** Returns one of its replies. May read from disk, and may be called from any thread. */
        NodeReply read(long sequence) throws IOException;
    }

    private record Message(NodeReply reply) implements Entry {
        @Override
        public NodeReply read(long sequence) {
            return reply;
        }

        boolean isResult() {
            return !reply.hasOutput()
                    && (!reply.hasMigration()
                            || reply.getMigration().getStage() == MigrationProgress.Stage.HANDED_OVER);
        }
    }

    private record Chunks(FileChannel file, long bytes, long first) implements Entry {
        @Override
        public NodeReply read(long sequence) throws IOException {
            long offset = (sequence - first) * CHUNK_BYTES;
            ByteBuffer chunk = ByteBuffer.allocate((int) Math.min(CHUNK_BYTES, bytes - offset));
            while (chunk.hasRemaining()) {
                if (file.read(chunk, offset + chunk.position()) < 0) {
                    throw new IOException("the file has shrunk");
                }
            }
            return NodeReply.newBuilder()
                    .setSequence(sequence)
                    .setOutput(ByteString.copyFrom(chunk.flip()))
                    .build();
        }

        long last() {
            return first + Math.ceilDiv(bytes, CHUNK_BYTES) - 1;
        }
    }

    void add(NodeReply.Builder reply) {
        Message message = new Message(reply.setSequence(++last).build());
        entries.put(last, message);
        unacknowledgedBytes += message.isResult() ? 0 : message.reply().getSerializedSize();
    }

    /** Adds a file as output. The log keeps it open, so the caller may delete it. */
    void add(Path file) throws IOException {
        long bytes = Files.size(file);
        if (bytes > 0) {
            Chunks chunks = new Chunks(FileChannel.open(file), bytes, last + 1);
            last = chunks.last();
            entries.put(last, chunks);
        }
    }

    /** Returns the first reply after a sequence number that is still here, by its own number. */
    Optional<Map.Entry<Long, Entry>> after(long sequence) {
        return Optional.ofNullable(entries.higherEntry(sequence))
                .map(found -> found.getValue() instanceof Chunks chunks
                        ? Map.entry(Math.max(sequence + 1, chunks.first()), found.getValue())
                        : found);
    }

    long unacknowledgedBytes() {
        return unacknowledgedBytes;
    }

    void acknowledge(long sequence) {
        for (var each = entries.headMap(sequence, true).values().iterator(); each.hasNext(); ) {
            if (each.next() instanceof Message message && !message.isResult()) {
                unacknowledgedBytes -= message.reply().getSerializedSize();
                each.remove();
            }
        }
    }

    /** Drops everything but the results. */
    void dropOutput() {
        acknowledge(last);
        for (var each = entries.values().iterator(); each.hasNext(); ) {
            if (each.next() instanceof Chunks chunks) {
                each.remove();
                try {
                    chunks.file().close();
                } catch (IOException e) {
                    LOG.debug("cannot close a file that was only read", e);
                }
            }
        }
    }
}
