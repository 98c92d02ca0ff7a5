package dev.covey.master.api.server;

import dev.covey.pki.ca.Authority;
import dev.covey.pki.ca.CertificateOrder;
import dev.covey.pki.identity.Credentials;
import dev.covey.pki.tls.DatedTrust;
import dev.covey.pki.tls.LiveCredentials;
import dev.covey.pki.tls.LiveKeys;
import dev.covey.pki.tls.MemberPolicy;
import dev.covey.pki.tls.Tls;
import dev.covey.pki.x509.Authorities;
import dev.covey.pki.x509.P256Key;
import dev.covey.pki.x509.PeerName;
import dev.covey.runtime.ids.Ids;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Set;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/** Both sides of TLS under an authority that exists for one test. */
final class TestTls {

    private final Authority authority =
            Authority.make("crowd", Instant.now(), Ids.secure()::secret);
    private final Authorities trusted = Authorities.of(authority.certificate());

    SSLContext server() {
        P256Key key = P256Key.make();
        CertificateOrder order =
                new CertificateOrder(
                        PeerName.server("crowd", "m1"),
                        key.publicKey(),
                        Set.of(),
                        Set.of("127.0.0.1"),
                        Duration.ofHours(1));
        var leaf = authority.issue(order, Instant.now(), Ids.secure()::secret);
        return Tls.context(
                new LiveKeys(new LiveCredentials(new Credentials(key.privateKey(), leaf))),
                new DatedTrust(
                        () -> trusted,
                        Set.of(PeerName.Kind.NODE),
                        _ -> MemberPolicy.allowed(),
                        InstantSource.system()));
    }

    Socket client(Socket plain, String protocol) throws IOException {
        SSLContext context =
                Tls.context(null, DatedTrust.ofServers(() -> trusted, InstantSource.system()));
        SSLSocket socket =
                (SSLSocket)
                        context.getSocketFactory()
                                .createSocket(plain, "127.0.0.1", plain.getPort(), true);
        var parameters = socket.getSSLParameters();
        parameters.setApplicationProtocols(new String[] {protocol});
        socket.setSSLParameters(parameters);
        return socket;
    }
}
