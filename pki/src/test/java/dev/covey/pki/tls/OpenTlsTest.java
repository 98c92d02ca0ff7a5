package dev.covey.pki.tls;

import static dev.covey.pki.TestTrust.NOW;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import dev.covey.pki.ExternalCertificates;
import dev.covey.pki.TestTrust;
import dev.covey.pki.ca.PlaceholderCertificate;
import dev.covey.pki.identity.NodeIdentity;
import dev.covey.pki.identity.TlsCredentials;
import dev.covey.pki.x509.P256Key;
import dev.covey.pki.x509.PeerName;
import dev.covey.pki.x509.X509Fingerprint;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The HTTPS port of a master, as clients of several kinds see it. */
class OpenTlsTest {

    private static final Duration LONG = Duration.ofDays(200);

    private final TestTrust trust = TestTrust.cluster("c1");
    private final TestTrust foreign = TestTrust.cluster("c2");
    private final NodeIdentity master = trust.node("m2");
    private final TlsCredentials own = trust.holder(PeerName.Kind.SERVER, "m1", NOW);
    private final ReloadableCredentials served = new ReloadableCredentials(own);
    private final String digest = X509Fingerprint.of(trust.authority().certificate());
    private final P256Key key = P256Key.generate();
    private final ReloadableCredentials disguise = new ReloadableCredentials(
            new TlsCredentials(key.privateKey(), List.of(PlaceholderCertificate.of(key, "192.0.2.1", NOW, LONG))));
    private volatile boolean hidden;
    private LoopbackTlsServer server;

    @BeforeEach
    void serve() throws IOException {
        server = serving(null);
    }

    @AfterEach
    void stop() throws IOException {
        server.close();
    }

    @Test
    void browsersConnectWithoutACertificate() throws IOException {
        call(null, NOW);
        assertThat(server.lastPeer()).isEmpty();
    }

    @Test
    void aMasterIsIdentifiedByItsCertificate() throws IOException {
        call(master.credentials(), NOW);
        assertThat(server.lastPeer().orElseThrow().name().id()).isEqualTo("m2");
    }

    @Test
    void expiredAndFutureCertificatesAreRefused() {
        var expired = trust.node("m2", master.key(), NOW.minus(LONG)).credentials();
        assertThatThrownBy(() -> call(expired, NOW)).isInstanceOf(IOException.class);
        var early = trust.node("m2", master.key(), NOW.plus(LONG)).credentials();
        assertThatThrownBy(() -> call(early, NOW)).isInstanceOf(IOException.class);
    }

    @Test
    void foreignNodesAndNonMembersAreRefused() {
        assertThatThrownBy(() -> call(foreign.node("m2").credentials(), NOW)).isInstanceOf(IOException.class);
        assertThatThrownBy(() -> call(trust.node("m2").credentials(), NOW)).isInstanceOf(IOException.class);
    }

    @Test
    void aKindThatIsNotAcceptedIsRefused() {
        var client = trust.holder(PeerName.Kind.CLIENT, "root", NOW);
        assertThatThrownBy(() -> call(client, NOW)).isInstanceOf(IOException.class);
    }

    @Test
    void aClientRefusesAServersExpiredCertificateAndSaysWhatToDo() {
        Throwable failure = catchThrowable(() -> call(null, NOW.plus(LONG)));
        var problem = TlsContexts.problem(failure).orElseThrow();
        assertThat(problem.code()).isEqualTo("certificate_dates");
        assertThat(problem.message()).contains("clock");
    }

    @Test
    void aWorkerCannotImpersonateAMaster() throws IOException {
        served.swap(trust.node("w1").credentials());
        assertThatThrownBy(() -> call(null, NOW)).hasStackTraceContaining("not accepted");
        assertThatThrownBy(() -> join(digest, NOW)).hasStackTraceContaining("not a server certificate");
    }

    @Test
    void aJoinerKnowsTheClusterByItsDigestAndGetsItsAuthority() throws IOException {
        var pinned = new PinnedTrustManager(digest, InstantSource.fixed(NOW));
        assertThat(pinned.authority()).isEmpty();
        server.call(TlsContexts.context(null, pinned), TlsContexts.client(ServerNames.ofCluster(digest)));
        assertThat(pinned.authority()).contains(trust.authority().certificate());
    }

    @Test
    void aJoinerDistinguishesAnotherClusterFromAWrongClock() {
        String other = X509Fingerprint.of(foreign.authority().certificate());
        var stranger =
                TlsContexts.problem(catchThrowable(() -> join(other, NOW))).orElseThrow();
        assertThat(stranger.code()).isEqualTo("authority_unknown");
        assertThat(stranger.message()).contains(other).contains("Nothing was sent");
        var clock = TlsContexts.problem(catchThrowable(() -> join(digest, Instant.EPOCH)))
                .orElseThrow();
        assertThat(clock.code()).isEqualTo("certificate_dates");
    }

