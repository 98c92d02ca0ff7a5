package dev.covey.master.vpn.imported;

import dev.covey.model.ProblemException;
import dev.covey.model.Sha256Digests;
import dev.covey.model.json.Json;
import dev.covey.model.vpn.PanelSpec;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import tools.jackson.databind.JsonNode;

/**
 * The verified claims of a token that Marzban or PasarGuard has signed. Neither stores its tokens. There are three
 * forms: a payload with ten characters of SHA-256(payload + secret), a JWT, and PasarGuard's payload with a dot and an
 * HMAC.
 *
 * @param term names the user; see {@link LinkIdentity#terms}
 */
record SignedToken(String term, Instant issuedAt) {
    private static final int SIGNATURE_LENGTH = 10;
    private static final Pattern BY_NAME = Pattern.compile("([^,]+),(\\d{1,12})");
    private static final Pattern BY_NUMBER = Pattern.compile("v[23],(\\d{1,18}),(\\d{1,12})");

    /** Returns the claims if the panel would have accepted the token's form and signature. */
    static Optional<SignedToken> verify(String token, String secret, PanelSpec.Software software, Instant now) {
        int dot = token.lastIndexOf('.');
        try {
            if (dot < 0) {
                return shortForm(token, secret, software);
            }
            String signed = token.substring(0, dot);
            if (!Sha256Digests.constantTimeEquals(encode(hmac(secret, signed)), token.substring(dot + 1))) {
                return Optional.empty();
            }
            return signed.contains(".")
                    ? jwt(signed.substring(signed.indexOf('.') + 1), software, now)
                    : claims(signed, software).filter(_ -> software == PanelSpec.Software.PASARGUARD);
        } catch (IllegalArgumentException | DateTimeException | ProblemException _) {
            return Optional.empty();
        }
    }

    private static Optional<SignedToken> shortForm(String token, String secret, PanelSpec.Software software) {
        String payload = token.substring(0, Math.max(0, token.length() - SIGNATURE_LENGTH));
        byte[] digest = Sha256Digests.sha256(Json.utf8(payload + secret));
        Predicate<String> signs =
                text -> Sha256Digests.constantTimeEquals(payload + text.substring(0, SIGNATURE_LENGTH), token);
        return signs.test(encode(digest))
                        || (software == PanelSpec.Software.PASARGUARD
                                && signs.test(HexFormat.of().formatHex(digest)))
                ? claims(payload, software)
                : Optional.empty();
    }

    private static Optional<SignedToken> claims(String payload, PanelSpec.Software software) {
        String text = new String(Base64.getUrlDecoder().decode(payload), StandardCharsets.UTF_8);
        Matcher number = BY_NUMBER.matcher(text);
        if (software == PanelSpec.Software.PASARGUARD && number.matches()) {
            return Optional.of(new SignedToken(
                    LinkIdentity.NUMBER + number.group(1), Instant.ofEpochSecond(Long.parseLong(number.group(2)))));
        }
        Matcher name = BY_NAME.matcher(text);
        return name.matches()
                ? Optional.of(named(name.group(1), Long.parseLong(name.group(2)), software))
                : Optional.empty();
    }

    /** The header is not read: only HS256 was verified. An administrator's token differs only in its access. */
    private static Optional<SignedToken> jwt(String payload, PanelSpec.Software software, Instant now) {
        JsonNode claims = Json.readObject(Base64.getUrlDecoder().decode(payload));
        boolean valid = claims.path("access").asString("").equals("subscription")
                && claims.path("iat").isNumber()
                && (!claims.has("exp") || claims.path("exp").asLong(0) > now.getEpochSecond());
        return valid
                ? Optional.of(named(
                        claims.path("sub").asString(""), claims.path("iat").asLong(0), software))
                : Optional.empty();
    }

    /** Remnawave has adapted the names of users who came from Marzban to its own rules. */
    private static SignedToken named(String name, long seconds, PanelSpec.Software software) {
        String stored = software == PanelSpec.Software.REMNAWAVE
                ? "%-6s".formatted(name).replaceAll("[^\\w-]", "_")
                : name;
        return new SignedToken(LinkIdentity.NAME + stored, Instant.ofEpochSecond(seconds));
    }

    private static String encode(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    private static byte[] hmac(String secret, String text) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(Json.utf8(secret), "HmacSHA256"));
            return mac.doFinal(Json.utf8(text));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java platform has HmacSHA256", e);
        }
    }
}
