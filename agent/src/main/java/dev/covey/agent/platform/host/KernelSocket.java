package dev.covey.agent.platform.host;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.AccessDeniedException;
import java.util.Optional;

/** A native netlink or packet socket, which the JDK does not provide. Not thread-safe. */
final class KernelSocket implements AutoCloseable {

    /** The address family for messages to the kernel. */
    static final int AF_NETLINK = 16;

    /** The address family for raw link-layer frames. */
    static final int AF_PACKET = 17;

    private static final int SOCK_RAW_CLOEXEC = 3 | 0x80000;
    private static final int MSG_DONTWAIT = 0x40;
    private static final int EPERM = 1;
    private static final int EAGAIN = 11;
    private static final int SOL_SOCKET = 1;
    private static final int SO_RCVTIMEO = 20;
    private static final long ANSWER_SECONDS = 2;
    private static final int BUFFER = 1 << 16;

    private static final Linker LINKER = Linker.nativeLinker();
    private static final MemoryLayout STATE = Linker.Option.captureStateLayout();
    private static final VarHandle ERRNO = STATE.varHandle(MemoryLayout.PathElement.groupElement("errno"));
    private static final MethodHandle SOCKET = function(
            "socket",
            FunctionDescriptor.of(
                    ValueLayout.JAVA_INT, ValueLayout.JAVA_INT, ValueLayout.JAVA_INT, ValueLayout.JAVA_INT));
    private static final MethodHandle SETSOCKOPT = function(
            "setsockopt",
            FunctionDescriptor.of(
                    ValueLayout.JAVA_INT,
                    ValueLayout.JAVA_INT,
                    ValueLayout.JAVA_INT,
                    ValueLayout.JAVA_INT,
                    ValueLayout.ADDRESS,
                    ValueLayout.JAVA_INT));
    private static final MethodHandle BIND = function(
            "bind",
            FunctionDescriptor.of(
                    ValueLayout.JAVA_INT, ValueLayout.JAVA_INT, ValueLayout.ADDRESS, ValueLayout.JAVA_INT));
    private static final MethodHandle SEND = transfer("send");
    private static final MethodHandle RECV = transfer("recv");
    private static final MethodHandle CLOSE =
            function("close", FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.JAVA_INT));

    private final Arena arena = Arena.ofConfined();
    private final MemorySegment state = arena.allocate(STATE);
    private final MemorySegment buffer = arena.allocate(BUFFER, 8);
    private final int socket;

    KernelSocket(int family, int protocol) throws IOException {
        socket = call(() -> (int) SOCKET.invokeExact(state, family, SOCK_RAW_CLOEXEC, protocol));
        MemorySegment time = arena.allocate(16, 8);
        time.set(ValueLayout.JAVA_LONG, 0, ANSWER_SECONDS);
        call(() -> (int) SETSOCKOPT.invokeExact(state, socket, SOL_SOCKET, SO_RCVTIMEO, time, 16));
    }

    /** Binds the socket to a {@code sockaddr} of its family. */
    void bind(ByteBuffer address) throws IOException {
        MemorySegment form = arena.allocate(address.remaining(), 8);
        form.copyFrom(MemorySegment.ofBuffer(address));
        call(() -> (int) BIND.invokeExact(state, socket, form, (int) form.byteSize()));
    }

    void send(ByteBuffer message) throws IOException {
        int size = message.remaining();
        buffer.copyFrom(MemorySegment.ofBuffer(message));
        call(() -> (long) SEND.invokeExact(state, socket, buffer, (long) size, 0));
    }

    /** Returns the next datagram, waiting up to two seconds. */
    ByteBuffer receive() throws IOException {
        return datagram(call(() -> (long) RECV.invokeExact(state, socket, buffer, (long) BUFFER, 0)));
    }

    /** Returns the next datagram, if any, without waiting. */
    Optional<ByteBuffer> poll() throws IOException {
        long size = result(() -> (long) RECV.invokeExact(state, socket, buffer, (long) BUFFER, MSG_DONTWAIT));
        return size < 0 && errno() == EAGAIN ? Optional.empty() : Optional.of(datagram(checked(size)));
    }

    private ByteBuffer datagram(long size) {
        byte[] bytes = buffer.asSlice(0, size).toArray(ValueLayout.JAVA_BYTE);
        return ByteBuffer.wrap(bytes).order(ByteOrder.nativeOrder());
    }

    @Override
    public void close() {
        try {
            call(() -> (int) CLOSE.invokeExact(state, socket));
        } catch (IOException e) {
            // Linux closes the descriptor even if it reports an error.
        } finally {
            arena.close();
        }
    }

    @FunctionalInterface
    private interface NativeInt {
        int run() throws Throwable;
    }

    @FunctionalInterface
    private interface NativeLong {
        long run() throws Throwable;
    }

    private int call(NativeInt function) throws IOException {
        return (int) call((NativeLong) function::run);
    }

    private long call(NativeLong function) throws IOException {
        return checked(result(function));
    }

    private static long result(NativeLong function) {
        try {
            return function.run();
        } catch (Error | RuntimeException e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
    }

    private int errno() {
        return (int) ERRNO.get(state, 0L);
    }

    private long checked(long result) throws IOException {
        if (result >= 0) {
            return result;
        }
        throw errno() == EPERM
                ? new AccessDeniedException("kernel socket")
                : new IOException("kernel socket: error " + errno());
    }

    private static MethodHandle transfer(String name) {
        return function(
                name,
                FunctionDescriptor.of(
                        ValueLayout.JAVA_LONG,
                        ValueLayout.JAVA_INT,
                        ValueLayout.ADDRESS,
                        ValueLayout.JAVA_LONG,
                        ValueLayout.JAVA_INT));
    }

    // Java has no other API for these sockets. None of the functions retains a pointer.
    @SuppressWarnings("restricted")
    private static MethodHandle function(String name, FunctionDescriptor shape) {
        return LINKER.downcallHandle(
                LINKER.defaultLookup().findOrThrow(name), shape, Linker.Option.captureCallState("errno"));
    }
}
