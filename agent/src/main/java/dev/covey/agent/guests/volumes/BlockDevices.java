package dev.covey.agent.guests.volumes;

import dev.covey.model.Sha256Digests;
import dev.covey.runtime.task.TaskRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Shared code for the volume backends whose disks are block devices. */
final class BlockDevices {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
    private static final int MAX_POLLS = 300;

    private BlockDevices() {}

    /**
     * Returns the start of the names of one node's disks. Several nodes may share a machine, and LVM leaves too little
     * room for a whole id.
     */
    static String prefix(String node) {
        return "covey.%.12s.".formatted(Sha256Digests.hex(node));
    }

    /** Waits up to 30 seconds until udev has made the symlink to a device, and returns the symlink. */
    static Path await(Path device) throws IOException {
        if (!eventually(() -> Files.exists(device))) {
            throw new IOException("The device %s has not appeared. Check that udev is running.".formatted(device));
        }
        return device;
    }

    /** Waits until udev has removed a symlink, which would otherwise lead to the next new device. */
    static void awaitRemoval(Path device) throws IOException {
        if (!eventually(() -> !Files.isSymbolicLink(device))) {
            throw new IOException("The link %s has outlived its device. Check that udev is running.".formatted(device));
        }
    }

    private static boolean eventually(BooleanSupplier condition) {
        for (int polls = 0; polls < MAX_POLLS && !condition.getAsBoolean(); polls++) {
            TaskRunner.pause(POLL_INTERVAL);
        }
        return condition.getAsBoolean();
    }
}
