package dev.covey.agent.guests.volumes;

import dev.covey.agent.guests.changes.BlockSet;
import dev.covey.agent.guests.changes.UnknownChangesException;
import dev.covey.agent.guests.transfer.TransferChannel;
import dev.covey.model.PluralForms;
import dev.covey.model.ProblemException;
import dev.covey.model.StoredAt;
import dev.covey.model.disk.DurableFiles;
import dev.covey.pki.secretfile.SecretFile;
import dev.covey.runtime.time.Clock;
import dev.covey.wire.v1.ReplicaContent;
import dev.covey.wire.v1.TransferRequest;
import dev.covey.wire.v1.VolumeItem;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Proves that a replica equals its volume, by comparing the hashes of all blocks, one slice at a time. A block that
 * differs is sent again with the next replication. It counts as damaged unless the guest has written to it since the
 * last one. No replication of the volume may run during a call.
 */
record ReplicaScrubber(VolumeStore store, VolumeReplicator.Connector connector, Clock clock) {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaScrubber.class);
    private static final Duration BETWEEN_PASSES = Duration.ofDays(1);
    private static final Duration SLICE_TIME = Duration.ofSeconds(1);
    private static final int WINDOW_BLOCKS = 128;

    /**
     * The progress for one volume, which outlasts the agent.
     *
     * @param target id of the replica's worker
     * @param nextBlock where the present pass continues; 0 between two passes
     * @param damaged the number of damaged blocks in the present pass, or else in the last one
     * @param finishedMillis when the last pass ended, by this worker's clock; 0 if none has
     */
    @StoredAt("file/replica-scrub")
    record ScrubProgress(String target, int nextBlock, int damaged, long finishedMillis) {
        /** Returns a sentence about the damage; empty if there is none. */
        String warning() {
            return damaged == 0
                    ? ""
                    : "Its replica differed in %s, which Covey sends again. Check the disks of both workers."
                            .formatted(PluralForms.count(damaged, "block"));
        }
    }

    ScrubProgress progress(VolumeItem volume) {
        ScrubProgress none =
                new ScrubProgress(volume.getReplication().getTarget().getNode(), 0, 0, 0);
        try {
            return SecretFile.readJson(store.records(volume.getCopy()).scrub(), 1024, ScrubProgress.class)
                    .filter(found -> found.target().equals(none.target()))
                    .orElse(none);
        } catch (ProblemException e) {
            return none;
        }
    }

    boolean isDue(VolumeItem volume) {
        ScrubProgress progress = progress(volume);
        return progress.nextBlock() > 0
                || Math.abs(clock.millis() - progress.finishedMillis()) > BETWEEN_PASSES.toMillis();
    }

    /** Makes the next slice begin a new pass. */
    void restart(VolumeItem volume) throws IOException {
        DurableFiles.delete(store.records(volume.getCopy()).scrub());
    }

    /**
     * Compares blocks for up to a second, and returns whether the pass is complete.
     *
     * @param maxBytes about how much data each worker may read
     * @throws UnknownChangesException if the next replication compares everything anyway
     */
    boolean compareSlice(VolumeItem volume, long maxBytes) throws IOException {
        ScrubProgress before = progress(volume);
        int blocks = Math.toIntExact(volume.getSize() / DiskFiles.BLOCK_BYTES);
        int next = before.nextBlock();
        int damaged = next == 0 ? 0 : before.damaged();
        if (!store.changes(volume).isNeeded()) {
            throw new UnknownChangesException();
        }
        try (TransferChannel channel = connector.open(
                        volume.getReplication().getTarget(),
                        TransferRequest.newBuilder()
                                .setPurpose(TransferRequest.Purpose.REPLICA_CHECK)
                                .setSubject(volume.getId()));
                DiskReader disk = new DiskReader(store.path(volume))) {
            channel.readTimeout(Duration.ofMinutes(1));
            String version = channel.lastReply().getReplicasList().stream()
                    .map(ReplicaContent::getVersion)
                    .findFirst()
                    .orElse("");
            List<Integer> differing = new ArrayList<>();
            long start = clock.nanos();
            for (long bytes = 0;
                    next < blocks && bytes < maxBytes && clock.since(start).compareTo(SLICE_TIME) < 0; ) {
                int end = Math.min(blocks, next + WINDOW_BLOCKS);
                bytes += disk.nextData(offset(next)) < offset(end) ? offset(end - next) : 0;
                differing.addAll(
                        MirrorCheck.differing(disk, IntStream.range(next, end).toArray(), channel));
                next = end;
            }
            damaged += repair(volume, version, differing);
        }
        boolean complete = next >= blocks;
        SecretFile.writeJson(
                store.records(volume.getCopy()).scrub(),
                new ScrubProgress(
                        before.target(),
                        complete ? 0 : next,
                        damaged,
                        complete ? clock.millis() : before.finishedMillis()));
        return complete;
    }

    /** Has the blocks sent again, and returns how many of them no write explains. */
    private int repair(VolumeItem volume, String version, List<Integer> differing) throws IOException {
        List<Integer> damaged = new ArrayList<>(differing);
        WritePause.Round excuse = () -> {
            BlockSet written = store.changes(volume).since(version).orElseThrow(UnknownChangesException::new);
            damaged.removeIf(block -> written.intersects(offset(block), DiskFiles.BLOCK_BYTES));
            return 0;
        };
        excuse.copy();
        if (!damaged.isEmpty()) {
            store.pauseOf(List.of(volume)).around(excuse); // a write is logged only once it has completed
        }
        if (!damaged.isEmpty()) {
            LOG.error("the replica of volume {} differs at byte {}", volume.getName(), offset(damaged.getFirst()));
        }
        for (int block : differing) {
            store.changes(volume).resend(offset(block), DiskFiles.BLOCK_BYTES);
        }
        return damaged.size();
    }

    private static long offset(int block) {
        return (long) block * DiskFiles.BLOCK_BYTES;
    }
}
