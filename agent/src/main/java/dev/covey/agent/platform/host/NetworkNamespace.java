package dev.covey.agent.platform.host;

import java.io.IOException;
import java.lang.foreign.Arena;

/** Creates and enters network namespaces (unshare(2), setns(2)). */
public final class NetworkNamespace {
    private static final long CLONE_NEWNET = 0x4000_0000;

    private NetworkNamespace() {}

    /**
     * Moves the calling platform thread to an empty network. Its open sockets stay where they are; new sockets, threads
     * and processes follow it. Needs root.
     */
    public static void enterNew() throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            long _ = new LibraryCalls(arena).call("unshare", CLONE_NEWNET);
        }
    }

    /** Like {@link #enterNew}, for the network of another process. */
    public static void enter(long pid) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            LibraryCalls library = new LibraryCalls(arena);
            long file = library.call(
                    "open", arena.allocateFrom("/proc/" + pid + "/ns/net").address(), 0, 0);
            try {
                long _ = library.call("setns", file, CLONE_NEWNET);
            } finally {
                long _ = library.call("close", file);
            }
        }
    }
}
