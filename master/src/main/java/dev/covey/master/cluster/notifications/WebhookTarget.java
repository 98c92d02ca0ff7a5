package dev.covey.master.cluster.notifications;

import dev.covey.model.FieldChecks;
import dev.covey.model.net.HostLiterals;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Optional;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * A webhook's URL and secret.
 *
 * @param secret a Telegram bot's token, or a signing secret in the form of Standard Webhooks: {@code whsec_} and 24-64
 *     bytes in base64
 */
public record WebhookTarget(URI url, String secret) {
    private static final String PREFIX = "whsec_";
    private static final int MAX_URL = 2048;

    /**
     * Parses a URL and a signing secret.
     *
     * @throws dev.covey.model.ProblemException if either is invalid; the message omits both, as they are secret
     */
    public static WebhookTarget of(String url, String secret) {
        return new WebhookTarget(url(url), PREFIX + Base64.getEncoder().encodeToString(key(secret)));
    }

    /** Like {@link #of}, for the address of Telegram's Bot API and a bot's token. */
    static WebhookTarget ofBot(String url, String token) {
        URI api = url(url.endsWith("/") ? url.substring(0, url.length() - 1) : url);
        FieldChecks.require(
                api.getRawQuery() == null && !api.getPath().matches(".*/bot[0-9]+:.*"),
                "url",
                "must be only the address of the Bot API, such as %s.".formatted(TelegramSender.DEFAULT_API));
        FieldChecks.require(
                token.strip().matches("[0-9]{1,20}:[\\w-]{20,128}"),
                "secret",
                "must be a bot's token from @BotFather: digits, a colon and about 35 more characters.");
        return new WebhookTarget(api, token.strip());
    }

    /** Parses the output of {@link #sealable}. */
    static WebhookTarget opened(String text) {
        String[] parts = text.split(" ", 2);
        return new WebhookTarget(url(parts[0]), parts[1]);
    }

    /** Returns the URL and secret as one string for sealing. */
    public String sealable() {
        return url + " " + secret();
    }

    boolean isBot() {
        return !secret.startsWith(PREFIX);
    }

    private static URI url(String text) {
        Optional<URI> url = parsed(text).filter(WebhookTarget::isSafe);
        FieldChecks.require(
                url.isPresent() && text.length() <= MAX_URL,
                "url",
                "must be an address such as https://example.org/hook. Plain http is allowed only to this"
                        + " machine itself.");
        return url.orElseThrow();
    }

    private static Optional<URI> parsed(String text) {
        try {
            return Optional.of(new URI(text));
        } catch (URISyntaxException e) {
            return Optional.empty();
        }
    }

    private static boolean isSafe(URI url) {
        return url.getHost() != null
                && url.getRawUserInfo() == null
                && url.getRawFragment() == null
                && ("https".equals(url.getScheme())
                        || ("http".equals(url.getScheme()) && HostLiterals.isLoopback(url.getHost())));
    }

    private static byte[] key(String secret) {
        byte[] key = {};
        if (secret.startsWith(PREFIX)) {
            try {
                key = Base64.getDecoder()
                        .decode(secret.substring(PREFIX.length()).strip());
            } catch (IllegalArgumentException e) {
                // rejected by the length check below
            }
        }
        FieldChecks.require(
                key.length >= 24 && key.length <= 64, "secret", "must be whsec_ followed by 24-64 bytes in base64.");
        return key;
    }

    /** Returns the receiver's host name or address. */
    public String host() {
        return url.getHost().replaceAll("[\\[\\]]", "");
    }

    /** Returns the value of the signature header. */
    String sign(String id, long seconds, byte[] body) {
        return "v1," + Base64.getEncoder().encodeToString(hmac(key(secret), id + "." + seconds + ".", body));
    }

    /** Remnawave signs the body alone, with the secret's text as the key. */
    String signAsRemnawave(byte[] body) {
        return HexFormat.of().formatHex(hmac(secret.getBytes(StandardCharsets.UTF_8), "", body));
    }

    private static byte[] hmac(byte[] key, String prefix, byte[] body) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(key, "HmacSHA256"));
            mac.update(prefix.getBytes(StandardCharsets.UTF_8));
            return mac.doFinal(body);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Shows only the host, since the URL and key are secret. */
    @Override
    public String toString() {
        return "Target[" + host() + "]";
    }
}
