package dev.covey.master.guests.backups;

import dev.covey.master.guests.archives.ArchiveTransfer;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.operations.JobContext;
import dev.covey.master.platform.requests.JobRequest;
import dev.covey.master.platform.requests.NodeRequestBroker;
import dev.covey.model.FieldChecks;
import dev.covey.model.ProblemException;
import dev.covey.model.guests.GuestKinds;
import dev.covey.runtime.resource.Resources;
import dev.covey.wire.request.MessageBytes;
import dev.covey.wire.v1.ArchiveRequest;
import dev.covey.wire.v1.NodeReply;
import dev.covey.wire.v1.NodeRequest;
import dev.covey.wire.v1.NodeRequestInput;
import dev.covey.wire.v1.RepositoryRequest;
import dev.covey.wire.v1.StoredBackup;
import java.io.BufferedOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.zip.Deflater;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * Lets other features keep archives of their own in a backup repository. Its methods block, and those with a
 * {@link JobContext} are for that job's thread.
 */
public final class RepositoryArchives {

    /** The backups that are not those of an instance have this in the place of an instance's id. */
    public static final String OWNER_PREFIX = "covey:";

    private static final int CHUNK_BYTES = 64 << 10;

    private final BackupRepository repository;
    private final NodeRequestBroker broker;
    private final StoreSealer seals;

    /** Writes the content of an archive. */
    @FunctionalInterface
    public interface ArchiveWriter {
        void writeTo(OutputStream out) throws IOException;
    }

    /** Reads the content of an archive. */
    @FunctionalInterface
    public interface ArchiveReader<T> {
        T readFrom(InputStream in) throws IOException, InterruptedException;
    }

    private RepositoryArchives(BackupRepository repository, NodeRequestBroker broker, StoreSealer seals) {
        this.repository = repository;
        this.broker = broker;
        this.seals = seals;
    }

    /** Returns the repository with a name or an id, or the only one. Throws if there is no such repository. */
    public static RepositoryArchives find(
            Resources resources, Optional<String> name, NodeRequestBroker broker, StoreSealer seals) {
        var all = resources.list(GuestKinds.REPOSITORY);
        FieldChecks.require(
                name.isPresent() || all.size() == 1,
                "repository",
                all.isEmpty()
                        ? "is required, and there is none. Add one with 'covey backup repository add'."
                        : "is required, because there are several.");
        return new RepositoryArchives(
                BackupRepository.of(name.map(wanted -> resources.find(GuestKinds.REPOSITORY, wanted))
                        .orElseGet(all::getFirst)),
                broker,
                seals);
    }

    static boolean isOfInstance(StoredBackup backup) {
        return !backup.getInstance().startsWith(OWNER_PREFIX);
    }

    public String name() {
        return repository.name();
    }

    /** Refuses while an operation uses the repository. */
    public void requireIdle(Resources resources) {
        InstanceBackupEndpoints.requireIdle(resources, name(), _ -> true);
    }

    /** Returns all backups, newest first. */
    public List<StoredBackup> list(Resources resources) {
        return repository.backups(resources, broker, seals);
    }

    /** Saves what a worker reads, and returns how many bytes were new. */
    public long save(JobContext job, StoredBackup backup, ArchiveTransfer.End source, Executor threads)
            throws InterruptedException {
        String node = repository.spec().node().isEmpty() ? source.node() : repository.worker(job.resources());
        try (var transfer = ArchiveTransfer.between(
                job, backup.getId(), source, new ArchiveTransfer.End(node, sink(backup)), broker, threads)) {
            long added = transfer.next().getArchive().getAddedBytes();
            var _ = transfer.next(); // the worker has deleted its snapshot
            return added;
        }
    }

    private ArchiveRequest sink(StoredBackup backup) {
        return ArchiveRequest.newBuilder()
                .setSave(ArchiveRequest.BackupSink.newBuilder()
                        .setRepository(repository.access(seals))
                        .setBackup(backup))
                .build();
    }

    /**
     * Saves what this master writes, and returns how many bytes were new.
     *
     * @param step unique for each call, because an interrupted one starts again
     */
    public long save(JobContext job, String step, StoredBackup backup, ArchiveWriter content, Executor threads)
            throws IOException, InterruptedException {
        AtomicReference<IOException> failure = new AtomicReference<>();
        try (JobRequest sink = broker.start(
                job,
                step,
                repository.worker(job.resources()),
                NodeRequest.newBuilder().setArchive(sink(backup)))) {
            // The input needs a thread of its own, because it waits for acknowledgements that this thread reads.
            threads.execute(() -> feed(sink, content, failure::set));
            return sink.next().getArchive().getAddedBytes();
        } catch (ProblemException e) {
            if (failure.get() != null) {
                throw failure.get();
            }
            throw e;
        }
    }

    /** The repository compresses, and only a complete archive gets the trailer that its worker checks. */
    private static void feed(JobRequest sink, ArchiveWriter content, Consumer<IOException> failure) {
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

    /** Reads an archive on this master. The step must be unique for each call. */
    public <T> T read(JobContext job, String step, String backup, ArchiveReader<T> reader)
            throws IOException, InterruptedException {
        ArchiveTransfer.End source = source(job.resources(), backup);
        try (JobRequest request = broker.start(
                        job, step, source.node(), NodeRequest.newBuilder().setArchive(source.request()));
                InputStream in = new GZIPInputStream(new RequestOutput(request), CHUNK_BYTES)) {
            return reader.readFrom(in);
        }
    }

    /** Returns the source with which a worker reads a backup. */
    public ArchiveTransfer.End source(Resources resources, String backup) {
        return repository.source(repository.worker(resources), backup, seals);
    }

    /** Deletes the backups of one owner that the repository's rules do not keep. */
    public void retain(JobContext job, String step, String owner) throws InterruptedException {
        ask(job, step, RepositoryJob.retention(repository.spec().schedule(), List.of(owner)));
    }

    /** Deletes a backup. */
    public void delete(JobContext job, String step, String backup) throws InterruptedException {
        ask(job, step, RepositoryRequest.newBuilder().setDelete(backup));
    }

    private void ask(JobContext job, String step, RepositoryRequest.Builder request) throws InterruptedException {
        broker.start(job, step, repository.worker(job.resources()), repository.request(request, seals))
                .awaitEnd();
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

    /** The output of a worker's request. */
    private static final class RequestOutput extends InputStream {
        private final JobRequest request;
        private ByteBuffer chunk = ByteBuffer.allocate(0);
        private boolean ended;

        RequestOutput(JobRequest request) {
            this.request = request;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            try {
                while (!chunk.hasRemaining() && !ended) {
                    NodeReply reply = request.next();
                    ended = reply.hasExitCode();
                    chunk = MessageBytes.of(reply.getOutput());
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException();
            }
            int count = Math.min(length, chunk.remaining());
            chunk.get(bytes, offset, count);
            return count == 0 && length > 0 ? -1 : count;
        }
    }
}
