package dev.covey.agent.platform.host;

import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Lists and closes this machine's TCP connections with {@code sock_diag(7)}. Closing requires CAP_NET_ADMIN and a
 * kernel built with CONFIG_INET_DIAG_DESTROY. Thread-safe; each call opens its own socket.
 */
public final class SocketDiag {

    /** The result of closing a connection. */
    public enum Outcome {
        /** The connection was closed and its client was sent a reset. */
        ENDED,
        /** The connection no longer existed. */
        GONE,
        /** The kernel does not support the operation. */
        UNSUPPORTED,
        /** This process lacks permission. */
        FORBIDDEN
    }

    /**
     * What the kernel knows about the peer of a connection.
     *
     * @param silence the time since its last packet, which may be the answer to a keepalive probe
     * @param retransmitting whether data has timed out and is still not acknowledged
     */
    public record Liveness(TcpFlow flow, Duration silence, boolean retransmitting) {}

    private static final int NETLINK_SOCK_DIAG = 4;
    private static final short SOCK_DIAG_BY_FAMILY = 20;
    private static final short SOCK_DESTROY = 21;
    private static final short NLMSG_ERROR = 2;
    private static final short NLMSG_DONE = 3;
    private static final short REQUEST_ONE = 1;
    private static final short REQUEST_AND_ACK = 1 | 4;
    private static final short REQUEST_AND_DUMP = 1 | 0x300;
    private static final byte AF_INET = 2;
    private static final byte AF_INET6 = 10;
    private static final byte TCP = 6;
    private static final int ALL_STATES = -1;
    private static final int LIVE_STATES = (1 << 1) | (1 << 4) | (1 << 5) | (1 << 8);
    private static final int LISTENING = 1 << 10;

    private static final int HEAD = 16;
    private static final int REQUEST = HEAD + 56;
    private static final int SOCKET_ID = HEAD + 4;
    private static final int COOKIE = SOCKET_ID + 40;
    private static final int ESTABLISHED = 1 << 1;
    private static final int EXTENSIONS = HEAD + 2;
    private static final int UID = HEAD + 64;
    private static final int ATTRIBUTES = HEAD + 72;
    private static final int ATTRIBUTE_HEAD = 4;
    private static final short INET_DIAG_INFO = 2;
    private static final int TCPI_RETRANSMITS = ATTRIBUTE_HEAD + 2;
    private static final int TCPI_LAST_DATA_RECV = ATTRIBUTE_HEAD + 52;
    private static final int TCPI_LAST_ACK_RECV = ATTRIBUTE_HEAD + 56;
    private static final int INODE = HEAD + 68;
    private static final long NO_COOKIE = -1;
    private static final int EPERM = 1;
    private static final int ENOENT = 2;
    private static final int ESTALE = 116;
    private static final int EOPNOTSUPP = 95;

    /**
     * Closes exactly this connection, in any state. It is looked up first and closed by its kernel cookie: if it were
     * already gone, its addresses alone would match and close the listener.
     */
    public Outcome destroy(TcpFlow flow) throws IOException {
        try (NetlinkSocket netlink = new NetlinkSocket(NETLINK_SOCK_DIAG)) {
            ByteBuffer found = ask(netlink, SOCK_DIAG_BY_FAMILY, REQUEST_ONE, flow, NO_COOKIE);
            if (isError(found) || !flow.equals(flow(found, 0))) {
                return isError(found) ? outcome(error(found)) : Outcome.GONE;
            }
            long cookie = found.getLong(COOKIE);
            return outcome(error(ask(netlink, SOCK_DESTROY, REQUEST_AND_ACK, flow, cookie)));
        }
    }

    private static ByteBuffer ask(NetlinkSocket netlink, short type, short flags, TcpFlow flow, long cookie)
            throws IOException {
        ByteBuffer request = request(type, flags, familyOf(flow), ALL_STATES);
        request.putShort(networkOrder(flow.local().getPort()));
        request.putShort(networkOrder(flow.remote().getPort()));
        putAddress(request, flow.local().getAddress());
        putAddress(request, flow.remote().getAddress());
        request.putInt(0).putLong(cookie);
        netlink.send(request.rewind());
        return netlink.receive();
    }

    /** Returns the address of each listening TCP socket, by its inode. The kernel visits no connection for this. */
    public Map<Long, InetSocketAddress> listeners() throws IOException {
        Map<Long, InetSocketAddress> found = new HashMap<>();
        for (byte family : new byte[] {AF_INET, AF_INET6}) {
            dump(
                    request(SOCK_DIAG_BY_FAMILY, REQUEST_AND_DUMP, family, LISTENING),
                    (datagram, at) -> found.put(
                            Integer.toUnsignedLong(datagram.getInt(at + INODE)),
                            flow(datagram, at).local()));
        }
        return found;
    }

    /** Returns the established and half-closed connections on a local port. */
    public List<TcpFlow> listOnPort(int localPort) throws IOException {
        List<TcpFlow> found = new ArrayList<>();
        for (byte family : new byte[] {AF_INET, AF_INET6}) {
            ByteBuffer request = request(SOCK_DIAG_BY_FAMILY, REQUEST_AND_DUMP, family, LIVE_STATES);
            dump(request.putShort(networkOrder(localPort)), (datagram, at) -> found.add(flow(datagram, at)));
        }
        found.removeIf(flow -> flow.local().getPort() != localPort);
        return found;
    }

