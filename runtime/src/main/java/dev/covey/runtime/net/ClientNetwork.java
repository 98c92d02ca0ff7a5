package dev.covey.runtime.net;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.StringJoiner;

/**
 * The addresses that count as one client: a single IPv4 address, or an IPv6 /64, because a host can use every address
 * of its /64 (RFC 8981).
 *
 * @param text such as {@code 203.0.113.7} or {@code 2001:db8:0:1::/64}
 */
public record ClientNetwork(String text) {

    private static final int PREFIX_GROUPS = 4;

    /** Returns the network that an address belongs to. */
    public static ClientNetwork of(InetAddress address) {
        if (address instanceof Inet4Address) {
            return new ClientNetwork(address.getHostAddress());
        }
        ByteBuffer bytes = ByteBuffer.wrap(address.getAddress());
        StringJoiner prefix = new StringJoiner(":", "", "::/64");
        for (int group = 0; group < PREFIX_GROUPS; group++) {
            prefix.add(Integer.toHexString(bytes.getChar()));
        }
        return new ClientNetwork(prefix.toString());
    }

    @Override
    public String toString() {
        return text;
    }
}
