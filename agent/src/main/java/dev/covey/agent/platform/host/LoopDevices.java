package dev.covey.agent.platform.host;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Asks the kernel for the files of loop devices (loop(4)). Thread-safe. */
public final class LoopDevices {
    private static final Path BLOCK_DEVICES = Path.of("/sys/block");
    private static final int CLOSE_ON_EXEC = 0x80000;
    private static final long GET_STATUS = 0x4C05;
    private static final int STATUS_BYTES = 232;

    /** The errors for a device that has been detached or removed meanwhile: ENOENT, ENXIO and ENODEV. */
    private static final Set<Integer> GONE = Set.of(2, 6, 19);

    private LoopDevices() {}

    /** Returns a device that has a file attached, such as {@code /dev/loop3}; empty if the file is missing too. */
    public static Optional<String> of(Path file) throws IOException {
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        Map<String, Object> attributes = Files.readAttributes(file, "unix:dev,ino");
        List<Object> wanted = Arrays.asList(attributes.get("dev"), attributes.get("ino"));
        try (DirectoryStream<Path> devices = Files.newDirectoryStream(BLOCK_DEVICES, "loop*")) {
            for (Path each : devices) {
                String device = "/dev/" + each.getFileName();
                if (Files.exists(each.resolve("loop")) && wanted.equals(fileOf(device))) {
                    return Optional.of(device);
                }
            }
        }
        return Optional.empty();
    }

    /** Returns the numbers of the file's device and inode; nothing for a loop device without a file. */
    private static List<Long> fileOf(String device) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            LibraryCalls library = new LibraryCalls(arena);
            long descriptor = library.call("open", arena.allocateFrom(device).address(), CLOSE_ON_EXEC, 0);
            try {
                MemorySegment status = arena.allocate(STATUS_BYTES, Long.BYTES);
                library.call("ioctl", descriptor, GET_STATUS, status.address());
                return List.of(
                        status.getAtIndex(ValueLayout.JAVA_LONG, 0), status.getAtIndex(ValueLayout.JAVA_LONG, 1));
            } finally {
                library.call("close", descriptor);
            }
        } catch (LibraryCalls.CallException e) {
            if (!GONE.contains(e.errno())) {
                throw new IOException("Cannot examine %s: %s".formatted(device, e.getMessage()), e);
            }
            return List.of();
        }
    }
}
