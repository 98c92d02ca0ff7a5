package dev.covey.node.https;

import dev.covey.model.ProblemException;
import dev.covey.node.context.NodeContext;
import dev.covey.pki.ca.PlaceholderCertificate;
import dev.covey.pki.identity.TlsCredentials;
import dev.covey.pki.secretfile.SecretFile;
import dev.covey.pki.tls.ReloadableCredentials;
import dev.covey.pki.x509.PemCodec;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The certificate that a node presents to unauthenticated clients when it has no certificate from a public CA. The
 * certificate names only the node's public address. It has the same key as the cluster's certificate for the same port.
 * {@link #renewIfDue} is for one thread.
 */
public final class SelfSignedCertificate {

    private static final Logger LOG = LoggerFactory.getLogger(SelfSignedCertificate.class);
    private static final Duration LIFE = Duration.ofDays(365);

    private final NodeContext context;
    private final Path file;
    private final ReloadableCredentials shown;

    public SelfSignedCertificate(NodeContext context) {
        this.context = context;
        this.file = context.directory().pki().resolve("self-signed.crt");
        this.shown = new ReloadableCredentials(credentials(stored().orElseGet(this::create)));
    }

    public ReloadableCredentials shown() {
        return shown;
    }

    /** Replaces the certificate if it is not valid now. */
    public void renewIfDue() {
        if (!isValid(shown.current().certificate())) {
            shown.swap(credentials(create()));
        }
    }

    private Optional<X509Certificate> stored() {
        try {
            return SecretFile.readText(file, PemCodec.MAX_LENGTH)
                    .map(text -> PemCodec.certificates(text).getFirst())
                    .filter(this::isValid)
                    .filter(PlaceholderCertificate::isCurrent)
                    .filter(stored -> stored.getPublicKey()
                            .equals(context.store().serverKey().publicKey()));
        } catch (ProblemException e) {
            return Optional.empty();
        }
    }

    private boolean isValid(X509Certificate certificate) {
        Instant now = context.clock().instant();
        return !now.isBefore(certificate.getNotBefore().toInstant())
                && now.isBefore(certificate.getNotAfter().toInstant());
    }

    private X509Certificate create() {
        X509Certificate created = PlaceholderCertificate.of(
                context.store().serverKey(),
                context.node().publicAddress(),
                context.clock().instant(),
                LIFE);
        try {
            SecretFile.write(file, PemCodec.text(List.of(created)));
        } catch (ProblemException e) {
            LOG.warn("Cannot save {}: {}", file, e.getMessage());
        }
        return created;
    }

    private TlsCredentials credentials(X509Certificate certificate) {
        return new TlsCredentials(context.store().serverKey().privateKey(), List.of(certificate));
    }
}