    /** Returns the established connections of a user id to any of these peers. The kernel visits all connections. */
    public List<Liveness> listTo(Set<InetSocketAddress> peers, int user) throws IOException {
        List<Liveness> found = new ArrayList<>();
        for (byte family : peers.stream()
                .map(peer -> peer.getAddress() instanceof Inet4Address ? AF_INET : AF_INET6)
                .distinct()
                .toList()) {
            ByteBuffer request = request(SOCK_DIAG_BY_FAMILY, REQUEST_AND_DUMP, family, ESTABLISHED);
            dump(request.put(EXTENSIONS, (byte) (1 << (INET_DIAG_INFO - 1))), (datagram, at) -> {
                TcpFlow flow = flow(datagram, at);
                if (datagram.getInt(at + UID) == user && peers.contains(flow.remote())) {
                    found.add(liveness(flow, datagram, at));
                }
            });
        }
        return found;
    }

    /** Reads a message's {@code struct tcp_info} (linux/tcp.h). */
    private static Liveness liveness(TcpFlow flow, ByteBuffer datagram, int message) {
        int end = message + datagram.getInt(message);
        for (int at = message + ATTRIBUTES; at + TCPI_LAST_ACK_RECV + Integer.BYTES <= end; ) {
            if (datagram.getShort(at + 2) == INET_DIAG_INFO) {
                long millis = Math.min(
                        Integer.toUnsignedLong(datagram.getInt(at + TCPI_LAST_DATA_RECV)),
                        Integer.toUnsignedLong(datagram.getInt(at + TCPI_LAST_ACK_RECV)));
                return new Liveness(flow, Duration.ofMillis(millis), datagram.get(at + TCPI_RETRANSMITS) != 0);
            }
            at += (Math.max(datagram.getShort(at), ATTRIBUTE_HEAD) + 3) & ~3;
        }
        return new Liveness(flow, Duration.ZERO, false);
    }

    /** Takes the message about one socket, which starts at an offset of a datagram. */
    private interface SocketVisitor {
        void visit(ByteBuffer datagram, int at) throws IOException;
    }

    private static void dump(ByteBuffer request, SocketVisitor visitor) throws IOException {
        try (NetlinkSocket netlink = new NetlinkSocket(NETLINK_SOCK_DIAG)) {
            netlink.send(request.rewind());
            boolean more = true;
            while (more) {
                more = read(netlink.receive(), visitor);
            }
        }
    }

    private static boolean read(ByteBuffer datagram, SocketVisitor visitor) throws IOException {
        for (int at = 0; at + HEAD <= datagram.limit(); ) {
            int length = datagram.getInt(at);
            short type = datagram.getShort(at + 4);
            if (type == NLMSG_DONE) {
                return false;
            }
            if (isError(datagram)) {
                throw new IOException("sock_diag: error " + error(datagram));
            }
            visitor.visit(datagram, at);
            at += (Math.max(length, HEAD) + 3) & ~3;
        }
        return true;
    }

    private static TcpFlow flow(ByteBuffer datagram, int at) throws UnknownHostException {
        int size = datagram.get(at + HEAD) == AF_INET ? 4 : 16;
        int id = at + SOCKET_ID;
        return new TcpFlow(
                new InetSocketAddress(address(datagram, id + 4, size), port(datagram, id)),
                new InetSocketAddress(address(datagram, id + 20, size), port(datagram, id + 2)));
    }

    private static InetAddress address(ByteBuffer from, int at, int size) throws UnknownHostException {
        byte[] bytes = new byte[size];
        from.get(at, bytes);
        return InetAddress.getByAddress(bytes);
    }

    private static int port(ByteBuffer from, int at) {
        return ((from.get(at) & 0xff) << 8) | (from.get(at + 1) & 0xff);
    }

    private static ByteBuffer request(short type, short flags, byte family, int states) {
        return NetlinkSocket.message(REQUEST)
                .putInt(REQUEST)
                .putShort(type)
                .putShort(flags)
                .putInt(1)
                .putInt(0)
                .put(family)
                .put(TCP)
                .put((byte) 0)
                .put((byte) 0)
                .putInt(states);
    }

    private static byte familyOf(TcpFlow flow) {
        boolean v4 = flow.local().getAddress() instanceof Inet4Address
                && flow.remote().getAddress() instanceof Inet4Address;
        return v4 ? AF_INET : AF_INET6;
    }

    private static void putAddress(ByteBuffer request, InetAddress address) {
        int end = request.position() + 16;
        request.put(address.getAddress()).position(end);
    }

    private static short networkOrder(int port) {
        boolean little = ByteOrder.nativeOrder() == ByteOrder.LITTLE_ENDIAN;
        return little ? Short.reverseBytes((short) port) : (short) port;
    }

    private static boolean isError(ByteBuffer datagram) {
        return datagram.getShort(4) == NLMSG_ERROR;
    }

    private static int error(ByteBuffer datagram) {
        return -datagram.getInt(HEAD);
    }

    private static Outcome outcome(int error) throws IOException {
        return switch (error) {
            case 0 -> Outcome.ENDED;
            case ENOENT, ESTALE -> Outcome.GONE;
            case EOPNOTSUPP -> Outcome.UNSUPPORTED;
            case EPERM -> Outcome.FORBIDDEN;
            default -> throw new IOException("sock_diag: error " + error);
        };
    }
}
