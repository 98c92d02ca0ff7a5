package dev.covey.model.guests.storage;

import dev.covey.model.Copyable;
import dev.covey.model.FieldChecks;
import dev.covey.model.OmitsAbsentFields;
import dev.covey.model.ResourceSpec;
import dev.covey.model.SinceLevel;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A disk that outlives instances. A virtual machine sees it as a disk, a container as a mounted file system.
 *
 * @param bytes the size of its sparse disk, a multiple of {@link #ALIGNMENT}; it can only grow
 * @param pool id of its pool; empty for the default pool
 * @param instance id of the instance that it is attached to, or of one of the containers that share it; empty for none
 * @param holdsData whether anything can have been written to it
 * @param filling id of the operation that is writing its content, or {@link #UPLOAD}; it cannot be attached meanwhile
 * @param deleting whether a worker is deleting it from its shared pool
 * @param untrusted present if a virtual machine or a disk image has written it, until it is attached to a container
 * @param growth absent if its size is simply that of its disk
 * @param declaredBy present if Covey has created it for a {@code VOLUME} of a service's image
 * @param trashed present while it is in the trash
 */
@Copyable
@OmitsAbsentFields
public record VolumeSpec(
        long bytes,
        String pool,
        Origin origin,
        String instance,
        boolean holdsData,
        Optional<Replication> replication,
        List<VolumeSnapshot> snapshots,
        String filling,
        boolean deleting,
        Optional<Boolean> untrusted,
        @SinceLevel(3) Optional<VolumeGrowth> growth,
        @SinceLevel(3) Optional<DeclaredBy> declaredBy,
        Optional<Trashed> trashed)
        implements ResourceSpec, VolumeSpecBuilder.With {

    /** The unit of volume sizes: 4 MiB, the default extent of LVM. */
    public static final long ALIGNMENT = 4L << 20;

    /** The largest volume: 16 TiB less one unit, the largest file on ext4. */
    public static final long MAX_BYTES = (16L << 40) - ALIGNMENT;

    /** The smallest volume that can hold a container's file system, XFS. */
    public static final long MIN_FILE_SYSTEM_BYTES = 300L << 20;

    /** Stands for the operation that fills a volume while a client uploads to it. That has no time limit. */
    public static final String UPLOAD = "upload";

    /** How many snapshots a volume may have. The trash may have as many more. */
    public static final int MAX_SNAPSHOTS = 32;

    /**
     * Where a volume starts, and with what content.
     *
     * @param node id of its first worker; empty to follow the first instance that uses it
     * @param image id of the disk image that fills it; empty for zeros
     * @param copy an existing copy on that worker, left behind by a failover; empty for none
     */
    public record Origin(String node, String image, String copy) {}

    /**
     * Periodic copying of a volume to a second worker.
     *
     * @param node id of that worker
     * @param maxLossMinutes the most that a failover may lose, if that was set; see {@link #maxLoss}
     * @param everySeconds the interval if it is no multiple of a minute; {@code everyMinutes} is then rounded up
     */
    @OmitsAbsentFields
    public record Replication(
            String node, int everyMinutes, Optional<Integer> maxLossMinutes, Optional<Integer> everySeconds) {
        /** The shortest interval. */
        public static final int MIN_SECONDS = 5;

        /** The longest interval: one week. */
        public static final int MAX_MINUTES = 7 * 24 * 60;

        /** The highest limit on data loss: one year. */
        public static final int MAX_LOSS_MINUTES = 365 * 24 * 60;

        public Replication {
            FieldChecks.range("replicateEveryMinutes", everyMinutes, 1, MAX_MINUTES);
            maxLossMinutes.ifPresent(minutes -> FieldChecks.range("maxDataLossMinutes", minutes, 0, MAX_LOSS_MINUTES));
        }

        /** Creates a replication with the default limit on data loss. */
        public Replication(String node, int everyMinutes) {
            this(node, everyMinutes, Optional.empty(), Optional.empty());
        }

        /** Returns a replication with an interval in seconds. */
        public static Replication every(int seconds, String node, Optional<Integer> maxLossMinutes) {
            FieldChecks.range("replicateEverySeconds", seconds, MIN_SECONDS, 60 * MAX_MINUTES);
            return new Replication(
                    node,
                    Math.ceilDiv(seconds, 60),
                    maxLossMinutes,
                    Optional.of(seconds).filter(_ -> seconds % 60 != 0));
        }

        /** Returns the time between two replications. */
        public int intervalSeconds() {
            return everySeconds.orElse(60 * everyMinutes);
        }

        /** Returns the same replication to the worker with this id. */
        public Replication to(String other) {
            return new Replication(other, everyMinutes, maxLossMinutes, everySeconds);
        }

        /** Returns the longest span of writes that a failover may lose; by default twice {@link #everyMinutes}. */
        public Duration maxLoss() {
            return Duration.ofMinutes(maxLossMinutes.orElse(2 * everyMinutes));
        }
    }

    /**
     * The content of a volume at one time.
     *
     * @param bytes the volume's size at that time
     * @param failovers the volume's count at that time; snapshots do not survive a failover
     * @param trash id of the entry of the trash, if it has the data that a rollback has replaced
     */
    @OmitsAbsentFields
    public record VolumeSnapshot(
            String id, String name, Instant at, long bytes, int failovers, Optional<String> trash) {
        /** Creates a snapshot that a user has taken. */
        public VolumeSnapshot(String id, String name, Instant at, long bytes, int failovers) {
            this(id, name, at, bytes, failovers, Optional.empty());
        }

        /** Returns it as a snapshot of a volume that has failed over so many times. */
        public VolumeSnapshot after(int count) {
            return new VolumeSnapshot(id, name, at, bytes, count, trash);
        }
    }

    /**
     * The place of a volume in a service. A service that is put back into its project has another id, but the same
     * owner.
     *
     * @param owner identifies the service
     * @param path the {@code VOLUME} of its image
     */
    public record DeclaredBy(String owner, String path) {}

    /**
     * Marks a volume that is in the trash. It is deleted once its entry is gone.
     *
     * @param entry the id of that entry
     * @param name the name that it had, which is free now
     */
    public record Trashed(String entry, String name) {}

    public VolumeSpec {
        FieldChecks.range("bytes", bytes, 1, MAX_BYTES);
        bytes = Math.ceilDiv(bytes, ALIGNMENT) * ALIGNMENT;
        snapshots = List.copyOf(snapshots);
        FieldChecks.maxCount("snapshots", snapshots.size(), 2 * MAX_SNAPSHOTS);
    }

    /** Returns a new, detached volume. */
    public static VolumeSpec of(long bytes, String pool, Origin origin) {
        boolean filled = !origin.image().isEmpty() || !origin.copy().isEmpty();
        return new VolumeSpec(
                bytes,
                pool,
                origin,
                "",
                filled,
                Optional.empty(),
                List.of(),
                "",
                false,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    /** Returns a new volume for containers that grows by itself, and has room for this much data at once. */
    public static VolumeSpec growing(long dataBytes) {
        return of(VolumeGrowth.diskBytesFor(dataBytes), "", new Origin("", "", ""))
                .withGrowth(Optional.of(VolumeGrowth.UNLIMITED));
    }

    /** Returns whether it grows by itself. */
    public boolean grows() {
        return growth.equals(Optional.of(VolumeGrowth.UNLIMITED));
    }

    /** Returns the size that it is limited to; empty if it {@link #grows}. */
    public Optional<Long> fixedBytes() {
        return growth.map(VolumeGrowth::limitBytes).orElse(Optional.of(bytes));
    }

    /** Returns a copy whose disk is at least this large. A size that was that of the disk follows it. */
    public VolumeSpec withDiskOfAtLeast(long least) {
        long next = Math.max(bytes, least);
        return withBytes(next)
                .withGrowth(growth.map(old ->
                        old.limitBytes().equals(Optional.of(bytes)) ? new VolumeGrowth(Optional.of(next)) : old));
    }

    /** Returns the space that the scheduler counts for it while it holds this much. */
    public long reservedBytes(long usedBytes) {
        return fixedBytes().orElse(usedBytes + VolumeGrowth.RESERVED_HEADROOM_BYTES);
    }

    /** Returns a copy that is attached to an instance, or detached if the id is empty. */
    public VolumeSpec attachedTo(String other) {
        return with().instance(other).holdsData(holdsData || !other.isEmpty()).build();
    }

    /** Returns a copy that an operation is filling, or that is complete if the id is empty. */
    public VolumeSpec filledBy(String operation) {
        return with().holdsData(true).filling(operation).build();
    }

    /** Returns whether a client has begun an upload to it, and has not finished that. */
    public boolean isUploading() {
        return filling.equals(UPLOAD);
    }

    /** Returns a copy that is marked as one whose file system anybody can have made. */
    public VolumeSpec markedUntrusted() {
        return withUntrusted(Optional.of(true));
    }

    /** Returns a detached copy that is marked for deletion. */
    public VolumeSpec asDeleting() {
        return with().instance("").deleting(true).build();
    }

    @Override
    public boolean inTrash() {
        return trashed.isPresent();
    }
}
