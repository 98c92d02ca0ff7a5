package dev.covey.agent.guests.changes;

import dev.covey.agent.platform.host.KernelFiles;
import dev.covey.model.disk.DurableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows the changes to one disk, across the starts and stops of its guests. While the disk is open, a
 * {@link WriteLog} has them. While it is closed, its modification time shows that there are none. Thread-safe; a caller
 * may synchronize on it to make several steps atomic.
 *
 * <p>A <i>version</i> is a random name for the disk's content at one replication. A disk that is closed and still has
 * that content keeps the name in a file. The changes since a version are otherwise only in memory, so they are unknown
 * after a crash.
 */
public final class ChangeTracker {
    private static final Logger LOG = LoggerFactory.getLogger(ChangeTracker.class);
    private static final int MAX_RECORD_BYTES = 1024;

    private final Path disk;
    private final Path record;
    private final String agentRun;

    /** The cursors that have missed no write. */
    private final Set<Cursor> cursors = new HashSet<>();

    /** The changes since each version that the replica may have, oldest first. */
    private final Map<String, Cursor> versions = new LinkedHashMap<>();

    private Coverage coverage = new Untracked();

    private sealed interface Coverage {}

    private record Untracked() implements Coverage {}

    private record Open(WriteLog log) implements Coverage {}

    private record Closed(String stamp) implements Coverage {}

    /** Work on the disk's file. */
    @FunctionalInterface
    public interface DiskWork {
        /** Does the work. */
        void run() throws IOException;
    }

    /**
     * Creates a tracker; touches nothing.
     *
     * @param record the file for the version
     * @param agentRun differs in each run of the agent
     */
    public ChangeTracker(Path disk, Path record, String agentRun) {
        this.disk = disk;
        this.record = record;
        this.agentRun = agentRun;
    }

    /** Collects the changes from one moment on. */
    public final class Cursor implements AutoCloseable {
        private BlockSet changed = new BlockSet();

        private Cursor() {}

        /** Returns the changes since the last call. Their data must be read afterwards. */
        public BlockSet take() throws IOException {
            synchronized (ChangeTracker.this) {
                BlockSet taken = current();
                changed = new BlockSet();
                return taken;
            }
        }

        /** Returns what {@link #take} would, and keeps it. */
        public BlockSet peek() throws IOException {
            synchronized (ChangeTracker.this) {
                BlockSet copy = new BlockSet();
                copy.addAll(current());
                return copy;
            }
        }

        private BlockSet current() throws IOException {
            collect();
            if (!cursors.contains(this)) {
                throw new UnknownChangesException();
            }
            return changed;
        }

        @Override
        public void close() {
            synchronized (ChangeTracker.this) {
                cursors.remove(this);
            }
        }
    }

    /** Nothing shows whether a block device was written while no agent ran. */
    private String stamp() throws IOException {
        BasicFileAttributes file = Files.readAttributes(disk, BasicFileAttributes.class);
        return file.isRegularFile() ? file.lastModifiedTime() + "/" + file.size() : agentRun;
    }

    private void collect() throws IOException {
        switch (coverage) {
            case Open(WriteLog log) -> collect(log);
            case Closed(String stamp) -> {
                if (!stamp.equals(stamp())) {
                    forget();
                }
            }
            case Untracked _ -> load();
        }
    }

    private void collect(WriteLog log) throws IOException {
        boolean ended = log.hasEnded();
        try {
            BlockSet written = log.take();
            cursors.forEach(cursor -> cursor.changed.addAll(written));
        } catch (IOException e) {
            LOG.info("lost track of the changes to {}: {}", disk, e.getMessage());
            forget();
            return;
        }
        if (ended) {
            enter(new Closed(stamp()));
        }
    }

    private void load() throws IOException {
        String[] words = KernelFiles.read(record, MAX_RECORD_BYTES).split(" ", -1);
        if (words.length == 2 && words[1].equals(stamp())) {
            enter(new Closed(words[1]));
            versions.put(words[0], cursor());
        }
    }

    private void enter(Coverage next) {
        if (coverage instanceof Open(WriteLog log)) {
            log.close();
        }
        coverage = next;
    }

