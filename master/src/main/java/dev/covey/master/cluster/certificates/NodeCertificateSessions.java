package dev.covey.master.cluster.certificates;

import dev.covey.master.platform.auth.KeyChange;
import dev.covey.master.platform.dispatch.AgentSession;
import dev.covey.master.platform.dispatch.DispatchContext;
import dev.covey.master.platform.dispatch.DispatchFeature;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.RowMutation;
import dev.covey.runtime.store.StoreRow;
import dev.covey.runtime.store.StoreView;
import dev.covey.wire.v1.FromAgent;
import dev.covey.wire.v1.Register;
import java.time.Instant;
import java.util.Set;

/**
 * Sends nodes the trusted CAs, renews their certificates and stores the certificates that they report. For the
 * dispatcher's thread.
 */
public final class NodeCertificateSessions implements DispatchFeature {
    private final DispatchContext context;
    private final TrustBundleSender trusts;
    private final CertificateRenewalHandler renewals;

    public NodeCertificateSessions(DispatchContext context, NodeCertificateIssuer issuer) {
        this.context = context;
        this.trusts = new TrustBundleSender(context, issuer);
        this.renewals = new CertificateRenewalHandler(context, issuer);
    }

    @Override
    public void itemsLoaded(Resources resources) {
        context.isolation().run(() -> forgetCertificates(resources.view()));
    }

    @Override
    public void nodeDeleted(String node) {
        context.reports().write(new RowMutation.Delete(KeyChange.row(node)));
        forgetCertificates(context.resources().view());
    }

    @Override
    public void opened(AgentSession session, Register register) {
        trusts.send(session);
    }

    @Override
    public void received(AgentSession session, FromAgent message) {
        if (message.hasRenewal()) {
            renewals.asked(session, message.getRenewal());
        } else if (message.hasHeld()) {
            renewals.held(session, message.getHeld());
        }
    }

    @Override
    public void everySecond() {
        trusts.sendChanges();
    }

    /** Deletes the certificate reports of removed nodes once they have expired. */
    private void forgetCertificates(StoreView view) {
        Set<String> nodes = Set.copyOf(view.ids(CoreKinds.NODE));
        Instant now = context.dependencies().time().now();
        for (StoreRow row : view.list(ObservedCertificates.PREFIX)) {
            if (!nodes.contains(row.id()) && ObservedCertificates.read(row).isOver(now)) {
                context.reports().write(new RowMutation.Delete(row.key()));
            }
        }
    }
}
