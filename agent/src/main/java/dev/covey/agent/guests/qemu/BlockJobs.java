package dev.covey.agent.guests.qemu;

import dev.covey.runtime.task.TaskRunner;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Runs QEMU's background copies of disks, for snapshots and migrations. */
record BlockJobs(QemuMachine machine, QmpSession monitor) {

    private static final String TARGET = "to-";
    private static final Duration CANCEL_TIMEOUT = Duration.ofSeconds(30);

    /** Returns the name of the job that copies a disk, which is also that of its target node. */
    static String targetOf(VirtualHardware.Disk disk) {
        return TARGET + disk.id();
    }

    /**
     * How far all jobs are.
     *
     * @param ready whether every mirror has caught up
     * @param concluded whether every job has ended
     */
    record JobProgress(long doneBytes, long totalBytes, boolean ready, boolean concluded) {}

    /**
     * Starts copying a disk to the node that {@link #targetOf} names. The mirror keeps up with any guest, because each
     * write waits for the target.
     *
     * @param bytesPerSecond 0 for no limit
     */
    void startMirror(VirtualHardware.Disk disk, long bytesPerSecond) throws IOException {
        monitor.run(
                "blockdev-mirror",
                "job-id",
                targetOf(disk),
                "device",
                disk.id(),
                "target",
                targetOf(disk),
                "sync",
                "full",
                "copy-mode",
                "write-blocking",
                "speed",
                bytesPerSecond,
                "auto-dismiss",
                false);
    }

    /** Ends the mirrors of a paused guest, which must be ready, and leaves complete copies. */
    void completeMirrors(List<VirtualHardware.Disk> disks) throws IOException {
        for (VirtualHardware.Disk disk : disks) {
            // Completing would switch the guest to the copy. Cancelling a ready mirror only
            // finishes it.
            monitor.run("block-job-cancel", "device", targetOf(disk));
        }
        long start = machine.host().clock().nanos();
        while (!progress().concluded()) {
            if (machine.host().clock().since(start).compareTo(CANCEL_TIMEOUT) > 0) {
                throw new IOException("QEMU does not finish copying a disk.");
            }
            TaskRunner.pause(Duration.ofMillis(1));
        }
    }

    /** Returns the progress of all jobs; throws if one has failed. */
    JobProgress progress() throws IOException {
        List<JsonNode> jobs = jobs();
        for (JsonNode job : jobs) {
            if (job.has("error")) {
                throw new IOException(
                        "Copying a disk failed: " + job.path("error").asString(""));
            }
        }
        return new JobProgress(
                jobs.stream()
                        .mapToLong(job -> job.path("current-progress").asLong(0))
                        .sum(),
                jobs.stream()
                        .mapToLong(job -> job.path("total-progress").asLong(0))
                        .sum(),
                allAre(jobs, "ready"),
                allAre(jobs, "concluded"));
    }

    private static boolean allAre(List<JsonNode> jobs, String status) {
        return jobs.stream().allMatch(job -> job.path("status").asString("").equals(status));
    }

    private List<JsonNode> jobs() throws IOException {
        return list(monitor.run("query-jobs"), "block jobs").toList();
    }

    List<String> nodes() throws IOException {
        return list(monitor.run("query-named-block-nodes", "flat", true), "disks")
                .map(node -> node.path("node-name").asString(""))
                .toList();
    }

    private static Stream<JsonNode> list(JsonNode answer, String what) throws IOException {
        if (!answer.isArray()) {
            throw new IOException("QEMU does not list its %s.".formatted(what));
        }
        return answer.valueStream();
    }

    /** Cancels what still runs, and removes all jobs and their targets. */
    void clear() throws IOException {
        for (JsonNode job : jobs()) {
            monitor.tryRun("job-cancel", "id", job.path("id"));
        }
        long start = machine.host().clock().nanos();
        while (!allAre(jobs(), "concluded")) {
            if (machine.host().clock().since(start).compareTo(CANCEL_TIMEOUT) > 0) {
                throw new IOException("QEMU does not stop copying a disk.");
            }
            TaskRunner.pause(Duration.ofMillis(10));
        }
        for (JsonNode job : jobs()) {
            monitor.run("job-dismiss", "id", job.path("id"));
        }
        for (String node : nodes()) {
            if (node.startsWith(TARGET)) {
                monitor.run("blockdev-del", "node-name", node);
            }
        }
        if (!jobs().isEmpty() || nodes().stream().anyMatch(node -> node.startsWith(TARGET))) {
            throw new IOException("QEMU has not removed the copy job of a disk.");
        }
    }
}
