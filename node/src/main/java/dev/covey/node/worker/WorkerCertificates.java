package dev.covey.node.worker;

import dev.covey.master.cluster.certificates.acme.PublicCertificate;
import dev.covey.master.vpn.subscription.relay.MasterChannel;
import dev.covey.master.vpn.subscription.relay.RelayProtocol;
import dev.covey.master.vpn.subscription.relay.RelayProtocol.AcmeReply;
import dev.covey.model.ProblemException;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.json.Json;
import dev.covey.model.net.HostLiterals;
import dev.covey.node.context.NodeContext;
import dev.covey.node.https.ReloadingTlsCertificate;
import dev.covey.node.https.SelfSignedCertificate;
import dev.covey.pki.seal.SecretSealer;
import dev.covey.pki.tls.ReloadableCredentials;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.StoreView;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The certificate that a worker presents to apps: the one from {@code --tls-cert}, else the one from ACME, else a
 * self-signed one. {@link #refresh} is for one thread.
 */
public final class WorkerCertificates {

    private static final Logger LOG = LoggerFactory.getLogger(WorkerCertificates.class);

    /** A new public address or ACME setting takes effect within this time. */
    private static final Duration RENEW_AFTER = Duration.ofMinutes(10);

    private final NodeContext context;
    private final MasterChannel masters;
    private final SelfSignedCertificate selfSigned;
    private final WorkerAcmeCertificate acme;
    private final ReloadableCredentials issued;
    private final Optional<ReloadingTlsCertificate> provided;
    private long dueAt;

    WorkerCertificates(NodeContext context, MasterChannel masters) {
        this.context = context;
        this.masters = masters;
        this.selfSigned = new SelfSignedCertificate(context);
        this.acme = new WorkerAcmeCertificate(context);
        this.issued = new ReloadableCredentials(selfSigned.shown().current());
        this.dueAt = context.clock().nanos();
        load();
        this.provided = ReloadingTlsCertificate.of(context.node(), issued);
    }

    /**
     * Keeps the ACME certificate on a master that is about to give up its keys, so that its first handshake as a worker
     * depends on no other node.
     */
    public static void inherit(NodeContext context, StoreView view) {
        try {
            Optional<PublicCertificate> shared = PublicCertificate.of(view)
                    .filter(held ->
                            hasOwnName(new Resources(view), context.node().nodeId(), held));
            if (context.node().certificate().isEmpty() && shared.isPresent()) {
                SecretSealer sealer =
                        new SecretSealer(context.store().masterKeys().sealKeys(), context.ids()::secret);
                WorkerAcmeCertificate.inherit(context, shared.get(), sealer);
            }
        } catch (ProblemException e) {
            LOG.warn("Cannot prepare the certificate for subscription links: {}", e.getMessage());
        }
    }

    private static boolean hasOwnName(Resources resources, String node, PublicCertificate shared) {
        String name = resources.require(CoreKinds.NODE, node).spec().publicAddress();
        Stream<String> taken = Stream.concat(
                resources.ownCluster().stream().flatMap(cluster -> cluster.spec().stableAddress().hosts().stream()),
                resources.list(CoreKinds.NODE).stream()
                        .filter(other -> other.spec().master() && !other.id().equals(node))
                        .flatMap(other -> other.spec().hosts().stream()));
        return (!HostLiterals.isAddress(name) || shared.covers(name)) && taken.noneMatch(name::equalsIgnoreCase);
    }

    /** The credentials for clients that do not ask for the cluster's own. */
    ReloadableCredentials shown() {
        return provided.map(ReloadingTlsCertificate::shown).orElse(issued);
    }

    /** Renews what is due, and reports what an operator must fix. Call it every few seconds. */
    void refresh(Consumer<List<String>> warnings) {
        provided.ifPresent(ReloadingTlsCertificate::reloadIfChanged);
        if (context.clock().nanos() - dueAt >= 0) {
            selfSigned.renewIfDue();
            masters.call(RelayProtocol.ACME, Json.object(), AcmeReply.class).ifPresent(this::accept);
            warnings.accept(acme.warning().stream().toList());
        }
    }

    private void accept(AcmeReply reply) {
        dueAt = context.clock().nanos() + RENEW_AFTER.toNanos();
        try {
            acme.renew(reply.acme(), reply.publicAddress());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return;
        }
        load();
    }

    private void load() {
        try {
            issued.swap(acme.load().orElseGet(selfSigned.shown()::current));
        } catch (ProblemException e) {
            LOG.warn("Cannot read the certificate for subscription links: {}", e.getMessage());
        }
    }
}
