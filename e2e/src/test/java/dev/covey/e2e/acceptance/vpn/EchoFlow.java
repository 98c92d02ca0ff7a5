package dev.covey.e2e.acceptance.vpn;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.model.json.Json;
import dev.covey.model.net.HostLiterals;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;

/** A user's TCP or UDP flow to the {@link EchoInternet}. Open it on a thread of the client's host. */
sealed interface EchoFlow extends AutoCloseable {

    int TIMEOUT_MILLIS = 20_000;

    /** Sends a little and waits for its echo. */
    void ping(int timeoutMillis) throws IOException;

    @Override
    void close() throws IOException;

    /** Pings until the flow ends or is silent for three seconds; returns the monotonic time of the last echo. */
    default long lastEchoNanos() {
        long last = System.nanoTime();
        try (EchoFlow flow = this) {
            while (true) {
                flow.ping(3000);
                last = System.nanoTime();
                LockSupport.parkNanos(Duration.ofMillis(25).toNanos());
            }
        } catch (IOException e) {
            return last;
        }
    }

    /** A connection, and the address from which the server saw it come. */
    record Tcp(Socket socket, String exit) implements EchoFlow {

        static Tcp open(SubscribedApp app, String user, String host) throws IOException {
            if (app.socksPort == 0) {
                return open(new Socket(), user, new InetSocketAddress(host, EchoInternet.PORT));
            }
            var target = HostLiterals.isAddress(host)
                    ? new InetSocketAddress(host, EchoInternet.PORT)
                    : InetSocketAddress.createUnresolved(host, EchoInternet.PORT);
            return open(
                    new Socket(new Proxy(
                            Proxy.Type.SOCKS, new InetSocketAddress(InetAddress.getLoopbackAddress(), app.socksPort))),
                    user,
                    target);
        }

        static Tcp open(Socket socket, String user, InetSocketAddress target) throws IOException {
            try {
                socket.connect(target, TIMEOUT_MILLIS);
                socket.setSoTimeout(TIMEOUT_MILLIS);
                new DataOutputStream(socket.getOutputStream()).writeUTF(user);
                return new Tcp(socket, new DataInputStream(socket.getInputStream()).readUTF());
            } catch (IOException e) {
                socket.close();
                throw e;
            }
        }

        /** Sends 200 kB and checks their echo. */
        void transfer() throws IOException {
            byte[] block = new byte[50_000];
            for (int i = 0; i < 4; i++) {
                new Random(i).nextBytes(block);
                socket.getOutputStream().write(block);
                assertThat(Arrays.mismatch(socket.getInputStream().readNBytes(block.length), block))
                        .isNegative();
            }
        }

        @Override
        public void ping(int timeoutMillis) throws IOException {
            socket.setSoTimeout(timeoutMillis);
            socket.getOutputStream().write(1);
            new DataInputStream(socket.getInputStream()).readByte();
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }

    /** A UDP association of SOCKS 5 (RFC 1928, 7). */
    record Udp(Socket control, DatagramSocket socket, String user) implements EchoFlow {

        static Udp open(SubscribedApp app, String user) throws IOException {
            if (app.socksPort == 0) {
                DatagramSocket direct = new DatagramSocket();
                direct.connect(new InetSocketAddress(EchoInternet.ABROAD, EchoInternet.PORT));
                return new Udp(new Socket(), direct, user);
            }
            Socket control = new Socket(InetAddress.getLoopbackAddress(), app.socksPort);
            control.setSoTimeout(TIMEOUT_MILLIS);
            DataInputStream in = new DataInputStream(control.getInputStream());
            control.getOutputStream().write(new byte[] {5, 1, 0});
            in.skipNBytes(2);
            control.getOutputStream().write(new byte[] {5, 3, 0, 1, 0, 0, 0, 0, 0, 0});
            in.skipNBytes(8);
            DatagramSocket socket = new DatagramSocket();
            socket.connect(InetAddress.getLoopbackAddress(), in.readUnsignedShort());
            return new Udp(control, socket, user);
        }

        @Override
        public void ping(int timeoutMillis) throws IOException {
            byte[] datagram = !control.isConnected()
                    ? Json.utf8(user)
                    : ByteBuffer.allocate(10 + user.length())
                            .putInt(1)
                            .put(InetAddress.ofLiteral(EchoInternet.ABROAD).getAddress())
                            .putShort((short) EchoInternet.PORT)
                            .put(Json.utf8(user))
                            .array();
            socket.setSoTimeout(timeoutMillis);
            socket.send(new DatagramPacket(datagram, datagram.length));
            socket.receive(new DatagramPacket(datagram, datagram.length));
        }

        @Override
        public void close() throws IOException {
            socket.close();
            control.close();
        }
    }
}
