package dev.covey.master.elastic.openstack;

import dev.covey.pki.ca.CertificateAuthority;
import dev.covey.pki.ca.CertificateTemplate;
import dev.covey.pki.identity.TlsCredentials;
import dev.covey.pki.tls.HttpsTrustManager;
import dev.covey.pki.tls.ReloadableCredentials;
import dev.covey.pki.tls.ReloadingKeyManager;
import dev.covey.pki.tls.TlsContexts;
import dev.covey.pki.x509.P256Key;
import dev.covey.pki.x509.PeerName;
import dev.covey.pki.x509.PemCodec;
import dev.covey.pki.x509.TrustBundle;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import javax.net.ssl.SSLContext;

/**
 * An authority that nobody knows, and a server on 127.0.0.1 that it vouches for.
 *
 * @param pem its certificate
 */
record PrivateCa(String pem, SSLContext server) {

    static PrivateCa make() {
        Clock clock = Clock.system();
        CertificateAuthority authority =
                CertificateAuthority.create("cloud", clock.instant(), IdGenerator.secure()::secret);
        P256Key key = P256Key.generate();
        CertificateTemplate order = new CertificateTemplate(
                PeerName.server("cloud", "keystone"),
                key.publicKey(),
                Set.of(),
                Set.of("127.0.0.1"),
                Duration.ofDays(1));
        var certificate = authority
                .issue(order, clock.instant(), IdGenerator.secure()::secret)
                .getFirst();
        TlsCredentials shown = new TlsCredentials(key.privateKey(), List.of(certificate));
        TrustBundle known = new TrustBundle(List.of(authority.certificate()));
        return new PrivateCa(
                PemCodec.text(List.of(authority.certificate())),
                TlsContexts.context(
                        new ReloadingKeyManager(new ReloadableCredentials(shown)),
                        HttpsTrustManager.ofServers(() -> known, clock)));
    }
}
