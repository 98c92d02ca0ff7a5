package dev.covey.node.upgrade;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Verifies OpenPGP signatures with gpgv against the keys in one file. Thread-safe; blocks. */
record ReleaseKeyring(Path file) {
    /** Verifies a detached signature. */
    void verify(byte[] content, byte[] signature) throws IOException {
        gpgv(signature, Optional.of(content));
    }

    /** Verifies a cleartext signature and returns only the text that it covers. */
    String signedText(byte[] message) throws IOException {
        return gpgv(message, Optional.empty());
    }

    private String gpgv(byte[] signature, Optional<byte[]> detached) throws IOException {
        if (!Files.isReadable(file)) {
            throw UpgradePrograms.refused(
                    "The keys that sign releases are missing: there is no %s. Put the output of 'gpg --export KEY' there, on every master."
                            .formatted(file));
        }
        if (Files.readString(file, StandardCharsets.ISO_8859_1).startsWith("-----BEGIN")) {
            throw UpgradePrograms.refused(
                    "The keys in %s are not in binary form. Convert them with 'gpg --dearmor'.".formatted(file));
        }
        Path work = Files.createTempDirectory("covey-gpgv");
        try {
            Path text = work.resolve("text");
            Path status = work.resolve("status");
            Path signed = Files.write(work.resolve("signature"), signature);
            List<Object> command = new ArrayList<>(List.of(
                    "sh",
                    "-c",
                    "exec gpgv --status-fd 3 \"$@\" 3>\"$0\"",
                    status,
                    "--homedir",
                    work,
                    "--weak-digest",
                    "SHA1",
                    "--keyring",
                    file.toAbsolutePath()));
            command.addAll(
                    detached.isPresent()
                            ? List.of(signed, Files.write(text, detached.get()))
                            : List.of("--output", text, signed));
            UpgradePrograms.run(command.toArray());
            // gpgv also exits with 0 if the key has expired or is revoked.
            if (!Files.readString(status, StandardCharsets.ISO_8859_1).contains("\n[GNUPG:] GOODSIG ")) {
                throw new IOException("the key has expired or is revoked");
            }
            return Files.readString(text);
        } catch (IOException e) {
            throw UpgradePrograms.refused(
                    "The release has no valid signature by a key in %s: %s. Nothing was installed."
                            .formatted(file, e.getMessage()));
        } finally {
            UpgradePrograms.run("rm", "-rf", work);
        }
    }
}
