package dev.covey.agent.platform.host;

import dev.covey.runtime.process.ExternalProgram;
import dev.covey.runtime.process.JavaCommand;
import dev.covey.runtime.process.RunningProgram;
import dev.covey.runtime.process.TimeLimit;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * The program that replaces a mount with one that shows its files' owners as {@link ContainerIds}; see
 * mount_setattr(2). mount(8) can do that only since util-linux 2.39, and runc since 1.2. The program runs as a separate
 * process, so that it can use a different mount namespace from the agent. Needs Linux 5.12.
 */
public final class IdMappedMount {
    // These numbers are the same on all architectures.
    private static final int OPEN_TREE = 428;
    private static final int MOVE_MOUNT = 429;
    private static final int MOUNT_SETATTR = 442;
    private static final int AT_FDCWD = -100;
    private static final int AT_EMPTY_PATH = 0x1000;
    private static final int OPEN_TREE_CLONE = 1;
    private static final int MOVE_MOUNT_F_EMPTY_PATH = 4;
    private static final int MOUNT_ATTR_IDMAP = 0x100000;

    private IdMappedMount() {}

    /** Returns the command that runs this program for a mount point. */
    public static List<String> command(String directory) {
        return JavaCommand.of(IdMappedMount.class, directory);
    }

    /** Takes the mount point. */
    public static void main(String[] arguments) throws IOException {
        // The kernel takes the mapping from a user namespace. This one ends with its process's input.
        ExternalProgram unshare = ExternalProgram.of("unshare", "--user", "sh", "-c", "echo; read line")
                .errorsTo(Redirect.DISCARD);
        try (RunningProgram holder = unshare.start(TimeLimit.of(Duration.ofMinutes(1)));
                Arena arena = Arena.ofConfined()) {
            if (holder.output().read() < 0) {
                throw new IOException("unshare cannot create a user namespace.");
            }
            Path process = Path.of("/proc", String.valueOf(holder.pid()));
            Files.writeString(process.resolve("uid_map"), ContainerIds.MAP);
            Files.writeString(process.resolve("gid_map"), ContainerIds.MAP);
            replace(arguments[0], process.resolve("ns/user"), arena);
        }
    }

    private static void replace(String directory, Path namespace, Arena arena) throws IOException {
        LibraryCalls library = new LibraryCalls(arena);
        long path = arena.allocateFrom(directory).address();
        long empty = arena.allocateFrom("").address();
        long users =
                library.call("open", arena.allocateFrom(namespace.toString()).address(), 0, 0);
        long tree = library.call("syscall", OPEN_TREE, AT_FDCWD, path, OPEN_TREE_CLONE, 0, 0);
        // struct mount_attr: what to set, what to clear, the propagation and the namespace
        MemorySegment change = arena.allocateFrom(ValueLayout.JAVA_LONG, MOUNT_ATTR_IDMAP, 0, 0, users);
        library.call("syscall", MOUNT_SETATTR, tree, empty, AT_EMPTY_PATH, change.address(), change.byteSize());
        library.call("umount", path);
        library.call("syscall", MOVE_MOUNT, tree, empty, AT_FDCWD, path, MOVE_MOUNT_F_EMPTY_PATH);
    }
}
