package dev.covey.master.guests.backups;

import dev.covey.master.guests.archives.ArchiveTransfer;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.operations.JobContext;
import dev.covey.master.platform.requests.JobRequest;
import dev.covey.master.platform.requests.NodeRequestBroker;
import dev.covey.model.FieldChecks;
import dev.covey.model.guests.GuestKinds;
import dev.covey.runtime.resource.Resources;
import dev.covey.wire.request.MessageBytes;
import dev.covey.wire.v1.NodeReply;
import dev.covey.wire.v1.NodeRequest;
import dev.covey.wire.v1.StoredBackup;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.zip.GZIPInputStream;

/**
 * Lets other features list and read their archives in a backup repository. Its methods block, and those with a
 * {@link JobContext} are for that job's thread.
 */
public final class RepositoryArchives {

    private static final int CHUNK_BYTES = 64 << 10;

    private final BackupRepository repository;
    private final NodeRequestBroker broker;
    private final StoreSealer seals;

    /** Reads the content of an archive. */
    @FunctionalInterface
    public interface ArchiveReader<T> {
        T readFrom(InputStream in) throws IOException, InterruptedException;
    }

    RepositoryArchives(BackupRepository repository, NodeRequestBroker broker, StoreSealer seals) {
        this.repository = repository;
        this.broker = broker;
        this.seals = seals;
    }

    /**
     * Returns the repository with a name or an id. The default is the only one that a user has added, or without any
     * the cluster's own. Throws if there is no such repository.
     */
    public static RepositoryArchives find(
            Resources resources, Optional<String> name, NodeRequestBroker broker, StoreSealer seals) {
        var added = resources.stream(GuestKinds.REPOSITORY)
                .filter(each -> !each.spec().isOfCluster())
                .toList();
        var all = added.isEmpty() ? ClusterRepositories.all(resources).limit(1).toList() : added;

        FieldChecks.require(
                name.isPresent() || all.size() == 1,
                "repository",
                all.isEmpty()
                        ? "is required, and there is none. Run 'covey backup schedule', or 'covey backup repository add'."
                        : "is required, because there are several.");
        return new RepositoryArchives(
                BackupRepository.of(name.map(wanted -> resources.find(GuestKinds.REPOSITORY, wanted))
                        .orElseGet(all::getFirst)),
                broker,
                seals);
    }

    public String name() {
        return repository.name();
    }

    /** Returns all backups, newest first. */
    public List<StoredBackup> list(Resources resources) {
        return repository.backups(resources, broker, seals);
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
