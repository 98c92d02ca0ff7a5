package dev.covey.master.guests.backups;

import dev.covey.master.guests.archives.ArchiveTransfer;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.operations.JobContext;
import dev.covey.master.platform.requests.JobRequest;
import dev.covey.master.platform.requests.NodeRequestBroker;
import dev.covey.model.FieldChecks;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.storage.RepositorySpec;
import dev.covey.runtime.resource.Resources;
import dev.covey.wire.request.MessageBytes;
import dev.covey.wire.v1.NodeReply;
import dev.covey.wire.v1.NodeRequest;
import dev.covey.wire.v1.StoredBackup;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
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
        var all = defaults(resources);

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

    /** The backups that a search has found, newest first, and their repository. */
    public record FoundBackups(RepositoryArchives repository, List<StoredBackup> backups) {
        /** Returns the newest, or throws with this message. */
        public StoredBackup newest(String otherwise) {
            return backups.stream()
                    .findFirst()
                    .orElseThrow(() -> CommandPreconditions.conflict("no_backup", otherwise));
        }
    }

    /**
     * Searches the named repository. Without a name, it searches the default one and then the others, newest first,
     * until one has such backups.
     */
    public static FoundBackups search(
            Resources resources,
            Optional<String> name,
            Predicate<StoredBackup> wanted,
            NodeRequestBroker broker,
            StoreSealer seals) {
        RepositoryArchives first = find(resources, name, broker, seals);
        List<RepositoryArchives> others = resources.stream(GuestKinds.REPOSITORY)
                .filter(each -> name.isEmpty() && !each.name().equals(first.name()))
                .sorted(Comparator.comparing(each -> each.meta().createdAt(), Comparator.reverseOrder()))
                .map(each -> new RepositoryArchives(BackupRepository.of(each), broker, seals))
                .toList();
        return Stream.concat(Stream.of(first), others.stream())
                .map(each -> new FoundBackups(
                        each,
                        each.repository.backups(resources, broker, seals).stream()
                                .filter(wanted)
                                .toList()))
                .filter(found -> !found.backups().isEmpty())
                .findFirst()
                .orElse(new FoundBackups(first, List.of()));
    }

    /** Returns the repositories among which a command without a name for one would have to choose. */
    static List<Resource<RepositorySpec, NoStatus>> defaults(Resources resources) {
        var added = resources.stream(GuestKinds.REPOSITORY)
                .filter(each -> !each.spec().isOfCluster())
                .toList();
        return added.isEmpty()
                ? ClusterRepositories.preferred(resources).stream().toList()
                : added;
    }

    public String name() {
        return repository.name();
    }

    /** Reads an archive on this master. The step must be unique for each call. */
    public <T> T read(JobContext job, String step, String backup, ArchiveReader<T> reader)
            throws IOException, InterruptedException {
        ArchiveTransfer.End source = source(job.resources(), "", backup);
        try (JobRequest request = broker.start(
                        job, step, source.node(), NodeRequest.newBuilder().setArchive(source.request()));
                InputStream in = new GZIPInputStream(new RequestOutput(request), CHUNK_BYTES)) {
            return reader.readFrom(in);
        }
    }

    /** Returns the source that reads a backup for the worker with this id, if any. */
    public ArchiveTransfer.End source(Resources resources, String node, String backup) {
        return repository.sourceNear(resources, node, backup, seals);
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
