package dev.covey.node.https;

import dev.covey.model.ProblemException;
import dev.covey.node.directory.NodeFile;
import dev.covey.pki.identity.CertificateFiles;
import dev.covey.pki.tls.ReloadableCredentials;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The certificate from {@code --tls-cert}, reloaded when its files change. While the files cannot be read, the node
 * keeps presenting the previous certificate. If they have never been read, the node presents its own certificate. Safe
 * from any thread.
 */
public final class ReloadingTlsCertificate {

    /** How often the files are checked for changes. */
    public static final Duration POLL_INTERVAL = Duration.ofSeconds(5);

    private static final Logger LOG = LoggerFactory.getLogger(ReloadingTlsCertificate.class);

    private final Path certificate;
    private final Path key;
    private final ReloadableCredentials own;
    private final ReloadableCredentials shown;
    private String stamp = "";
    private boolean loaded;

    private ReloadingTlsCertificate(Path certificate, Path key, ReloadableCredentials own) {
        this.certificate = certificate;
        this.key = key;
        this.own = own;
        this.shown = new ReloadableCredentials(own.current());
        reloadIfChanged();
    }

    /** Returns the node's configured certificate, if any; {@code own} is the fallback. */
    public static Optional<ReloadingTlsCertificate> of(NodeFile node, ReloadableCredentials own) {
        return node.certificate()
                .flatMap(certificate -> node.certificateKey()
                        .map(key -> new ReloadingTlsCertificate(Path.of(certificate), Path.of(key), own)));
    }

    /** Returns the certificate for clients that do not request the cluster's internal one. */
    public ReloadableCredentials shown() {
        return shown;
    }

    /** Reloads the files if they have changed. */
    public synchronized void reloadIfChanged() {
        if (!loaded) {
            shown.swap(own.current());
        }
        String found = stamp(certificate) + stamp(key);
        if (found.equals(stamp)) {
            return;
        }
        stamp = found;
        try {
            shown.swap(CertificateFiles.load(certificate, key));
            loaded = true;
            LOG.info("The certificate {} is presented to clients from now on.", certificate);
        } catch (ProblemException e) {
            // Often only one of the two files has been written yet; the next change triggers a
            // retry.
            LOG.error(
                    "{} {} is presented meanwhile.",
                    e.getMessage(),
                    loaded ? "The previous certificate" : "The node's own certificate");
        }
    }

    private static String stamp(Path file) {
        try {
            return Files.getLastModifiedTime(file) + "/" + Files.size(file) + "/" + file.toRealPath();
        } catch (IOException e) {
            return "none/";
        }
    }
}
