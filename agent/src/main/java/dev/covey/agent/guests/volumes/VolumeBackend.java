package dev.covey.agent.guests.volumes;

import dev.covey.agent.platform.health.DiskSpace;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * Stores the copies of volumes in one pool, each as a raw disk. Calls block and are idempotent. Calls for different
 * copies may be concurrent. Messages of exceptions are shown to users.
 */
public interface VolumeBackend {

    /** Writes the initial content into a new disk, which reads as zeros. */
    @FunctionalInterface
    interface Content {
        /** Fills the file or block device. */
        void writeTo(Path disk) throws IOException;
    }

    /**
     * Throws unless this worker can use the pool.
     *
     * @param create whether to prepare the pool for this worker first
     */
    void inspect(boolean create) throws IOException;

    /** Returns whether a copy exists, and makes its {@link #path} usable. Throws if the pool is unavailable. */
    boolean exists(String copy) throws IOException;

    /** Returns the size of the pool, and what is left. Volumes are sparse, so it can fill before they do. */
    DiskSpace space() throws IOException;

    /** Returns what an existing copy takes in the pool, without its snapshots. */
    long usedBytes(String copy) throws IOException;

    /** Returns the file or block device of a copy. */
    Path path(String copy);

    /** Creates a copy, which exists only once all its content is on disk. */
    void create(String copy, long bytes, Content content) throws IOException;

    /** Grows a copy that is smaller than this, also while it is open. */
    void grow(String copy, long bytes) throws IOException;

    /** Returns whether {@link #snapshot} works here, in a time that does not depend on the size. */
    boolean hasInstantSnapshots() throws IOException;

    /** Takes a snapshot. Without instant ones, the caller writes the {@link #snapshotPath} instead. */
    void snapshot(String copy, String id) throws IOException;

    /** Returns the file or block device of a snapshot, ready to be read if the snapshot exists. */
    Path snapshotPath(String copy, String id) throws IOException;

    /** Returns the ids of a copy's snapshots. */
    List<String> snapshots(String copy) throws IOException;

    /** Deletes a snapshot. */
    void deleteSnapshot(String copy, String id) throws IOException;

    /**
     * Deletes a copy with its snapshots, and what an interrupted creation left. May throw while one of them is open.
     */
    void delete(String copy) throws IOException;
}
