package dev.covey.dist.node;

import dev.covey.dist.directory.NodeFile;
import dev.covey.master.rows.PublicCertificate;
import dev.covey.master.subscription.relay.MasterChannel;
import dev.covey.master.subscription.relay.RelayCertificateOrder;
import dev.covey.master.subscription.relay.RelayProtocol;
import dev.covey.master.subscription.relay.RelayProtocol.CertificateReply;
import dev.covey.master.subscription.relay.RelayProtocol.CertificateRequest;
import dev.covey.model.ProblemException;
import dev.covey.pki.ca.CertificateTemplate;
import dev.covey.pki.identity.TlsCredentials;
import dev.covey.pki.identity.MasterKeys;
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
 * The certificate that a worker shows to apps: the one from {@code --tls-cert}, else the one from
 * ACME, else one from the cluster's authority. A master chooses in the same order, so an app that
 * trusted the node as a master still trusts it. {@link #refresh} is for one thread.
 */
final class WorkerCertificates {

    private static final Logger LOG = LoggerFactory.getLogger(WorkerCertificates.class);
    private static final String FILE = "relay.crt";

    /** A new public address or ACME setting takes effect within this time. */
    private static final Duration RENEW_AFTER = Duration.ofMinutes(10);

    private final Surroundings around;
    private final MasterChannel masters;
    private final Path file;
    private final WorkerAcmeCertificate acme;
    private final ReloadableCredentials issued;
    private final Optional<BoughtCertificate> bought;
    private long dueAt;

    WorkerCertificates(Surroundings around, MasterChannel masters) {
        this.around = around;
        this.masters = masters;
        this.file = around.directory().pki().resolve(FILE);
        this.acme = new WorkerAcmeCertificate(around);
        this.issued = new ReloadableCredentials(around.identity().member().current());
        this.dueAt = around.clock().nanos();
        load();
        this.bought = BoughtCertificate.of(around.node(), issued);
    }

    /**
     * Prepares the certificates on a master that is about to give up its keys, so that its first
     * handshake as a worker depends on no other node.
     */
    static void inherit(Surroundings around, StoreView view) {
        NodeFile node = around.node();
        try {
            MasterKeys keys = around.identity().masterKeys();
            CertificateTemplate order =
                    RelayCertificateOrder.of(
                            new Resources(view),
                            node.clusterId(),
                            node.nodeId(),
                            around.identity().serverKey().publicKey());
            var chain =
                    keys.authority().issue(order, around.clock().instant(), around.ids()::secret);
            SecretFile.write(around.directory().pki().resolve(FILE), PemCodec.text(chain));
            if (node.certificate().isEmpty() && !order.dnsNames().isEmpty()) {
                SecretSealer sealer = new SecretSealer(keys.sealKeys(), around.ids()::secret);
                PublicCertificate.of(view)
                        .ifPresent(shared -> WorkerAcmeCertificate.inherit(around, shared, sealer));
            }
        } catch (ProblemException e) {
            LOG.warn("Cannot prepare the certificate for subscription links: {}", e.getMessage());
        }
    }

    /** The credentials for clients that do not ask for the cluster's own. */
    ReloadableCredentials shown() {
        return bought.map(BoughtCertificate::shown).orElse(issued);
    }

    /** Renews what is due, and reports what an operator must fix. Call it every few seconds. */
    void refresh(Consumer<List<String>> warnings) {
        bought.ifPresent(BoughtCertificate::look);
        if (around.clock().nanos() - dueAt >= 0) {
            CertificateRequest request = CertificateRequest.of(around.identity().serverKey());
            masters.call(RelayProtocol.CERTIFICATE, request, CertificateReply.class)
                    .ifPresent(this::accept);
            warnings.accept(acme.warning().stream().toList());
        }
    }

    private void accept(CertificateReply reply) {
        dueAt = around.clock().nanos() + RENEW_AFTER.toNanos();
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
                .map(chain -> new TlsCredentials(around.identity().serverKey().privateKey(), chain));
    }
}
