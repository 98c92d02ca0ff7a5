package dev.covey.agent.cluster.files;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Sha256Digests;
import dev.covey.model.StoredAt;
import dev.covey.model.disk.DurableFiles;
import dev.covey.model.files.ConfigCommand;
import dev.covey.model.files.ConfigEntry;
import dev.covey.model.files.ConfigProtocol;
import dev.covey.model.json.Json;
import dev.covey.model.json.StoredJson;
import dev.covey.pki.secretfile.SecretFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's copy of the configuration files: an index, and one file for each content. The index is replaced only after
 * its contents are on disk, so after a crash the copy is always in a state that the cluster once had. Thread-safe;
 * readers never wait for a master.
 */
public final class ConfigReplica {
    private static final Logger LOG = LoggerFactory.getLogger(ConfigReplica.class);
    private static final int MAX_INDEX_BYTES = 32 << 20;
    private static final long LOCK_SECONDS = 10;
    private static final ConfigProtocol.Position START = new ConfigProtocol.Position("", 0);

    /** One state of the copy. Nobody modifies its collections. */
    @StoredAt("file/config-index")
    record Snapshot(
            ConfigProtocol.Position position, NavigableMap<String, ConfigEntry> entries, List<ConfigCommand> hooks) {}

    private final Path index;
    private final Path contents;
    private final ConfigMaster master;
    private final ReentrantLock syncing = new ReentrantLock(true);
    private final ReentrantLock writing = new ReentrantLock(true);
    private volatile Snapshot snapshot = new Snapshot(START, new TreeMap<>(), List.of());
    private volatile long capacityBytes = ConfigEntry.MAX_TOTAL_BYTES;

    /** Loads the copy in a directory, which is created when the first file arrives. */
    public ConfigReplica(Path directory, ConfigMaster master) {
        this.index = directory.resolve("index.json");
        this.contents = directory.resolve("contents");
        this.master = master;
        try {
            SecretFile.read(index, MAX_INDEX_BYTES).ifPresent(json -> snapshot = StoredJson.read(json, Snapshot.class));
        } catch (ProblemException e) {
            LOG.warn("The copy of the configuration files is damaged and will be fetched again: {}", e.getMessage());
        }
    }

    Snapshot snapshot() {
        return snapshot;
    }

    long capacityBytes() {
        return capacityBytes;
    }

    /** Returns a file's content. If it is missing or damaged here, fetches it from the master. */
    byte[] read(ConfigEntry file) {
        return SecretFile.read(contents.resolve(file.digest()), ConfigEntry.MAX_FILE_BYTES)
                .filter(content -> Sha256Digests.hex(content).equals(file.digest()))
                .orElseGet(() -> {
                    try (var _ = lock(syncing)) {
                        return download(file);
                    }
                });
    }

    /** Catches up with the active master, and throws unless the node may write the given path. */
    void sync(Optional<String> writePath) {
        sync(writePath, new byte[0]);
    }

    private void sync(Optional<String> writePath, byte[] knownContent) {
        try (var _ = lock(syncing)) {
            byte[] reply = master.post(ConfigProtocol.SYNC, new ConfigProtocol.Sync(snapshot.position(), writePath));
            Iterator<byte[]> lines = new String(reply, StandardCharsets.UTF_8)
                    .lines()
                    .map(Json::utf8)
                    .iterator();
            var update = next(lines, ConfigProtocol.Update.class);
            capacityBytes = update.capacityBytes();
            if (update.position().equals(snapshot.position()) && update.hooks().equals(snapshot.hooks())) {
                return;
            }
            NavigableMap<String, ConfigEntry> entries =
                    update.full() ? new TreeMap<>() : new TreeMap<>(snapshot.entries());
            SecretFile.ensurePrivateDirectory(contents);
            for (int i = 0; i < update.changeCount(); i++) {
                var change = next(lines, ConfigProtocol.Change.class);
                change.entry().filter(ConfigEntry::hasContent).ifPresent(file -> store(file, knownContent));
                change.entry()
                        .ifPresentOrElse(
                                entry -> entries.put(change.path(), entry), () -> entries.remove(change.path()));
            }
            Snapshot next = new Snapshot(update.position(), entries, update.hooks());
            SecretFile.writeJson(index, next);
            snapshot = next;
            deleteUnusedContents();
        }
    }

    /** Commits a change on a majority of the masters, and then updates this copy. */
    void write(ConfigProtocol.Write write) {
        try (var _ = lock(writing)) {
            master.post(ConfigProtocol.WRITE, write);
        }
        try {
            sync(Optional.empty(), write.change().decodeContent());
        } catch (ProblemException e) {
            LOG.warn(
                    "'{}' is saved, but this node's copy lags behind: {}",
                    write.change().path(),
                    e.getMessage());
        }
    }

    private static <T> T next(Iterator<byte[]> lines, Class<T> type) {
        if (!lines.hasNext()) {
            throw incomplete();
        }
        return Json.read(lines.next(), type);
    }

    private void store(ConfigEntry file, byte[] knownContent) {
        Path path = contents.resolve(file.digest());
        if (Files.exists(path)) {
            return;
        }
        if (knownContent.length == file.sizeBytes()
                && Sha256Digests.hex(knownContent).equals(file.digest())) {
            SecretFile.write(path, knownContent);
        } else {
            download(file);
        }
    }

    private byte[] download(ConfigEntry file) {
        byte[] content = master.post(ConfigProtocol.READ, new ConfigProtocol.Read(file.path(), file.version()));
        if (!Sha256Digests.hex(content).equals(file.digest())) {
            throw incomplete();
        }
        SecretFile.write(contents.resolve(file.digest()), content);
        return content;
    }

    private void deleteUnusedContents() {
        Set<String> used =
                snapshot.entries().values().stream().map(ConfigEntry::digest).collect(Collectors.toSet());
        try (Stream<Path> files = Files.list(contents)) {
            for (Path file : files.filter(each -> !used.contains(String.valueOf(each.getFileName())))
                    .toList()) {
                DurableFiles.delete(file);
            }
        } catch (IOException e) {
            LOG.warn("Cannot delete old configuration files in {}", contents, e);
        }
    }

    private static ProblemException incomplete() {
        return new ProblemException(new Problem.Failed("incomplete", "The master's response was incomplete."));
    }

    private interface Held extends AutoCloseable {
        @Override
        void close();
    }

    private static Held lock(ReentrantLock lock) {
        try {
            if (lock.tryLock(LOCK_SECONDS, TimeUnit.SECONDS)) {
                return lock::unlock;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        throw new ProblemException(new Problem.LimitReached("busy", "This node is still transferring other files."));
    }
}