    /** Returns whether anybody needs the changes, so that a guest that opens the disk should log its writes. */
    public synchronized boolean isNeeded() throws IOException {
        collect();
        return !cursors.isEmpty();
    }

    /** Continues with a log that has begun already. Call it or {@link #forget} before a guest can write. */
    public synchronized void opened(WriteLog log) throws IOException {
        try {
            collect();
            DurableFiles.delete(record);
        } catch (IOException e) {
            log.close();
            throw e;
        }
        enter(new Open(log));
    }

    /** Returns whether a log sees the writes of the guest that has the disk open. */
    public synchronized boolean isLogging() throws IOException {
        collect();
        return coverage instanceof Open;
    }

    /** Takes note that no guest has the disk open. */
    public synchronized void closed() throws IOException {
        collect();
        enter(new Closed(stamp()));
    }

    /** Makes all earlier changes unknown. Call it before a write that no log sees. */
    public synchronized void forget() throws IOException {
        enter(new Untracked());
        cursors.clear();
        versions.clear();
        DurableFiles.delete(record);
    }

    /** Forgets the versions of a disk that has no replica, and ends its log unless a cursor needs that. */
    public synchronized void dropVersions() throws IOException {
        keepOnly("");
        if (cursors.isEmpty()) {
            forget();
        }
    }

    /** Runs work that only adds zeros to the disk's end, which changes no version. */
    public synchronized void grow(DiskWork growth) throws IOException {
        collect();
        growth.run();
        if (coverage instanceof Closed) {
            enter(new Closed(stamp()));
        }
    }

    /** Returns a cursor for the changes from now on. It is valid after {@link #opened} or {@link #closed}. */
    public synchronized Cursor cursor() throws IOException {
        collect();
        Cursor cursor = new Cursor();
        if (!(coverage instanceof Untracked)) {
            cursors.add(cursor);
        }
        return cursor;
    }

    /** Returns the changes since the version that the replica has; empty if they are unknown. */
    public synchronized Optional<BlockSet> since(String version) throws IOException {
        collect();
        return Optional.ofNullable(versions.get(version))
                .filter(cursors::contains)
                .map(cursor -> {
                    BlockSet copy = new BlockSet();
                    copy.addAll(cursor.changed);
                    return copy;
                });
    }

    /** Returns whether it is certain that the disk still has the content of the only version that it follows. */
    public synchronized boolean isUnchanged() throws IOException {
        collect();
        return versions.size() == 1
                && versions.values().stream()
                        .allMatch(cursor -> cursors.contains(cursor) && cursor.changed.bytes() == 0);
    }

    /** Makes the next replication send a range, whether it has changed or not. */
    public synchronized void resend(long offset, long length) throws IOException {
        DurableFiles.delete(record);
        versions.values().forEach(cursor -> cursor.changed.add(offset, length));
    }

    /** Names the content that the owner of a cursor has copied. Older versions stay until {@link #keepOnly}. */
    public synchronized void name(String version, Cursor copied) {
        if (cursors.contains(copied)) {
            Cursor own = new Cursor();
            own.changed.addAll(copied.changed);
            cursors.add(own);
            versions.put(version, own);
        }
    }

    /** Takes note of the version that the replica has, and records it if this disk has that content too. */
    public synchronized void keepOnly(String version) throws IOException {
        collect();
        versions.forEach((name, cursor) -> {
            if (!name.equals(version)) {
                cursor.close();
            }
        });
        versions.keySet().retainAll(Set.of(version));
        if (coverage instanceof Closed(String stamp) && version().isPresent()) {
            DurableFiles.sync(disk);
            DurableFiles.write(record, (version + " " + stamp).getBytes(StandardCharsets.UTF_8));
        }
    }

    /** Takes note that an update has given a replica the content of a version. */
    public synchronized void received(String version) throws IOException {
        forget();
        closed();
        versions.put(version, cursor());
        keepOnly(version);
    }

    /** Returns the version whose content the disk has, if it is closed and has not changed since. */
    public synchronized Optional<String> version() throws IOException {
        collect();
        return versions.entrySet().stream()
                .filter(each -> coverage instanceof Closed
                        && cursors.contains(each.getValue())
                        && each.getValue().changed.bytes() == 0)
                .map(Map.Entry::getKey)
                .reduce((_, newer) -> newer);
    }
}
