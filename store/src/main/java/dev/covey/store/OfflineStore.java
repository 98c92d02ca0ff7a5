package dev.covey.store;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.disk.DurableFiles;
import dev.covey.pki.seal.SealKeys;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.keyspace.Bytes;
import dev.covey.runtime.keyspace.DiskRows;
import dev.covey.runtime.keyspace.KeyRange;
import dev.covey.runtime.keyspace.KeySpace;
import dev.covey.runtime.keyspace.KvTransaction;
import dev.covey.runtime.net.SocketDirectory;
import dev.covey.runtime.store.DatabaseVersion;
import dev.covey.runtime.store.KeySpaceView;
import dev.covey.runtime.store.StoreTransaction;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import dev.covey.store.etcd.CorruptValueException;
import dev.covey.store.etcd.EtcdClient;
import dev.covey.store.etcd.EtcdMirror;
import dev.covey.store.etcd.EtcdProcess;
import dev.covey.store.etcd.RowCipher;
import dev.covey.store.etcd.StoreDirectory;
import dev.covey.store.proto.MemberEntry;
import dev.covey.store.proto.Rpc;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads and creates a member's files while its node is stopped, for recovery and restore. It runs a private etcd
 * without peers. Methods block, and throw {@link ProblemException} if the files are damaged or the disk fails.
 *
 * @param program the executable that {@code go/etcd} builds
 * @param node the id of the member
 * @param keys the masters' keys, which encrypt the rows
 */
public record OfflineStore(Path program, String node, SealKeys keys) {

    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final Duration POLL = Duration.ofMillis(20);
    private static final Logger LOG = LoggerFactory.getLogger(OfflineStore.class);

    /**
     * What a member's disk holds.
     *
     * @param keys with every write in its log, acknowledged or not
     * @param committed the last revision that the member knew to be committed
     * @param voters their node ids; empty if the member's log could not be replayed
     * @param diskRows reads the directory again
     */
    public record Contents(KeySpace keys, long committed, Set<String> voters, DiskRows diskRows) {}

    /** What replaying a member's log has shown; {@code last} is the revision at its end. */
    private record ReplayResult(long last, long committed, Set<String> voters) {}

    /** Reads a member's directory. It works on a temporary copy beside it. */
    public Contents read(Path directory) {
        return read(directory, Long.MAX_VALUE);
    }

    /** Like {@link #read(Path)}, with the history after a revision unless that is compacted. */
    public Contents read(Path directory, long historyAfter) {
        return onCopy(
                directory,
                (etcd, log) -> new Contents(
                        etcd.load(Math.min(historyAfter, log.last()), log.last()),
                        log.committed(),
                        log.voters(),
                        etcd.client
                                        .diskRows(log.last(), DiskRows.KEYS)
                                        .findAny()
                                        .isPresent()
                                ? diskRows(directory)
                                : DiskRows.NONE));
    }

    private DiskRows diskRows(Path directory) {
        return consumer -> onCopy(directory, (etcd, log) -> {
            etcd.client.diskRows(log.last(), DiskRows.KEYS).forEach(row -> consumer.accept(row.key(), row.value()));
            return log;
        });
    }

    private <T> T onCopy(Path directory, BiFunction<PrivateEtcd, ReplayResult, T> reader) {
        StoreDirectory original = new StoreDirectory(directory);
        StoreDirectory copy = scratch(directory);
        EtcdProcess.stop(original);
        try (PrivateEtcd etcd = new PrivateEtcd(this, copy)) {
            Path source = completeCopy(original);
            copy.copyDataFrom(source);
            try {
                return reader.apply(etcd, etcd.replayLog());
            } catch (UncheckedIOException | CompletionException e) {
                // etcd stops at a damaged log, and at the member's own removal.
                LOG.warn("reading the database file without its log: {}", e.getMessage());
                etcd.process.stop();
                StoreDirectory.deleteTree(copy.data());
                etcd.process.run(node, List.of("--from=" + source), "restore");
                long last = etcd.replay("commit-index");
                return reader.apply(etcd, new ReplayResult(last, last, Set.of()));
            }
        } catch (UncheckedIOException | CompletionException | CorruptValueException e) {
            throw new ProblemException(new Problem.Failed(
                    "store_damaged",
                    "Cannot read the database in %s: %s. Use another master or a backup."
                            .formatted(directory, e.getMessage())));
        } finally {
            StoreDirectory.deleteTree(copy.root());
        }
    }

