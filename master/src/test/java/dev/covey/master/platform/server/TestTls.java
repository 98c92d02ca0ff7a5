package dev.covey.master.platform.server;

import dev.covey.pki.ca.CertificateAuthority;
import dev.covey.pki.ca.CertificateTemplate;
import dev.covey.pki.identity.TlsCredentials;
import dev.covey.pki.tls.HttpsTrustManager;
import dev.covey.pki.tls.MemberPolicy;
import dev.covey.pki.tls.ReloadableCredentials;
import dev.covey.pki.tls.ReloadingKeyManager;
import dev.covey.pki.tls.TlsContexts;
import dev.covey.pki.x509.P256Key;
import dev.covey.pki.x509.PeerName;
import dev.covey.pki.x509.TrustBundle;
import dev.covey.runtime.ids.IdGenerator;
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

    private final CertificateAuthority authority =
            CertificateAuthority.create("crowd", Instant.now(), IdGenerator.secure()::secret);
    private final TrustBundle trusted = TrustBundle.of(authority.certificate());

    SSLContext server() {
        P256Key key = P256Key.generate();
        CertificateTemplate order = new CertificateTemplate(
                PeerName.server("crowd", "m1"), key.publicKey(), Set.of(), Set.of("127.0.0.1"), Duration.ofHours(1));
        var leaf = authority.issue(order, Instant.now(), IdGenerator.secure()::secret);
        return TlsContexts.context(
                new ReloadingKeyManager(new ReloadableCredentials(new TlsCredentials(key.privateKey(), leaf))),
                new HttpsTrustManager(
                        () -> trusted,
                        Set.of(PeerName.Kind.NODE),
                        _ -> MemberPolicy.allowed(),
                        InstantSource.system()));
    }

    Socket client(Socket plain, String protocol) throws IOException {
        SSLContext context =
                TlsContexts.context(null, HttpsTrustManager.ofServers(() -> trusted, InstantSource.system()));
        SSLSocket socket =
                (SSLSocket) context.getSocketFactory().createSocket(plain, "127.0.0.1", plain.getPort(), true);
        var parameters = socket.getSSLParameters();
        parameters.setApplicationProtocols(new String[] {protocol});
        socket.setSSLParameters(parameters);
        return socket;
    }
}
