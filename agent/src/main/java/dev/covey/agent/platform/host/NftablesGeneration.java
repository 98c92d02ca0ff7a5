package dev.covey.agent.platform.host;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.OptionalInt;

/**
 * Reads the generation number that the kernel increments whenever any nftables rule changes. Reading it is far cheaper
 * than running {@code nft}; see {@code linux/netfilter/nf_tables.h}. Needs root.
 */
public final class NftablesGeneration {

    private static final int NETLINK_NETFILTER = 12;
    private static final short NLM_F_REQUEST = 1;
    private static final short MSG_NEWGEN = 0xa0f;
    private static final short MSG_GETGEN = 0xa10;
    private static final short ATTRIBUTE_ID = 1;
    /** The size of {@code nlmsghdr} and {@code nfgenmsg}. */
    private static final int HEADER_BYTES = 20;

    private NftablesGeneration() {}

    /** Returns the current generation; empty if the kernel refuses. */
    public static OptionalInt read() {
        ByteBuffer request = NetlinkSocket.message(HEADER_BYTES);
        request.putInt(HEADER_BYTES).putShort(MSG_GETGEN).putShort(NLM_F_REQUEST);
        try (NetlinkSocket socket = new NetlinkSocket(NETLINK_NETFILTER)) {
            socket.send(request.rewind());
            ByteBuffer reply = socket.receive();
            return reply.getShort(4) == MSG_NEWGEN && reply.getShort(HEADER_BYTES + 2) == ATTRIBUTE_ID
                    ? OptionalInt.of(reply.order(ByteOrder.BIG_ENDIAN).getInt(HEADER_BYTES + 4))
                    : OptionalInt.empty();
        } catch (IOException e) {
            return OptionalInt.empty();
        }
    }
}
