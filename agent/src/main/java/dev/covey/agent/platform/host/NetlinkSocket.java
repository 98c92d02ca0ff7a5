package dev.covey.agent.platform.host;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/** Exchanges messages with the kernel over netlink (RFC 3549). Not thread-safe. */
final class NetlinkSocket implements AutoCloseable {

    private final KernelSocket socket;

    /** Opens a socket of a netlink family. */
    NetlinkSocket(int family) throws IOException {
        socket = new KernelSocket(KernelSocket.AF_NETLINK, family);
    }

    /** Allocates a buffer in native byte order, as netlink requires. */
    static ByteBuffer message(int size) {
        return ByteBuffer.allocate(size).order(ByteOrder.nativeOrder());
    }

    void send(ByteBuffer message) throws IOException {
        socket.send(message);
    }

    /** Returns the next datagram, which holds one or more messages. */
    ByteBuffer receive() throws IOException {
        return socket.receive();
    }

    @Override
    public void close() {
        socket.close();
    }
}
