package dev.covey.agent.platform.host;

import java.io.IOException;
import java.io.InputStream;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.file.Path;

/**
 * Passes an open file to another process over a Unix socket ({@code SCM_RIGHTS}, see unix(7)), which the JDK cannot do.
 * For 64-bit Linux. Calls block their platform thread for a bounded time.
 */
public final class DescriptorPassing implements AutoCloseable {

    /** Flags of open(2) on x86-64. */
    public static final int READ_ONLY = 0;

    /** Opens for reading and writing. */
    public static final int READ_WRITE = 2;

    /** Bypasses the page cache. */
    public static final int DIRECT = 0x4000;

    private static final int CLOSE_ON_EXEC = 0x80000;
    private static final int AF_UNIX = 1;
    private static final int SOCK_STREAM = 1;
    private static final int SOL_SOCKET = 1;
    private static final int SO_PEERCRED = 17;
    private static final int SO_RCVTIMEO = 20;
    private static final int SO_SNDTIMEO = 21;
    private static final int SCM_RIGHTS = 1;
    private static final int MSG_NOSIGNAL = 0x4000;
    private static final int ADDRESS_BYTES = 110;
    private static final long TIMEOUT_SECONDS = 20;

    private final Arena arena = Arena.ofConfined();
    private final LibraryCalls library = new LibraryCalls(arena);
    private long socket = -1;

    /** Connects to a socket, and refuses it unless the given process is at its other end. */
    public void connect(Path path, long pid) throws IOException {
        socket = (int) library.call("socket", AF_UNIX, SOCK_STREAM | CLOSE_ON_EXEC, 0);
        MemorySegment timeout = arena.allocateFrom(ValueLayout.JAVA_LONG, TIMEOUT_SECONDS, 0);
        library.call("setsockopt", socket, SOL_SOCKET, SO_RCVTIMEO, timeout.address(), timeout.byteSize());
        library.call("setsockopt", socket, SOL_SOCKET, SO_SNDTIMEO, timeout.address(), timeout.byteSize());
        MemorySegment address = arena.allocate(ADDRESS_BYTES, 2);
        address.set(ValueLayout.JAVA_SHORT, 0, (short) AF_UNIX);
        address.setString(2, path.toString());
        library.call("connect", socket, address.address(), ADDRESS_BYTES);
        MemorySegment peer = arena.allocate(ValueLayout.JAVA_INT, 3);
        library.call(
                "getsockopt",
                socket,
                SOL_SOCKET,
                SO_PEERCRED,
                peer.address(),
                arena.allocateFrom(ValueLayout.JAVA_INT, (int) peer.byteSize()).address());
        if (peer.get(ValueLayout.JAVA_INT, 0) != pid) {
            throw new IOException("Another process listens on " + path + ".");
        }
    }

    /** Opens a file and sends its descriptor along with a short message. */
    public void send(String message, Path file, int flags) throws IOException {
        int descriptor;
        try {
            descriptor = (int)
                    library.call("open", arena.allocateFrom(file.toString()).address(), flags | CLOSE_ON_EXEC, 0);
        } catch (IOException e) {
            throw new IOException("Cannot open %s: %s".formatted(file, e.getMessage()), e);
        }
        try {
            MemorySegment text = arena.allocateFrom(message);
            MemorySegment vector = arena.allocateFrom(ValueLayout.JAVA_LONG, text.address(), text.byteSize() - 1);
            // struct cmsghdr: the length, the level and the type, and then the descriptor
            MemorySegment control =
                    arena.allocateFrom(ValueLayout.JAVA_INT, 20, 0, SOL_SOCKET, SCM_RIGHTS, descriptor, 0);
            // struct msghdr: no name, one vector, the control message, no flags
            MemorySegment header = arena.allocateFrom(
                    ValueLayout.JAVA_LONG, 0, 0, vector.address(), 1, control.address(), control.byteSize(), 0);
            library.call("sendmsg", socket, header.address(), MSG_NOSIGNAL);
        } finally {
            library.call("close", descriptor);
        }
    }

    /** Returns what the other process sends. */
    public InputStream input() {
        MemorySegment one = arena.allocate(1);
        return new InputStream() {
            @Override
            public int read() throws IOException {
                return library.call("recv", socket, one.address(), 1, 0) == 0
                        ? -1
                        : Byte.toUnsignedInt(one.get(ValueLayout.JAVA_BYTE, 0));
            }

            @Override
            public int read(byte[] to, int offset, int length) throws IOException {
                int next = read();
                to[offset] = (byte) next;
                return next < 0 ? -1 : 1;
            }
        };
    }

    @Override
    public void close() throws IOException {
        try (arena) {
            if (socket >= 0) {
                library.call("close", socket);
            }
        }
    }
}
