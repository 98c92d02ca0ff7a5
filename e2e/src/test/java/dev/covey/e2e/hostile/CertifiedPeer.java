package dev.covey.e2e.hostile;

import dev.covey.master.platform.version.FeatureLevel;
import dev.covey.model.cluster.nodes.NodeLink;
import dev.covey.model.cluster.nodes.NodePorts;
import dev.covey.node.bootstrap.NodeJoiner;
import dev.covey.node.bootstrap.NodePlan;
import dev.covey.node.directory.DataDirectory;
import dev.covey.pki.identity.IdentityDirectory;
import dev.covey.pki.identity.TlsCredentials;
import dev.covey.pki.join.JoinString;
import dev.covey.pki.tls.ExpectedPeer;
import dev.covey.pki.tls.MemberPolicy;
import dev.covey.pki.tls.MemberTrustManager;
import dev.covey.pki.tls.ReloadableCredentials;
import dev.covey.pki.tls.ReloadingKeyManager;
import dev.covey.pki.tls.TlsContexts;
import dev.covey.pki.tls.TrustEvents;
import dev.covey.pki.x509.TrustBundle;
import dev.covey.runtime.net.FreePorts;
import dev.covey.runtime.time.Clock;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/** A machine with a certificate: that of a worker which joined in earnest, or of another cluster. */
record CertifiedPeer(TlsCredentials shown, TrustBundle authorities) {

    private static final int OTHER_PORTS = FreePorts.block();

    /** Joins as a worker of which nothing runs. */
    static CertifiedPeer joined(Path directory, String joinString) {
        DataDirectory data = new DataDirectory(directory);
        var _ = new NodeJoiner(
                        Clock.system(), FeatureLevel.latest().minVersion().toString(), _ -> {})
                .join(
                        JoinString.parse(joinString),
                        data,
                        new NodePlan(
                                "mallory",
                                "",
                                List.of(new NodeLink(0, "127.0.0.1", 0)),
                                "127.0.0.1",
                                NodePorts.at(OTHER_PORTS),
                                "127.0.0.1",
                                Optional.empty(),
                                Optional.empty()));
        var identity = new IdentityDirectory(data.pki()).load().orElseThrow();
        return new CertifiedPeer(identity.credentials(), identity.authorities());
    }

    /** Its side of mutual TLS; it trusts whoever its cluster's authority vouches for. */
    SSLContext tls() {
        return TlsContexts.context(
                new ReloadingKeyManager(new ReloadableCredentials(shown)),
                new MemberTrustManager(
                        () -> authorities,
                        _ -> MemberPolicy.allowed(),
                        ExpectedPeer.any(),
                        TrustEvents.none(),
                        InstantSource.system()));
    }
}
