package dev.covey.agent.vpn.xray;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.model.json.Json;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** One UDP session of an app (RFC 1928, section 7), and the server that it talks to. */
final class UdpSession implements AutoCloseable {

    private final DatagramSocket app = new DatagramSocket();
    private final DatagramSocket server;
    private int markers;

    UdpSession(VpnClient client, InetSocketAddress address) throws IOException {
        server = new DatagramSocket(address);
        server.setSoTimeout(30_000);
        app.setSoTimeout(30_000);
        app.connect(InetAddress.getLoopbackAddress(), client.socksPort());
    }

    /** Sends a packet and then a marker, which must arrive and be answered. Returns whether the packet came first. */
    boolean passes(byte[] payload) throws IOException {
        byte[] marker = Json.utf8("this is the marker number " + markers++);
        send(server.getLocalPort(), payload);
        send(server.getLocalPort(), marker);
        DatagramPacket first = receive(server);
        boolean passed = Arrays.equals(first.getData(), payload);
        DatagramPacket last = passed ? receive(server) : first;
        assertThat(last.getData()).isEqualTo(marker);
        server.send(last);
        assertThat(receive(app).getData()).endsWith(marker);
        return passed;
    }

    /** Sends a packet to any port of the server's address. */
    void send(int port, byte[] payload) throws IOException {
        byte[] bytes = ByteBuffer.allocate(10 + payload.length)
                .putInt(1)
                .put(server.getLocalAddress().getAddress())
                .putShort((short) port)
                .put(payload)
                .array();
        app.send(new DatagramPacket(bytes, bytes.length));
    }

    private static DatagramPacket receive(DatagramSocket socket) throws IOException {
        DatagramPacket packet = new DatagramPacket(new byte[2048], 2048);
        socket.receive(packet);
        packet.setData(Arrays.copyOf(packet.getData(), packet.getLength()));
        return packet;
    }

    @Override
    public void close() {
        app.close();
        server.close();
    }
}
