package dev.covey.agent.vpn.probe;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.channels.UnsupportedAddressTypeException;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;

/**
 * Checks that a site accepts a ClientHello that offers only TLS 1.3. Only the type of the answer is read, so the agent,
 * which may run as root, parses nothing that the site sends.
 */
final class MasqueradeCheck {

    // RFC 8446, 5.1 and 4.
    private static final int RECORD_HEADER_BYTES = 5;
    private static final int HANDSHAKE = 22;
    private static final int SERVER_HELLO = 2;

    private MasqueradeCheck() {}

    /** Blocks until the site has answered or the thread is interrupted. */
    static boolean answers(String host, int port) {
        try {
            return Arrays.stream(InetAddress.getAllByName(host))
                    .anyMatch(address -> answers(host, new InetSocketAddress(address, port)));
        } catch (UnknownHostException e) {
            return false;
        }
    }

    private static boolean answers(String host, InetSocketAddress address) {
        try (SocketChannel channel = SocketChannel.open(address)) {
            channel.write(clientHello(host, address.getPort()));
            byte[] start = Channels.newInputStream(channel).readNBytes(RECORD_HEADER_BYTES + 1);
            return start.length > RECORD_HEADER_BYTES
                    && start[0] == HANDSHAKE
                    && start[RECORD_HEADER_BYTES] == SERVER_HELLO;
        } catch (IOException | UnsupportedAddressTypeException e) {
            return false;
        }
    }

    private static ByteBuffer clientHello(String host, int port) throws IOException {
        try {
            SSLContext context = SSLContext.getInstance("TLSv1.3");
            context.init(null, new TrustManager[0], null);
            SSLEngine engine = context.createSSLEngine(host, port);
            engine.setUseClientMode(true);
            engine.setEnabledProtocols(new String[] {"TLSv1.3"});
            ByteBuffer hello = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
            engine.wrap(ByteBuffer.allocate(0), hello);
            return hello.flip();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has TLS 1.3", e);
        }
    }
}
