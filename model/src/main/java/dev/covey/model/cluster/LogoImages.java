package dev.covey.model.cluster;

import dev.covey.model.FieldChecks;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Encodes and validates a seller's logo. A logo is a data URL (RFC 2397), so that the subscription page loads nothing
 * from a host that could be blocked or could log the users. Thread-safe.
 */
public final class LogoImages {
    /** The size of the largest image, before it is encoded. */
    public static final int MAX_BYTES = 32 * 1024;

    /** How a file of each media type starts. Browsers run no scripts of an SVG file that they show as an image. */
    private static final Map<String, Pattern> SIGNATURES = Map.of(
            "image/png", Pattern.compile("\\x89PNG"),
            "image/jpeg", Pattern.compile("\\xff\\xd8\\xff"),
            "image/webp", Pattern.compile("(?s)RIFF....WEBP"),
            "image/svg+xml", Pattern.compile("(?s)(?:\\xef\\xbb\\xbf)?\\s*(?:<[?!].*?)?<svg"));

    private LogoImages() {}

    /** Returns the data URL of a file, or refuses the field if the file is too large or not an image. */
    public static String dataUrl(String field, byte[] image) {
        FieldChecks.require(image.length <= MAX_BYTES, field, "must be an image of at most 32 KiB.");
        String content = new String(image, StandardCharsets.ISO_8859_1);
        String type = SIGNATURES.entrySet().stream()
                .filter(each -> each.getValue().matcher(content).lookingAt())
                .map(Map.Entry::getKey)
                .findAny()
                .orElse("");
        FieldChecks.require(!type.isEmpty(), field, "must be a PNG, JPEG, WebP or SVG image.");
        return "data:" + type + ";base64," + Base64.getEncoder().encodeToString(image);
    }

    static void check(String field, String url) {
        FieldChecks.require(
                decode(url).filter(image -> dataUrl(field, image).equals(url)).isPresent(),
                field,
                "must be a data URL whose type matches the image, such as 'data:image/png;base64,iVBOR…'.");
    }

    private static Optional<byte[]> decode(String url) {
        try {
            return Optional.of(Base64.getDecoder().decode(url.substring(url.indexOf(',') + 1)));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
