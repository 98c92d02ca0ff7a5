package dev.covey.agent.platform.host;

import java.io.IOException;
import java.lang.foreign.Arena;

/** Sets the size of pipes, which the JDK cannot do. */
public final class PipeSize {
    private static final int NONBLOCKING_CLOSE_ON_EXEC = 0x800 | 0x80000;
    private static final int F_SETPIPE_SZ = 1031;

    /** The most that needs no privilege by default (pipe(7)). */
    private static final int LARGE_BYTES = 1 << 20;

    private PipeSize() {}

    /** Lets the pipe at a descriptor of a process hold 1 MiB instead of 64 KiB. */
    public static void enlarge(long pid, int descriptor) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            LibraryCalls library = new LibraryCalls(arena);
            long path = arena.allocateFrom("/proc/%d/fd/%d".formatted(pid, descriptor))
                    .address();
            long pipe = library.call("open", path, NONBLOCKING_CLOSE_ON_EXEC, 0);
            try {
                long _ = library.call("fcntl", pipe, F_SETPIPE_SZ, LARGE_BYTES);
            } finally {
                long _ = library.call("close", pipe);
            }
        }
    }
}
