package dev.covey.agent.vpn.probe;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.stream.IntStream;

/** Checks that a QUIC server listens, by offering it a version that it must refuse (RFC 9000, sections 6 and 15). */
final class QuicCheck {
    /** A long header with a reserved version, and the length of a connection id. */
    private static final byte[] HEADER = HexFormat.of().parseHex("c0" + "0a0a0a0a" + "08");

    /** A server ignores a shorter first packet. */
    private static final int PACKET_BYTES = 1200;

    private static final int TRIES = 3;
    private static final int TIMEOUT_MILLIS = 2000;

    private QuicCheck() {}

    /** Blocks for up to six seconds. It parses nothing of the answer. */
    static boolean answers(String host, int port) {
        return IntStream.range(0, TRIES).anyMatch(_ -> answersOnce(host, port));
    }

    private static boolean answersOnce(String host, int port) {
        try (DatagramSocket socket = new DatagramSocket()) {
            DatagramPacket packet = new DatagramPacket(Arrays.copyOf(HEADER, PACKET_BYTES), PACKET_BYTES);
            socket.connect(new InetSocketAddress(InetAddress.getByName(host), port));
            socket.setSoTimeout(TIMEOUT_MILLIS);
            socket.send(packet);
            socket.receive(packet);
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
