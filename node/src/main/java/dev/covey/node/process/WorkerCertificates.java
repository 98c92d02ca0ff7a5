package dev.covey.node.process;

import dev.covey.master.cluster.certificates.PublicCertificate;
import dev.covey.master.vpn.subscription.relay.MasterChannel;
import dev.covey.master.vpn.subscription.relay.RelayCertificateOrder;
import dev.covey.master.vpn.subscription.relay.RelayProtocol;
import dev.covey.master.vpn.subscription.relay.RelayProtocol.CertificateReply;
import dev.covey.master.vpn.subscription.relay.RelayProtocol.CertificateRequest;
import dev.covey.model.ProblemException;
import dev.covey.node.directory.NodeFile;
import dev.covey.pki.ca.CertificateTemplate;
import dev.covey.pki.identity.MasterKeys;
import dev.covey.pki.identity.TlsCredentials;
import dev.covey.pki.seal.SecretSealer;
import dev.covey.pki.secretfile.SecretFile;
import dev.covey.pki.tls.ReloadableCredentials;
import dev.covey.pki.x509.PemCodec;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.StoreView;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The certificate that a worker shows to apps: the one from {@code --tls-cert}, else the one from ACME, else one from
 * the cluster's authority. A master chooses in the same order, so an app that trusted the node as a master still trusts
 * it. {@link #refresh} is for one thread.
 */
final class WorkerCertificates {

    private static final Logger LOG = LoggerFactory.getLogger(WorkerCertificates.class);
    private static final String FILE = "relay.crt";

    /** A new public address or ACME setting takes effect within this time. */
    private static final Duration RENEW_AFTER = Duration.ofMinutes(10);

    private final NodeContext context;
    private final MasterChannel masters;
    private final Path file;
    private final WorkerAcmeCertificate acme;
    private final ReloadableCredentials issued;
    private final Optional<ReloadingTlsCertificate> provided;
    private long dueAt;

    WorkerCertificates(NodeContext context, MasterChannel masters) {
        this.context = context;
        this.masters = masters;
        this.file = context.directory().pki().resolve(FILE);
        this.acme = new WorkerAcmeCertificate(context);
        this.issued = new ReloadableCredentials(context.store().member().current());
        this.dueAt = context.clock().nanos();
        load();
        this.provided = ReloadingTlsCertificate.of(context.node(), issued);
    }

    /**
     * Prepares the certificates on a master that is about to give up its keys, so that its first handshake as a worker
     * depends on no other node.
     */
    static void inherit(NodeContext context, StoreView view) {
        NodeFile node = context.node();
        try {
            MasterKeys keys = context.store().masterKeys();
            CertificateTemplate order = RelayCertificateOrder.of(
                    new Resources(view),
                    node.clusterId(),
                    node.nodeId(),
                    context.store().serverKey().publicKey());
            var chain = keys.authority().issue(order, context.clock().instant(), context.ids()::secret);
            SecretFile.write(context.directory().pki().resolve(FILE), PemCodec.text(chain));
            if (node.certificate().isEmpty() && !order.dnsNames().isEmpty()) {
                SecretSealer sealer = new SecretSealer(keys.sealKeys(), context.ids()::secret);
                PublicCertificate.of(view).ifPresent(shared -> WorkerAcmeCertificate.inherit(context, shared, sealer));
            }
        } catch (ProblemException e) {
            LOG.warn("Cannot prepare the certificate for subscription links: {}", e.getMessage());
        }
    }

    /** The credentials for clients that do not ask for the cluster's own. */
    ReloadableCredentials shown() {
        return provided.map(ReloadingTlsCertificate::shown).orElse(issued);
    }

    /** Renews what is due, and reports what an operator must fix. Call it every few seconds. */
    void refresh(Consumer<List<String>> warnings) {
        provided.ifPresent(ReloadingTlsCertificate::reloadIfChanged);
        if (context.clock().nanos() - dueAt >= 0) {
            CertificateRequest request = CertificateRequest.of(context.store().serverKey());
            masters.call(RelayProtocol.CERTIFICATE, request, CertificateReply.class)
                    .ifPresent(this::accept);
            warnings.accept(acme.warning().stream().toList());
        }
    }

    private void accept(CertificateReply reply) {
        dueAt = context.clock().nanos() + RENEW_AFTER.toNanos();
        SecretFile.write(file, reply.chain());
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
            acme.load().or(this::fromCluster).ifPresent(issued::swap);
        } catch (ProblemException e) {
            LOG.warn("Cannot read the certificate for subscription links: {}", e.getMessage());
        }
    }

    private Optional<TlsCredentials> fromCluster() {
        return SecretFile.readText(file, PemCodec.MAX_LENGTH)
                .map(PemCodec::certificates)
                .map(chain -> new TlsCredentials(context.store().serverKey().privateKey(), chain));
    }
}
