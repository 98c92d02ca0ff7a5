package dev.covey.agent.vpn.xray;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;

/** Tells each TCP client which address it has reached, and echoes UDP. Runs until the JVM ends. */
final class AddressEcho {
    static final int PORT = 9999;
    static final int PUBLIC_PORT = 8443;

    private AddressEcho() {}

    static void main() throws IOException {
        serveUdp(PORT, packet -> packet);
        for (int port : List.of(PUBLIC_PORT, PORT)) {
            ServerSocket server = new ServerSocket(port, 500);
            Thread.ofPlatform().start(() -> accept(server));
        }
    }

    /** Serves DNS that answers each name with a public and a private address in turn. */
    static void serveRebindingDns() throws IOException {
        AtomicInteger turn = new AtomicInteger();
        serveUdp(53, query -> {
            int end = 12;
            while (query[end] != 0) {
                end++;
            }
            boolean typeA = query[end + 2] == 1;
            ByteBuffer answer = ByteBuffer.allocate(end + (typeA ? 21 : 5)).put(query, 0, end + 5);
            answer.putShort(2, (short) 0x8180).put(7, (byte) (typeA ? 1 : 0)).put(11, (byte) 0);
            if (typeA) {
                answer.put(HexFormat.of().parseHex("c00c00010001000000000004"));
                answer.put(new byte[] {(byte) (11 - turn.getAndIncrement() % 3 % 2), 1, 1, 1});
            }
            return answer.array();
        });
    }

    private static void accept(ServerSocket server) {
        while (!server.isClosed()) {
            try (Socket socket = server.accept()) {
                socket.getInputStream().read(new byte[1024]);
                socket.getOutputStream()
                        .write((socket.getLocalAddress().getHostAddress() + "\n").getBytes(StandardCharsets.UTF_8));
            } catch (IOException e) {
                System.err.println(e);
            }
        }
    }

    private static void serveUdp(int port, UnaryOperator<byte[]> answer) throws IOException {
        DatagramSocket socket = new DatagramSocket(port);
        Thread.ofPlatform().start(() -> answerAll(socket, answer));
    }

    private static void answerAll(DatagramSocket socket, UnaryOperator<byte[]> answer) {
        while (!socket.isClosed()) {
            DatagramPacket packet = new DatagramPacket(new byte[1024], 1024);
            try {
                socket.receive(packet);
                packet.setData(answer.apply(Arrays.copyOf(packet.getData(), packet.getLength())));
                socket.send(packet);
            } catch (IOException e) {
                System.err.println(e);
            }
        }
    }
}
