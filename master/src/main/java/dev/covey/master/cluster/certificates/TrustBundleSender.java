package dev.covey.master.cluster.certificates;

import com.google.protobuf.ByteString;
import dev.covey.master.platform.auth.KeyChange;
import dev.covey.master.platform.dispatch.AgentSession;
import dev.covey.master.platform.dispatch.DispatchContext;
import dev.covey.pki.x509.X509Fingerprint;
import dev.covey.runtime.store.StoreRow;
import dev.covey.runtime.store.StoreView;
import dev.covey.wire.v1.FromMaster;
import dev.covey.wire.v1.Trust;
import java.util.Set;
import java.util.stream.Collectors;

/** Sends nodes the trusted CAs and key rotation requests whenever they change. For one thread. */
final class TrustBundleSender {
    /** The trusted CAs and key rotation request last sent in a session. */
    private static final class SentTrust {
        Trust last = Trust.getDefaultInstance();
    }

    private final DispatchContext context;
    private final NodeCertificateIssuer issuer;
    private long read = -1;
    private Trust common = Trust.getDefaultInstance();

    TrustBundleSender(DispatchContext context, NodeCertificateIssuer issuer) {
        this.context = context;
        this.issuer = issuer;
    }

    /** Sends changed trust bundles after confirming leadership. */
    void sendChanges() {
        StoreView view = context.dependencies().store().view();
        Set<String> changing =
                view.list(KeyChange.PREFIX).stream().map(StoreRow::id).collect(Collectors.toSet());
        changing.stream().filter(node -> hasReplaced(view, node)).forEach(issuer::replaced);
        for (AgentSession session : context.sessions().open()) {
            Trust now = of(session.node(), changing.contains(session.node()), view);
            if (!now.equals(sent(session).last)) {
                context.barrier().then(session.key("trust"), () -> send(session));
            }
        }
    }

    private static boolean hasReplaced(StoreView view, String node) {
        return ObservedCertificates.of(view, node)
                .own()
                .filter(own -> KeyChange.isNext(view, node, own.keyPin()))
                .isPresent();
    }

    /** Sends a node its trust bundle if changed. Leadership must have just been confirmed. */
    void send(AgentSession session) {
        StoreView view = context.dependencies().store().view();
        Trust now = of(session.node(), KeyChange.of(view, session.node()).isPresent(), view);
        if (!now.equals(sent(session).last)) {
            sent(session).last = now;
            session.send(FromMaster.newBuilder().setTrust(now));
        }
    }

    private Trust of(String node, boolean changing, StoreView view) {
        Trust all = common(view);
        return changing
                ? context.member(node)
                        .map(n ->
                                all.toBuilder().setReplaceKey(n.spec().keyPin()).build())
                        .orElse(all)
                : all;
    }

    private Trust common(StoreView view) {
        long written = view.get(ClusterTrust.ROW).map(StoreRow::modRevision).orElse(0L);
        if (written != read) {
            read = written;
            Trust.Builder trust = Trust.newBuilder();
            ClusterTrust.of(view).stream()
                    .flatMap(chosen -> chosen.authorities().certificates().stream())
                    .forEach(c -> trust.addAuthorities(ByteString.copyFrom(X509Fingerprint.der(c))));
            common = trust.build();
        }
        return common;
    }

    private static SentTrust sent(AgentSession session) {
        return session.attachment(SentTrust.class, SentTrust::new);
    }
}
