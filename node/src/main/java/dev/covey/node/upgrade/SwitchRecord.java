package dev.covey.node.upgrade;

import dev.covey.model.StoredAt;
import dev.covey.node.directory.DataDirectory;
import dev.covey.pki.secretfile.SecretFile;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;

/**
 * A node's last change of version. The file outlives the node's process, and the releases before and after this one
 * read it too.
 *
 * @param from the installation that the node ran from
 * @param to the installation to run
 * @param expires when a switch without an outcome, as after a power failure, counts as failed
 * @param outcome absent while the switch runs; afterwards the reason why it failed, or an empty text on success
 */
@StoredAt("file/switch")
record SwitchRecord(
        String attempt, String from, String to, int timeoutSeconds, Instant expires, Optional<String> outcome) {
    static final String INTERRUPTED = "Its restart was interrupted.";

    private static final int MAX_BYTES = 256 << 10;

    static Optional<SwitchRecord> read(DataDirectory directory) {
        return SecretFile.readJson(file(directory), MAX_BYTES, SwitchRecord.class);
    }

    private static Path file(DataDirectory directory) {
        return directory.upgrade().resolve("switch.json");
    }

    void write(DataDirectory directory) {
        SecretFile.ensurePrivateDirectory(directory.upgrade());
        SecretFile.writeJson(file(directory), this);
    }

    SwitchRecord ended(String failure) {
        return new SwitchRecord(attempt, from, to, timeoutSeconds, expires, Optional.of(failure));
    }

    boolean isRunning(Instant now) {
        return outcome.isEmpty() && now.isBefore(expires);
    }

    /** Returns why it failed; empty while it runs and after a success. */
    String failure(Instant now) {
        return outcome.orElse(isRunning(now) ? "" : INTERRUPTED);
    }
}
