package dev.covey.agent.platform.host;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.function.BiConsumer;

/**
 * Receives the packets that nftables rules log to one NFLOG group; see {@code linux/netfilter/nfnetlink_log.h}. Needs
 * root. Confined to the thread that opens it.
 */
public final class NetfilterLogSocket implements AutoCloseable {
    private static final int NETLINK_NETFILTER = 12;
    private static final short NLM_F_REQUEST = 1;
    private static final short NLMSG_ERROR = 2;
    private static final short MSG_PACKET = 0x400;
    private static final short MSG_CONFIG = 0x401;
    private static final short CFG_CMD = 1;
    private static final short CFG_MODE = 2;
    private static final byte CMD_BIND = 1;
    private static final byte COPY_PACKET = 2;
    private static final short ATTRIBUTE_PAYLOAD = 9;
    private static final short ATTRIBUTE_PREFIX = 10;

    /** The size of {@code nlmsghdr} and {@code nfgenmsg}. */
    private static final int HEADER_BYTES = 20;

    /** Enough for the longest IPv4 header and two ports. */
    private static final byte COPIED_BYTES = 64;

    private static final int MAX_DATAGRAMS = 100;

    private final KernelSocket socket;

    /** Subscribes to a group. If another program holds it, {@link #drain} fails. */
    public NetfilterLogSocket(int group) throws IOException {
        ByteBuffer request = NetlinkSocket.message(HEADER_BYTES + 20);
        request.putInt(request.capacity())
                .putShort(MSG_CONFIG)
                .putShort(NLM_F_REQUEST)
                .putLong(0);
        request.put(new byte[] {0, 0, (byte) (group >> 8), (byte) group});
        request.putShort((short) 5).putShort(CFG_CMD).put(new byte[] {CMD_BIND, 0, 0, 0});
        request.putShort((short) 10).putShort(CFG_MODE).put(new byte[] {0, 0, 0, COPIED_BYTES, COPY_PACKET, 0, 0, 0});
        socket = new KernelSocket(KernelSocket.AF_NETLINK, NETLINK_NETFILTER);
        try {
            socket.send(request.flip());
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    /** Delivers the log prefix and the first bytes of waiting packets. Does not block. */
    public void drain(BiConsumer<String, ByteBuffer> consumer) throws IOException {
        for (int i = 0; i < MAX_DATAGRAMS; i++) {
            ByteBuffer datagram = socket.poll().orElse(null);
            if (datagram == null) {
                return;
            }
            for (int at = 0; at < datagram.limit(); at += aligned(datagram.getInt(at))) {
                read(datagram.slice(at, datagram.getInt(at)).order(datagram.order()), consumer);
            }
        }
    }

    private static void read(ByteBuffer message, BiConsumer<String, ByteBuffer> consumer) throws IOException {
        short type = message.getShort(4);
        if (type == NLMSG_ERROR) {
            throw new IOException("NFLOG: error " + -message.getInt(16));
        }
        String prefix = "";
        for (int at = HEADER_BYTES; type == MSG_PACKET && at < message.limit(); at += aligned(message.getChar(at))) {
            ByteBuffer value = message.slice(at + 4, message.getChar(at) - 4);
            if (message.getShort(at + 2) == ATTRIBUTE_PREFIX) {
                prefix = StandardCharsets.US_ASCII.decode(value).toString().replace("\0", "");
            } else if (message.getShort(at + 2) == ATTRIBUTE_PAYLOAD) {
                consumer.accept(prefix, value);
            }
        }
    }

    private static int aligned(int length) {
        return (length + 3) & ~3;
    }

    @Override
    public void close() {
        socket.close();
    }
}
