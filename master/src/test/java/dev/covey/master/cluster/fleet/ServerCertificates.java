package dev.covey.master.cluster.fleet;

import dev.covey.pki.ca.CertificateTemplate;
import dev.covey.pki.identity.MasterKeys;
import dev.covey.pki.identity.TlsCredentials;
import dev.covey.pki.tls.PinnedTrustManager;
import dev.covey.pki.tls.ReloadableCredentials;
import dev.covey.pki.tls.ReloadingKeyManager;
import dev.covey.pki.tls.TlsContexts;
import dev.covey.pki.x509.P256Key;
import dev.covey.pki.x509.PeerName;
import dev.covey.pki.x509.X509Fingerprint;
import dev.covey.runtime.ids.IdGenerator;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Set;
import javax.net.ssl.SSLContext;

/** What a master of a cluster shows on its HTTPS port. */
public record ServerCertificates(String cluster, MasterKeys keys, InstantSource time) {

    /** Of a cluster that is just made. */
    public static ServerCertificates make(String cluster, InstantSource time) {
        return new ServerCertificates(
                cluster, MasterKeys.generate(cluster, time.instant(), IdGenerator.secure()::secret), time);
    }

    /** By which others know the cluster. */
    public String digest() {
        return X509Fingerprint.of(keys.authority().certificate());
    }

    /** The server's side; its clients show nothing. */
    public SSLContext tls() {
        return tls(PeerName.server(cluster, "m1"));
    }

    /** The same for another identity, such as a worker's. */
    SSLContext tls(PeerName name) {
        P256Key key = P256Key.generate();
        CertificateTemplate order =
                new CertificateTemplate(name, key.publicKey(), Set.of(), Set.of("127.0.0.1"), Duration.ofHours(1));
        var chain = keys.authority().issue(order, time.instant(), IdGenerator.secure()::secret);
        return TlsContexts.context(
                new ReloadingKeyManager(new ReloadableCredentials(new TlsCredentials(key.privateKey(), chain))),
                new PinnedTrustManager("", time));
    }
}
