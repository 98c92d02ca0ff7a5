package dev.covey.agent.vpn.probe;

import dev.covey.agent.vpn.driver.LocalSite;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.wire.v1.ProbeTarget;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.channels.UnsupportedAddressTypeException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;

/**
 * Checks that a site accepts a ClientHello that offers only TLS 1.3. The check reads only the type of the response. The
 * agent may run as root, so it parses nothing else that the site sends.
 */
final class MasqueradeCheck {

    // RFC 8446, 5.1 and 4.
    private static final int RECORD_HEADER_BYTES = 5;
    private static final int HANDSHAKE = 22;
    private static final int SERVER_HELLO = 2;

    private MasqueradeCheck() {}

    /** Blocks until the site has answered or the thread is interrupted. */
    static boolean answers(ProbeTarget target) {
        String host = target.getMasqueradeHost();
        try {
            ByteBuffer hello = clientHello(host, target.getMasqueradePort());
            if (target.getLocalPort() == 0) {
                return answers(host, target.getMasqueradePort(), "", hello);
            }
            String header = target.getProxyProtocol() ? "PROXY UNKNOWN\r\n" : "";
            return answers(LocalSite.HOST, target.getLocalPort(), header, hello);
        } catch (IOException e) {
            return false;
        }
    }

    /**
     * Checks an inbound and its site at once: the core forwards an unauthenticated client's ClientHello to the site.
     * Blocks too.
     */
    static boolean answersThrough(String host, int port, String site, IdGenerator ids) {
        int size = ShortClientHello.RANDOM_BYTES;
        return answers(host, port, "", ShortClientHello.record(site, ids.secret(size), ids.secret(size)));
    }

    private static boolean answers(String host, int port, String header, ByteBuffer hello) {
        try {
            return Arrays.stream(InetAddress.getAllByName(host))
                    .anyMatch(address -> answers(new InetSocketAddress(address, port), header, hello.duplicate()));
        } catch (UnknownHostException e) {
            return false;
        }
    }

    private static boolean answers(InetSocketAddress address, String header, ByteBuffer hello) {
        try (SocketChannel channel = SocketChannel.open(address)) {
            channel.write(StandardCharsets.US_ASCII.encode(header));
            channel.write(hello);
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
