package dev.covey.master.guests.backups;

import dev.covey.master.guests.archives.ArchiveTransfer;
import dev.covey.master.platform.operations.JobContext;
import dev.covey.master.platform.requests.JobRequest;
import dev.covey.model.ProblemException;
import dev.covey.wire.request.MessageBytes;
import dev.covey.wire.v1.NodeRequest;
import dev.covey.wire.v1.NodeRequestInput;
import java.io.BufferedOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;

/** Sends an archive that this master writes to a worker. */
public final class ArchiveUpload {
    private static final int CHUNK_BYTES = 64 << 10;

    /** Writes the content of an archive. */
    @FunctionalInterface
    public interface Content {
        void writeTo(OutputStream out) throws IOException;
    }

    private ArchiveUpload() {}

    /**
     * Blocks until the worker has stored it. A resumed job continues where the worker is, which would otherwise keep
     * its lock on the repository. If the content has changed meanwhile, the worker notices that by the checksum.
     */
    static void send(JobContext job, String step, ArchiveTransfer.End to, Content content, BackupServices services)
            throws IOException, InterruptedException {
        AtomicReference<IOException> failure = new AtomicReference<>();
        try (JobRequest sink = services.broker()
                .start(job, step, to.node(), NodeRequest.newBuilder().setArchive(to.request()))) {
            // The input needs a thread of its own, because it waits for acknowledgements that this thread reads.
            services.threads().execute(() -> feed(sink, content, failure::set));
            var _ = sink.next();
        } catch (ProblemException e) {
            if (failure.get() != null) {
                throw failure.get();
            }
            throw e;
        }
    }

    /** The repository compresses, and only a complete archive gets the trailer that its worker checks. */
    private static void feed(JobRequest sink, Content content, Consumer<IOException> failure) {
        try {
            GZIPOutputStream gzip =
                    new GZIPOutputStream(new BufferedOutputStream(new RequestInput(sink), CHUNK_BYTES), CHUNK_BYTES) {
                        {
                            def.setLevel(Deflater.NO_COMPRESSION);
                        }
                    };
            content.writeTo(gzip);
            gzip.close();
        } catch (EOFException _) {
            // The request is closed, and its reader knows why.
        } catch (IOException e) {
            failure.accept(e);
        }
        try {
            var _ = sink.send(Long.MAX_VALUE, NodeRequestInput.newBuilder().setEndOfInput(true));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** The input of a worker's request. */
    private static final class RequestInput extends OutputStream {
        private final JobRequest request;
        private long position;

        RequestInput(JobRequest request) {
            this.request = request;
        }

        @Override
        public void write(int one) throws IOException {
            write(new byte[] {(byte) one}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            position += length;
            if (position <= request.inputPosition()) {
                return;
            }
            try {
                if (!request.send(
                        position, MessageBytes.inputMessage(Arrays.copyOfRange(bytes, offset, offset + length)))) {
                    throw new EOFException();
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException();
            }
        }
    }
}
