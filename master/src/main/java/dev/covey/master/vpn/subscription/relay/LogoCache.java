package dev.covey.master.vpn.subscription.relay;

import dev.covey.model.ProblemException;
import dev.covey.model.StoredAt;
import dev.covey.model.cluster.LogoImages;
import dev.covey.pki.secretfile.SecretFile;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the seller's logo once for all users, because it is many times as large as a profile. Disk failures are logged
 * and only lose the saved copy. Thread-safe.
 */
final class LogoCache {
    private static final Logger LOG = LoggerFactory.getLogger(LogoCache.class);

    private final Path file;
    private volatile String logo = "";

    @StoredAt("file/subscription-logo")
    private record SavedLogo(String dataUrl) {}

    LogoCache(Path file) {
        this.file = file;
        try {
            logo = SecretFile.readJson(file, 2 * LogoImages.MAX_BYTES, SavedLogo.class)
                    .map(SavedLogo::dataUrl)
                    .orElse("");
        } catch (ProblemException e) {
            LOG.warn("Cannot read the saved logo: {}", e.getMessage());
        }
    }

    /** Returns the data URL; empty for none. */
    String get() {
        return logo;
    }

    synchronized void put(String dataUrl) {
        if (dataUrl.equals(logo)) {
            return;
        }
        logo = dataUrl;
        try {
            if (dataUrl.isEmpty()) {
                SecretFile.delete(file);
            } else {
                SecretFile.writeJson(file, new SavedLogo(dataUrl));
            }
        } catch (ProblemException e) {
            LOG.warn("Cannot save the logo: {}", e.getMessage());
        }
    }
}
