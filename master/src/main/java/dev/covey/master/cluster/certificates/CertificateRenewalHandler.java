package dev.covey.master.cluster.certificates;

import dev.covey.master.cluster.membership.ObservedNode;
import dev.covey.master.platform.dispatch.AgentSession;
import dev.covey.master.platform.dispatch.DispatchContext;
import dev.covey.model.Resource;
import dev.covey.model.cluster.EventSpec.Severity;
import dev.covey.runtime.control.EffectExecutor;
import dev.covey.wire.v1.FromMaster;
import dev.covey.wire.v1.HeldCertificates;
import dev.covey.wire.v1.Renewal;
import dev.covey.wire.v1.Renewed;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Handles nodes' certificate renewal requests and records the certificates they hold. Not thread-safe. */
final class CertificateRenewalHandler {
    private static final Logger LOG = LoggerFactory.getLogger(CertificateRenewalHandler.class);

    private final DispatchContext context;
    private final NodeCertificateIssuer issuer;

    CertificateRenewalHandler(DispatchContext context, NodeCertificateIssuer issuer) {
        this.context = context;
        this.issuer = issuer;
    }

    /** Records the certificates that a node reports. */
    void held(AgentSession session, HeldCertificates held) {
        String node = session.node();
        Optional<String> name = context.member(node).map(Resource::name);
        if (name.isEmpty()) {
            return; // removed just now
        }
        ReportedCertificates.read(node, name.get(), held)
                .ifPresentOrElse(
                        shown -> context.reports().write(shown.put(node)),
                        () -> session.refuse(
                                "malformed", "The report does not include this node's certificate.", false, null));
    }

    /** Handles a renewal request after confirming leadership. */
    void asked(AgentSession session, Renewal renewal) {
        context.barrier().then(session.key("renewal"), () -> {
            if (session.isOpen() && context.member(session.node()).isPresent()) {
                renew(session, renewal);
            }
        });
    }

    private void renew(AgentSession session, Renewal asked) {
        issuer.renew(session.node(), asked.getSigningRequest().toByteArray(), asked.getMasterKeys())
                .whenComplete((renewed, failure) -> context.mailbox().post(() -> renewed(session, renewed, failure)));
    }

    private void renewed(AgentSession session, @Nullable Renewed renewed, @Nullable Throwable failure) {
        if (renewed != null) {
            session.send(FromMaster.newBuilder().setRenewed(renewed));
        } else if (failure != null) {
            String why = EffectExecutor.problem(failure).message();
            LOG.warn("cannot renew the certificate of node {}: {}", session.node(), why);
            context.event(DispatchContext.nodeEvent(
                    Severity.ALARM,
                    "certificate_refused",
                    session.node(),
                    "The certificate was not renewed. " + ObservedNode.cut(why)));
        }
    }
}
