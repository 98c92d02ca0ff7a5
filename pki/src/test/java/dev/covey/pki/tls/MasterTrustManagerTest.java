package dev.covey.pki.tls;

import static dev.covey.pki.TestTrust.NOW;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.covey.pki.TestTrust;
import dev.covey.pki.identity.TlsCredentials;
import dev.covey.pki.x509.PeerName;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSession;
import org.junit.jupiter.api.Test;

final class MasterTrustManagerTest {

    private static final Duration AGES = Duration.ofDays(2000);

    private final TestTrust trust = TestTrust.cluster("c1");

    @Test
    void aMasterIsTrustedRegardlessOfCertificateDates() throws IOException {
        for (Instant issued : List.of(NOW.minus(AGES), NOW, NOW.plus(AGES))) {
            TlsCredentials shown = trust.holder(PeerName.Kind.SERVER, "m1", issued);
            assertThat(call(shown).getPeerCertificates()[0]).isEqualTo(shown.certificate());
        }
    }

    @Test
    void onlyAServerCertificateOfACurrentMasterIsTrusted() {
        refuses(trust.holder(PeerName.Kind.SERVER, "removed", NOW));
        refuses(trust.holder(PeerName.Kind.NODE, "m1", NOW));
        refuses(TestTrust.cluster("c2").holder(PeerName.Kind.SERVER, "m1", NOW));
    }

    private void refuses(TlsCredentials shown) {
        assertThatThrownBy(() -> call(shown)).isInstanceOf(SSLException.class);
    }

    private SSLSession call(TlsCredentials shown) throws IOException {
        var trustManager = new MasterTrustManager(trust::authorities, "m1"::equals);
        SSLContext served =
                TlsContexts.context(new ReloadingKeyManager(new ReloadableCredentials(shown)), trustManager);
        try (LoopbackTlsServer server = new LoopbackTlsServer(served, TlsContexts.client())) {
            return server.call(TlsContexts.context(null, trustManager), TlsContexts.client());
        }
    }
}