    @Test
    void aChainThatIncludesTheCaWithoutItsSignatureIsRefused() {
        TlsCredentials other = foreign.holder(PeerName.Kind.SERVER, "m1", NOW);
        var chain = List.of(other.certificate(), trust.authority().certificate());
        served.swap(new TlsCredentials(other.key(), chain));
        assertThatThrownBy(() -> join(digest, NOW)).hasStackTraceContaining("not from this cluster's CA");
    }

    @Test
    void aCustomCertificateIsServedUnlessSniNamesTheCluster() throws Exception {
        KeyPair rsa = KeyPairGenerator.getInstance("RSA").generateKeyPair();
        X509Certificate provided = ExternalCertificates.certificate(rsa);
        var open = new ReloadableCredentials(new TlsCredentials(rsa.getPrivate(), List.of(provided)));
        try (LoopbackTlsServer two = serving(open)) {
            assertThat(leaf(two.call(client(null, NOW), TlsContexts.client(ServerNames.ofCluster(digest)))))
                    .isEqualTo(own.certificate());
            SSLContext browser = TlsContexts.context(null, new TrustAll());
            assertThat(leaf(two.call(browser, TlsContexts.client(), "vpn.example.com")))
                    .isEqualTo(provided);
            assertThat(leaf(two.call(browser, TlsContexts.client()))).isEqualTo(provided);
        }
    }

    @Test
    void aStrangerNeverGetsTheCaAndNothingOfTheClusterWhileItIsHidden() throws IOException {
        SSLContext stranger = TlsContexts.context(null, new TrustAll());
        var ofOtherCluster = TlsContexts.client(ServerNames.ofCluster(foreign.authorities()));
        assertThat(server.call(stranger, ofOtherCluster).getPeerCertificates()).containsExactly(own.certificate());
        hidden = true;
        SSLContext withoutSession = TlsContexts.context(null, new TrustAll());
        assertThat(server.call(withoutSession, ofOtherCluster).getPeerCertificates())
                .containsExactly(disguise.current().certificate());
        join(digest, NOW);
    }

    @Test
    void theJdksHttpClientReachesAMasterByAddress() throws Exception {
        var context = TlsContexts.context(new ReloadingKeyManager(served), trustManager());
        HttpsServer http = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        http.setHttpsConfigurator(new HttpsConfigurator(context) {
            @Override
            public void configure(HttpsParameters parameters) {
                parameters.setSSLParameters(TlsContexts.openServer());
            }
        });
        http.createContext("/", exchange -> exchange.sendResponseHeaders(204, -1));
        http.start();
        try (HttpClient client = HttpClient.newBuilder()
                .sslContext(client(master.credentials(), NOW))
                .sslParameters(TlsContexts.client(ServerNames.ofCluster(digest)))
                .build()) {
            var uri = URI.create("https://127.0.0.1:" + http.getAddress().getPort() + "/");
            var response = client.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.discarding());
            assertThat(response.statusCode()).isEqualTo(204);
        } finally {
            http.stop(0);
        }
    }

    @Test
    void aNewServersCertificateIsServedWithoutARestart() throws IOException {
        assertThat(leaf(call(null, NOW))).isEqualTo(own.certificate());
        TlsCredentials next = trust.holder(PeerName.Kind.SERVER, "m1", NOW);
        served.swap(next);
        assertThat(leaf(call(null, NOW))).isEqualTo(next.certificate());
    }

    private LoopbackTlsServer serving(@Nullable ReloadableCredentials open) throws IOException {
        var strangers = new ReloadingKeyManager.Strangers(open == null ? served : open, disguise, _ -> hidden);
        var keys = ReloadingKeyManager.ofHttpsPort(served, trust::authorities, strangers);
        return new LoopbackTlsServer(TlsContexts.context(keys, trustManager()), TlsContexts.openServer());
    }

    private HttpsTrustManager trustManager() {
        return new HttpsTrustManager(
                trust::authorities,
                EnumSet.of(PeerName.Kind.NODE),
                new MemberList(Map.of("m2", master.key().pin()), Set.of()),
                InstantSource.fixed(NOW));
    }

    private SSLSession call(@Nullable TlsCredentials as, Instant clock) throws IOException {
        return server.call(client(as, clock), TlsContexts.client(ServerNames.ofCluster(digest)));
    }

    private SSLContext client(@Nullable TlsCredentials as, Instant clock) {
        var trustManager = HttpsTrustManager.ofServers(trust::authorities, InstantSource.fixed(clock));
        return TlsContexts.context(
                as == null ? null : new ReloadingKeyManager(new ReloadableCredentials(as)), trustManager);
    }

    private void join(String expected, Instant clock) throws IOException {
        var pinned = new PinnedTrustManager(expected, InstantSource.fixed(clock));
        server.call(TlsContexts.context(null, pinned), TlsContexts.client(ServerNames.ofCluster(digest)));
    }

    private static X509Certificate leaf(SSLSession session) throws IOException {
        return (X509Certificate) session.getPeerCertificates()[0];
    }

    /** Trusts any server. */
    private static final class TrustAll extends ChainTrustManager {
        @Override
        protected void checkClient(X509Certificate[] chain) {}

        @Override
        protected void checkServer(X509Certificate[] chain, @Nullable String dialled) {}
    }
}
