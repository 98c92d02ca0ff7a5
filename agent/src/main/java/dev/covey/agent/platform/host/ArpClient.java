package dev.covey.agent.platform.host;

import dev.covey.runtime.task.TaskRunner;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;

/**
 * Probes for and announces IPv4 addresses on a local network with ARP (RFC 826, RFC 5227). Requires CAP_NET_RAW.
 * Blocking and thread-safe.
 */
public final class ArpClient {

    private static final short ARP = 0x0806;
    private static final short REQUEST = 1;
    private static final int ETHERNET = 14;
    private static final int FRAME = ETHERNET + 28;
    private static final int SENDER = ETHERNET + 8;
    private static final int SENDER_ADDRESS = SENDER + 6;
    private static final byte[] BROADCAST_MAC = {-1, -1, -1, -1, -1, -1};
    private static final byte[] ZERO_MAC = new byte[6];
    private static final byte[] UNKNOWN = new byte[4];
    private static final int PROBES = 3;
    private static final int POLLS_PER_PROBE = 10;
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    private final int networkInterface;
    private final byte[] mac;

    private ArpClient(int networkInterface, byte[] mac) {
        this.networkInterface = networkInterface;
        this.mac = mac;
    }

    /** Returns a client for an interface; empty if it has no MAC address, like a tunnel. */
    public static Optional<ArpClient> of(NetworkInterface at) throws IOException {
        return Optional.ofNullable(at.getHardwareAddress())
                .filter(mac -> mac.length == ZERO_MAC.length)
                .map(mac -> new ArpClient(at.getIndex(), mac));
    }

    /** Sends a gratuitous ARP so that neighbours update their caches. */
    public void announce(Inet4Address address) throws IOException {
        try (KernelSocket socket = open()) {
            socket.send(arpRequest(address.getAddress(), address));
        }
    }

    /** Returns the MAC address ({@code aa:bb:…}) of another machine that uses an address. */
    public Optional<String> owner(InetAddress address) throws IOException {
        try (KernelSocket socket = open()) {
            for (int attempt = 0; attempt < PROBES * POLLS_PER_PROBE; attempt++) {
                if (attempt % POLLS_PER_PROBE == 0) {
                    socket.send(arpRequest(UNKNOWN, address));
                }
                TaskRunner.pause(POLL_INTERVAL);
                Optional<ByteBuffer> heard = socket.poll();
                while (heard.isPresent()) {
                    Optional<String> owner = owner(heard.get().array(), address);
                    if (owner.isPresent()) {
                        return owner;
                    }
                    heard = socket.poll();
                }
            }
            return Optional.empty();
        }
    }

    private Optional<String> owner(byte[] frame, InetAddress address) {
        boolean has = frame.length >= FRAME
                && Arrays.equals(Arrays.copyOfRange(frame, SENDER_ADDRESS, SENDER_ADDRESS + 4), address.getAddress());
        byte[] sender = has ? Arrays.copyOfRange(frame, SENDER, SENDER_ADDRESS) : mac;
        return Arrays.equals(sender, mac)
                ? Optional.empty()
                : Optional.of(HexFormat.ofDelimiter(":").formatHex(sender));
    }

    /** Builds an ARP request. An announcement is a request for the sender's own address. */
    private ByteBuffer arpRequest(byte[] from, InetAddress address) {
        ByteBuffer frame = ByteBuffer.allocate(FRAME);
        frame.put(BROADCAST_MAC).put(mac).putShort(ARP);
        frame.putShort((short) 1).putShort((short) 0x0800).put((byte) 6).put((byte) 4);
        frame.putShort(REQUEST).put(mac).put(from).put(ZERO_MAC).put(address.getAddress());
        return frame.rewind();
    }

    private KernelSocket open() throws IOException {
        ByteBuffer protocol = ByteBuffer.allocate(2).putShort(ARP).rewind();
        short inNetworkOrder = protocol.order(ByteOrder.nativeOrder()).getShort();
        KernelSocket socket = new KernelSocket(KernelSocket.AF_PACKET, inNetworkOrder);
        try {
            ByteBuffer address = ByteBuffer.allocate(20).order(ByteOrder.nativeOrder());
            address.putShort((short) KernelSocket.AF_PACKET).putShort(inNetworkOrder);
            address.putInt(networkInterface);
            socket.bind(address.rewind());
            return socket;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }
}
