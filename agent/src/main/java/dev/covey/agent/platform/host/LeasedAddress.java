package dev.covey.agent.platform.host;

import java.io.IOException;
import java.net.Inet4Address;
import java.nio.ByteBuffer;
import java.nio.file.AccessDeniedException;
import java.time.Duration;

/**
 * Assigns an IPv4 address to a network interface for a limited time, using {@code rtnetlink(7)}. The kernel removes it
 * on expiry. Requires CAP_NET_ADMIN. Thread-safe.
 *
 * @param networkInterface the interface index
 */
public record LeasedAddress(Inet4Address address, int networkInterface) {

    private static final int NETLINK_ROUTE = 0;
    private static final short RTM_NEWADDR = 20;
    private static final short RTM_DELADDR = 21;
    private static final short REQUEST_AND_ACK = 1 | 4;
    private static final short CREATE_OR_REPLACE = 0x400 | 0x100;
    private static final byte AF_INET = 2;
    private static final byte HOST_PREFIX_LENGTH = 32;
    private static final short IFA_ADDRESS = 1;
    private static final short IFA_LOCAL = 2;
    private static final short IFA_CACHEINFO = 6;
    private static final int HEAD = 16 + 8;
    private static final int ADDRESS = 4 + 4;
    private static final int LIFETIME = 4 + 16;
    private static final int ERROR = 16;
    private static final int EPERM = 1;
    private static final int EADDRNOTAVAIL = 99;

    /** Assigns the address or renews its lifetime, in whole seconds. */
    public void assign(Duration time) throws IOException {
        int size = HEAD + 2 * ADDRESS + LIFETIME;
        int seconds = Math.toIntExact(time.toSeconds());
        ByteBuffer request = request(size, RTM_NEWADDR, (short) (REQUEST_AND_ACK | CREATE_OR_REPLACE));
        request.putShort((short) LIFETIME).putShort(IFA_CACHEINFO);
        request.putInt(seconds).putInt(seconds).putInt(0).putInt(0);
        int error = ask(request);
        if (error != 0) {
            throw problem(error);
        }
    }

    /** Removes the address immediately, if it is assigned. */
    public void release() throws IOException {
        int error = ask(request(HEAD + 2 * ADDRESS, RTM_DELADDR, REQUEST_AND_ACK));
        if (error != 0 && error != EADDRNOTAVAIL) {
            throw problem(error);
        }
    }

    private ByteBuffer request(int size, short type, short flags) {
        ByteBuffer request = NetlinkSocket.message(size);
        request.putInt(size).putShort(type).putShort(flags).putInt(1).putInt(0);
        request.put(AF_INET).put(HOST_PREFIX_LENGTH).put((byte) 0).put((byte) 0).putInt(networkInterface);
        for (short attribute : new short[] {IFA_LOCAL, IFA_ADDRESS}) {
            request.putShort((short) ADDRESS).putShort(attribute).put(address.getAddress());
        }
        return request;
    }

    /** Sends a request and returns its errno; 0 on success. */
    private static int ask(ByteBuffer request) throws IOException {
        try (NetlinkSocket netlink = new NetlinkSocket(NETLINK_ROUTE)) {
            netlink.send(request.rewind());
            return -netlink.receive().getInt(ERROR);
        }
    }

    private static IOException problem(int error) {
        return error == EPERM ? new AccessDeniedException("addresses") : new IOException("rtnetlink: error " + error);
    }
}
