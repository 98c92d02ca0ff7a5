package dev.covey.agent.platform.host;

import dev.covey.runtime.task.TaskRunner;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.MulticastSocket;
import java.net.NetworkInterface;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;

/** Listens for VRRP advertisements (RFC 9568). Requires CAP_NET_RAW. Blocks. */
public final class VrrpListener {

    private static final int AF_INET = 2;
    private static final int VRRP = 112;

    /** The addresses follow this many bytes of VRRP's header. */
    private static final int HEADER_BYTES = 8;

    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    private static final int MAX_PACKETS = 10_000;

    private VrrpListener() {}

    /** Returns whether a router advertises an address to a multicast group within a time. */
    public static boolean hears(NetworkInterface device, InetAddress group, Inet4Address address, Duration time)
            throws IOException {
        // A raw socket gets the packets of every group that another socket has joined.
        try (MulticastSocket member = new MulticastSocket();
                KernelSocket socket = new KernelSocket(AF_INET, VRRP)) {
            member.joinGroup(new InetSocketAddress(group, 0), device);
            long polls = time.dividedBy(POLL_INTERVAL);
            for (int packets = 0; polls > 0 && packets < MAX_PACKETS; packets++) {
                Optional<ByteBuffer> packet = socket.poll();
                if (packet.isEmpty()) {
                    polls--;
                    TaskRunner.pause(POLL_INTERVAL);
                } else if (advertises(packet.get().array(), group, address)) {
                    return true;
                }
            }
            return false;
        }
    }

    /** The packet starts with its IPv4 header, which has the destination at offset 16. */
    private static boolean advertises(byte[] packet, InetAddress group, Inet4Address address) {
        int first = (packet[0] & 0x0f) * Integer.BYTES + HEADER_BYTES;
        return packet.length >= first + Integer.BYTES && has(packet, 16, group) && has(packet, first, address);
    }

    private static boolean has(byte[] packet, int at, InetAddress address) {
        return Arrays.equals(Arrays.copyOfRange(packet, at, at + Integer.BYTES), address.getAddress());
    }
}
