package dev.covey.node.worker;

import dev.covey.master.cluster.certificates.acme.AcmeClient;
import dev.covey.master.cluster.certificates.acme.PublicCertificate;
import dev.covey.master.platform.server.EmbeddedHttpServer;
import dev.covey.master.platform.server.ListenerPolicy;
import dev.covey.model.ProblemException;
import dev.covey.model.cluster.AcmeSettings;
import dev.covey.model.net.HostLiterals;
import dev.covey.node.context.NodeContext;
import dev.covey.node.https.AcmeChallengeListener;
import dev.covey.pki.identity.CertificateFiles;
import dev.covey.pki.identity.RenewalSchedule;
import dev.covey.pki.identity.TlsCredentials;
import dev.covey.pki.seal.SecretSealer;
import dev.covey.pki.secretfile.SecretFile;
import dev.covey.pki.x509.HostNames;
import dev.covey.pki.x509.P256Key;
import dev.covey.pki.x509.PemCodec;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The ACME certificate of a former master, whose name is in users' subscription URLs. The node presents the masters'
 * shared certificate only until it has ordered a certificate for its own name. Other workers order nothing. For one
 * thread.
 */
final class WorkerAcmeCertificate {

    private static final Logger LOG = LoggerFactory.getLogger(WorkerAcmeCertificate.class);
    private static final String INHERITED = "acme-inherited.pem";

    /** ACME services allow only a few failures an hour. */
    private static final Duration RETRY = Duration.ofHours(1);

    private final NodeContext context;
    private final Path inherited;
    private final Path own;
    private final Path account;
    private long notBefore;
    private Optional<String> warning = Optional.empty();

    WorkerAcmeCertificate(NodeContext context) {
        this.context = context;
        this.inherited = context.directory().pki().resolve(INHERITED);
        this.own = inherited.resolveSibling("acme.pem");
        this.account = inherited.resolveSibling("acme-account.key");
        this.notBefore = context.clock().nanos();
    }

    /** Saves the masters' certificate on a master that is about to become a worker. */
    static void inherit(NodeContext context, PublicCertificate shared, SecretSealer sealer) {
        SecretFile.write(
                context.directory().pki().resolve(INHERITED),
                shared.chain() + sealer.openText(PublicCertificate.ROW, shared.key()));
    }

    /** Reads the certificate to present, if this node has one. */
    Optional<TlsCredentials> load() {
        return Stream.of(inherited, own)
                .filter(Files::exists)
                .findFirst()
                .map(file -> CertificateFiles.load(file, file));
    }

    /** Says why the last order failed. */
    Optional<String> warning() {
        return warning;
    }

    /** Orders a certificate if one is due, which may block for minutes. */
    void renew(Optional<AcmeSettings> settings, String name) throws InterruptedException {
        boolean newAddress = HostLiterals.isAddress(name)
                && load().filter(held -> HostNames.cover(held.certificate(), name))
                        .isEmpty();
        if (settings.isEmpty() || newAddress) {
            Stream.of(inherited, own).filter(Files::exists).forEach(SecretFile::delete);
            warning = Optional.empty();
        } else if (isDue(name) && context.clock().nanos() - notBefore >= 0) {
            notBefore = context.clock().nanos() + RETRY.toNanos();
            try {
                SecretFile.write(own, order(settings.get(), name));
                SecretFile.delete(inherited);
                warning = Optional.empty();
            } catch (ProblemException | UncheckedIOException e) {
                warning = Optional.of(
                        "It cannot renew the certificate for subscription links to " + name + ". " + e.getMessage());
                LOG.warn("Cannot order a certificate for {}: {}", name, e.getMessage());
            }
        }
    }

    private boolean isDue(String name) {
        return Files.exists(inherited)
                || load().map(TlsCredentials::certificate)
                        .filter(leaf -> RenewalSchedule.due(leaf, context.clock()) || !HostNames.cover(leaf, name))
                        .isPresent();
    }

    /** Port 80 is open only during the order. */
    private String order(AcmeSettings settings, String name) throws InterruptedException {
        P256Key key = SecretFile.readText(account, PemCodec.MAX_LENGTH)
                .map(P256Key::readPem)
                .orElseGet(P256Key::generate);
        SecretFile.write(account, key.pem());
        Optional<String> thumbprint = Optional.of(AcmeClient.thumbprint(key));
        var listen = new EmbeddedHttpServer.Listen(
                context.node().listen(),
                AcmeChallengeListener.HTTP,
                Optional.empty(),
                AcmeChallengeListener.BOUNDS,
                ListenerPolicy.terse(List::of));
        try (EmbeddedHttpServer _ = EmbeddedHttpServer.start(
                listen,
                request -> AcmeChallengeListener.answer(request, thumbprint),
                context.clock(),
                context.tasks())) {
            AcmeClient.Issued issued = new AcmeClient(settings, key).order(List.of(name));
            return issued.chain() + issued.key().pem();
        }
    }
}
