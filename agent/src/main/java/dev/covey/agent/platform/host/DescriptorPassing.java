package dev.covey.agent.platform.host;

import java.io.IOException;
import java.io.InputStream;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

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
    private static final int EINTR = 4;
    private static final int ADDRESS_BYTES = 110;
    private static final long TIMEOUT_SECONDS = 20;
    private static final Map<String, MethodHandle> FUNCTIONS = new ConcurrentHashMap<>();

    private final Arena arena = Arena.ofConfined();
    private final MemorySegment state = arena.allocate(Linker.Option.captureStateLayout());
    private long socket = -1;

    /** Connects to a socket, and refuses it unless the given process is at its other end. */
    public void connect(Path path, long pid) throws IOException {
        socket = (int) call("socket", AF_UNIX, SOCK_STREAM | CLOSE_ON_EXEC, 0);
        MemorySegment timeout = arena.allocateFrom(ValueLayout.JAVA_LONG, TIMEOUT_SECONDS, 0);
        call("setsockopt", socket, SOL_SOCKET, SO_RCVTIMEO, timeout.address(), timeout.byteSize());
        call("setsockopt", socket, SOL_SOCKET, SO_SNDTIMEO, timeout.address(), timeout.byteSize());
        MemorySegment address = arena.allocate(ADDRESS_BYTES, 2);
        address.set(ValueLayout.JAVA_SHORT, 0, (short) AF_UNIX);
        address.setString(2, path.toString());
        call("connect", socket, address.address(), ADDRESS_BYTES);
        MemorySegment peer = arena.allocate(ValueLayout.JAVA_INT, 3);
        call(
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
            descriptor = (int) call("open", arena.allocateFrom(file.toString()).address(), flags | CLOSE_ON_EXEC, 0);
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
            call("sendmsg", socket, header.address(), MSG_NOSIGNAL);
        } finally {
            call("close", descriptor);
        }
    }

    /** Returns what the other process sends. */
    public InputStream input() {
        MemorySegment one = arena.allocate(1);
        return new InputStream() {
            @Override
            public int read() throws IOException {
                return call("recv", socket, one.address(), 1, 0) == 0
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
                call("close", socket);
            }
        }
    }

    /** All these functions take integers and pointers in registers, and return a small integer. */
    private long call(String name, long... arguments) throws IOException {
        List<Object> all = Stream.concat(
                        Stream.<Object>of(state), Arrays.stream(arguments).boxed())
                .toList();
        while (true) {
            int result;
            try {
                result = (int) FUNCTIONS
                        .computeIfAbsent(name, _ -> function(name, arguments.length))
                        .invokeWithArguments(all);
            } catch (Error | RuntimeException e) {
                throw e;
            } catch (Throwable e) {
                throw new IllegalStateException(e);
            }
            int errno = state.get(ValueLayout.JAVA_INT, 0);
            if (result >= 0) {
                return result;
            }
            if (errno != EINTR || name.equals("close")) {
                throw new IOException("%s failed with error %d.".formatted(name, errno));
            }
        }
    }

    // None of the functions retains a pointer.
    @SuppressWarnings("restricted")
    private static MethodHandle function(String name, int arguments) {
        Linker linker = Linker.nativeLinker();
        MemoryLayout[] layouts =
                Collections.nCopies(arguments, ValueLayout.JAVA_LONG).toArray(MemoryLayout[]::new);
        return linker.downcallHandle(
                linker.defaultLookup().findOrThrow(name),
                FunctionDescriptor.of(ValueLayout.JAVA_INT, layouts),
                Linker.Option.captureCallState("errno"));
    }
}
