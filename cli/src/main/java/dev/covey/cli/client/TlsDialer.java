package dev.covey.cli.client;

import dev.covey.pki.tls.ServerNames;
import dev.covey.pki.tls.TlsContexts;
import dev.covey.pki.x509.PeerName;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;

/**
 * Opens TLS connections to a master. With the cluster's CA file it accepts any master's certificate that this CA
 * signed, whatever its name, because nodes change names and addresses. With another CA file or the machine's trust
 * store it verifies the host name.
 */
final class TlsDialer {

    private static final int CONNECT_MILLIS = 10_000;

    /** The time for an address while the host name has others to try. */
    private static final int FAILOVER_MILLIS = 2000;

    private TlsDialer() {}

    /** Connects and completes the handshake, so a failure here means that no request was sent. */
    static Socket dial(String host, int port, Optional<Path> caFile, int readMillis) throws IOException {
        SSLSocket tls = dialAnyNode(host, port, caFile, readMillis);
        try {
            requireMaster(tls);
            return tls;
        } catch (IOException e) {
            tls.setSoTimeout(1); // TLS 1.3 waits this long for the peer when it closes
            tls.close();
            throw e;
        }
    }

    /** Like {@link #dial}, but also accepts a worker, which must get no token. */
    static SSLSocket dialAnyNode(String host, int port, Optional<Path> caFile, int readMillis) throws IOException {
        Optional<List<X509Certificate>> authorities = caFile.map(TlsDialer::certificates);
        SSLSocketFactory factory = authorities
                .map(all -> TlsContexts.externalClient(all).getSocketFactory())
                .orElseGet(() -> (SSLSocketFactory) SSLSocketFactory.getDefault());
        Socket tcp = connect(host, port, Math.min(CONNECT_MILLIS, readMillis));
        try {
            tcp.setTcpNoDelay(true);
            tcp.setSoTimeout(readMillis);
            SSLSocket tls = (SSLSocket) factory.createSocket(tcp, host, port, true);
            tls.setSSLParameters(authorities
                    .flatMap(TlsDialer::clusterName)
                    .map(TlsContexts::client)
                    .orElseGet(() -> verifyingName(tls)));
            tls.startHandshake();
            return tls;
        } catch (IOException e) {
            tcp.close();
            throw e;
        }
    }

    /** Workers listen on the same port with a certificate of the same CA, and must get no token. */
    private static void requireMaster(SSLSocket tls) throws SSLPeerUnverifiedException {
        X509Certificate leaf = (X509Certificate) tls.getSession().getPeerCertificates()[0];
        if (PeerName.of(leaf)
                .filter(name -> name.kind() != PeerName.Kind.SERVER)
                .isPresent()) {
            throw new SSLPeerUnverifiedException("the node at this address is not a master");
        }
    }

    /** Returns empty unless all are Covey's CAs: any other CA also signs certificates for other people's servers. */
    private static Optional<String> clusterName(List<X509Certificate> authorities) {
        return authorities.stream().allMatch(authority -> PeerName.of(authority).isPresent())
                ? authorities.stream().findFirst().map(ServerNames::ofCluster)
                : Optional.empty();
    }

    private static SSLParameters verifyingName(SSLSocket socket) {
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        return parameters;
    }

    /** A host name may resolve to several masters, some of which are down. */
    private static Socket connect(String host, int port, int timeoutMillis) throws IOException {
        InetAddress[] addresses = InetAddress.getAllByName(host);
        for (int i = 0; ; i++) {
            boolean last = i == addresses.length - 1;
            Socket socket = new Socket();
            try {
                socket.connect(new InetSocketAddress(addresses[i], port), last ? timeoutMillis : FAILOVER_MILLIS);
                return socket;
            } catch (IOException e) {
                socket.close();
                if (last) {
                    throw e;
                }
            }
        }
    }

    private static List<X509Certificate> certificates(Path caFile) {
        try (InputStream in = Files.newInputStream(caFile)) {
            return CertificateFactory.getInstance("X.509").generateCertificates(in).stream()
                    .map(X509Certificate.class::cast)
                    .toList();
        } catch (IOException | CertificateException e) {
            throw new CliException(
                    ExitCode.FAILED,
                    "Cannot read the cluster's certificates in %s: %s".formatted(caFile, e.getMessage()));
        }
    }
}