    /** Replaces a directory by a database of one member with these keys, at later revisions. */
    public void create(Path directory, KeySpace keys, DiskRows diskRows, IdGenerator ids) {
        StoreDirectory empty = scratch(directory);
        String token = "--token=" + ids.id();
        String version =
                "--act-as=" + DatabaseVersion.of(new KeySpaceView(keys)).orElse("");
        try (PrivateEtcd first = new PrivateEtcd(this, empty);
                PrivateEtcd etcd = new PrivateEtcd(this, cleared(directory))) {
            // Only a restore can set etcd's revision, and it needs a database file to start from.
            first.lead(token, version);
            first.process.stop();
            etcd.process.run(
                    node, List.of(token, "--from=" + empty.data(), "--bump-revision=" + keys.revision()), "restore");
            etcd.lead(token, version);
            keys.list(KeyRange.all()).forEach(row -> etcd.put(row.key(), row.value()));
            diskRows.forEach(etcd::put);
            etcd.flush();
            etcd.process.stop();
            DurableFiles.syncTree(directory);
        } catch (IOException | UncheckedIOException | CompletionException e) {
            throw new ProblemException(new Problem.Failed(
                    "store_unusable",
                    "Cannot write a database to %s: %s. Check the disk, then try again."
                            .formatted(directory, e.getMessage())));
        } finally {
            StoreDirectory.deleteTree(empty.root());
        }
    }

    /** Returns the more complete data directory: the previous one while a readmitted member catches up. */
    private static Path completeCopy(StoreDirectory directory) {
        boolean catchingUp =
                new MemberRecord(directory.root(), TIMEOUT).membership().catchUpTo() > 0;
        return (catchingUp || !directory.hasData()) && Files.exists(directory.previous())
                ? directory.previous()
                : directory.data();
    }

    private static StoreDirectory scratch(Path directory) {
        return cleared(directory.resolveSibling(directory.getFileName() + ".tmp"));
    }

    private static StoreDirectory cleared(Path path) {
        StoreDirectory directory = new StoreDirectory(path);
        EtcdProcess.stop(directory);
        StoreDirectory.deleteTree(path);
        return directory;
    }

    private static final class PrivateEtcd implements AutoCloseable {
        private final OfflineStore owner;
        private final EtcdProcess process;
        private final SocketDirectory sockets;
        private final EtcdClient client;
        private final TaskRunner keepAlive = new TaskRunner("offline-store");
        private final List<KvTransaction.Write> batch = new ArrayList<>();
        private long batchBytes;

        PrivateEtcd(OfflineStore owner, StoreDirectory directory) {
            this.owner = owner;
            process = new EtcdProcess(owner.program, directory);
            sockets = new SocketDirectory(directory.sockets());
            RowCipher cipher = new RowCipher(() -> Optional.of(owner.keys), IdGenerator.secure()::secret);
            client = new EtcdClient(sockets, cipher, () -> TIMEOUT);
            keepAlive.every(Duration.ofSeconds(5), this::status);
        }

        private Optional<Rpc.StatusResponse> status() {
            return client.status()
                    .handle((status, _) -> Optional.ofNullable(status))
                    .join();
        }

        ReplayResult replayLog() {
            long committed = replay("commit-index");
            Map<String, MemberEntry> members = new HashMap<>(client.members().join());
            members.values().removeIf(MemberEntry::getLearner);
            process.stop();
            return new ReplayResult(replay("commit-log"), committed, Set.copyOf(members.keySet()));
        }

        /** Applies the log up to the index that a command prints, and returns the revision. */
        long replay(String command) {
            long index = Long.parseLong(process.run(owner.node, List.of(), command));
            return start(List.of(), status -> status.getRaftAppliedIndex() >= index);
        }

        void lead(String token, String version) {
            long _ = start(List.of(token, version, "--election-timeout=200"), status -> status.getLeader() != 0);
        }

        private long start(List<String> flags, Predicate<Rpc.StatusResponse> ready) {
            Clock clock = Clock.system();
            long since = clock.nanos();
            process.start(owner.node, flags);
            while (clock.since(since).compareTo(TIMEOUT) < 0 && process.isAlive()) {

                Optional<Rpc.StatusResponse> status = status().filter(ready);
                if (status.isPresent()) {
                    return status.get().getHeader().getRevision();
                }
                TaskRunner.pause(POLL);
            }
            throw new UncheckedIOException(new IOException(process.lastError()));
        }

        KeySpace load(long from, long last) {
            EtcdMirror mirror = new EtcdMirror(client, _ -> {});
            try {
                mirror.load(from);
                CompletableFuture<KeySpace> all = mirror.reach(last);
                mirror.follow();
                return all.join();
            } catch (CompletionException compacted) {
                mirror.load(last);
                return mirror.keys();
            }
        }

        void put(Bytes key, Bytes value) {
            long size = (long) key.length() + value.length();
            if (batch.size() == StoreTransaction.MAX_CHANGES || batchBytes + size > StoreTransaction.MAX_BYTES) {
                flush();
            }
            batch.add(new KvTransaction.Write(key, value));
            batchBytes += size;
        }

        void flush() {
            client.txn(new KvTransaction(List.of(), batch)).join();
            batch.clear();
            batchBytes = 0;
        }

        @Override
        public void close() {
            keepAlive.close();
            process.stop();
            client.close();
            sockets.close();
        }
    }
}
