package dev.covey.model.guests.storage;

import dev.covey.model.FieldChecks;
import dev.covey.model.ProblemException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The checksum that an image's publisher states, such as {@code sha256:9f86…}.
 *
 * @param algorithm {@code sha256} or {@code sha512}
 * @param hex lower-case
 */
public record ImageChecksum(String algorithm, String hex) {

    private static final Pattern FORMAT = Pattern.compile("sha256:[0-9a-f]{64}|sha512:[0-9a-f]{128}");

    /** Reads {@code ALGORITHM:HEX}; throws a {@link ProblemException} for anything else. */
    public static ImageChecksum parse(String text) {
        String lower = text.toLowerCase(Locale.ROOT);
        FieldChecks.that(
                FORMAT.matcher(lower).matches(),
                "checksum",
                "sha256: and 64 hexadecimal digits, or sha512: and 128",
                text);
        int colon = lower.indexOf(':');
        return new ImageChecksum(lower.substring(0, colon), lower.substring(colon + 1));
    }

    /** Returns a digest of this algorithm, to be filled with the image. */
    public MessageDigest newDigest() {
        try {
            return MessageDigest.getInstance(algorithm.replace("sha", "SHA-"));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256 and SHA-512", e);
        }
    }

    /** Returns why the content of a filled digest is not the expected one; empty if it is. */
    public Optional<String> mismatch(MessageDigest filled) {
        String found = HexFormat.of().formatHex(filled.digest());
        return found.equals(hex)
                ? Optional.empty()
                : Optional.of("Checksum mismatch: the image has %2$s:%3$s, not %1$s. Nothing was imported."
                        .formatted(this, algorithm, found));
    }

    @Override
    public String toString() {
        return algorithm + ":" + hex;
    }
}
