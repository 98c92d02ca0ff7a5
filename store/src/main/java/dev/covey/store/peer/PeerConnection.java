package dev.covey.store.peer;

import dev.covey.model.net.HostPort;
import dev.covey.pki.tls.ServerNames;
import dev.covey.pki.tls.TlsContexts;
import dev.covey.pki.x509.PeerName;
import dev.covey.store.proto.MemberStatus;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.security.cert.X509Certificate;
import java.time.Duration;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/**
 * A mutual TLS connection to another member. The caller's first byte is {@link #STATUS} or {@link #TUNNEL}. One thread
 * may read while another writes; any may close.
 */
final class PeerConnection implements Closeable {

    /** The sides take turns sending a length-prefixed {@link MemberStatus}. */
    static final int STATUS = 1;

    /** Any number of times, the caller names its process and a {@link PeerTunnel} follows. */
    static final int TUNNEL = 2;

    private static final int MAX_STATUS_BYTES = 64 << 10;
    private static final int BUFFER_BYTES = 16 << 10;

    /** Generous, because an abandoned handshake wastes work on both sides. */
    static final Duration HANDSHAKE_TIMEOUT = Duration.ofSeconds(10);

    /** The authenticated id of the other node. */
    final String node;

    final DataInputStream in;
    final DataOutputStream out;
    private final Socket socket;

    private PeerConnection(Socket socket, SSLContext context, SSLParameters parameters, boolean client)
            throws IOException {
        this.socket = socket;
        socket.setTcpNoDelay(true);
        setReadTimeout(HANDSHAKE_TIMEOUT);
        SSLSocket tls = (SSLSocket) context.getSocketFactory()
                .createSocket(socket, socket.getInetAddress().getHostAddress(), socket.getPort(), true);
        tls.setUseClientMode(client);
        tls.setSSLParameters(parameters);
        tls.startHandshake();
        node = PeerName.of((X509Certificate) tls.getSession().getPeerCertificates()[0])
                .orElseThrow(() -> new IOException("the certificate names no node"))
                .id();
        in = new DataInputStream(tls.getInputStream());
        out = new DataOutputStream(new BufferedOutputStream(tls.getOutputStream(), BUFFER_BYTES));
    }

    static PeerConnection accept(Socket socket, SSLContext tls) throws IOException {
        return new PeerConnection(socket, tls, TlsContexts.memberServer(), false);
    }

    static PeerConnection dial(String node, HostPort address, SSLContext tls, Duration timeout) throws IOException {
        Socket socket = new Socket();
        try {
            socket.connect(new InetSocketAddress(address.host(), address.port()), (int) timeout.toMillis());
            PeerConnection connection =
                    new PeerConnection(socket, tls, TlsContexts.client(ServerNames.ofNode(node)), true);
            if (!connection.node.equals(node)) {
                throw new IOException("reached a different node: " + connection.node);
            }
            return connection;
        } catch (IOException e) {
            closeQuietly(socket);
            throw e;
        }
    }

    void setReadTimeout(Duration timeout) throws IOException {
        socket.setSoTimeout((int) timeout.toMillis());
    }

    void send(MemberStatus status) throws IOException {
        out.writeInt(status.getSerializedSize());
        status.writeTo(out);
        out.flush();
    }

    MemberStatus receive() throws IOException {
        int length = in.readInt();
        if (length < 0 || length > MAX_STATUS_BYTES) {
            throw new IOException("a status has " + length + " bytes");
        }
        byte[] bytes = new byte[length];
        in.readFully(bytes);
        return MemberStatus.parseFrom(bytes);
    }

    /** Closes the plain socket, because TLS would block to say goodbye over a dead network link. */
    @Override
    public void close() {
        closeQuietly(socket);
    }

    static void closeQuietly(Closeable closeable) {
        try {
            closeable.close();
        } catch (IOException e) {
            // It is unusable either way.
        }
    }
}
