package dev.covey.model.net;

import dev.covey.model.FieldChecks;
import dev.covey.model.SealedSecret;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A DNS name that Covey keeps current with dynamic updates (RFC 2136), signed with a shared TSIG key (RFC 8945).
 *
 * @param name fully qualified, lowercase, without the trailing dot
 * @param server the primary server of the name's zone
 * @param keyName the key's name on that server
 * @param algorithm such as {@code hmac-sha256}
 * @param secret the key in base64, sealed
 */
public record DnsName(String name, HostPort server, String keyName, String algorithm, SealedSecret secret) {

    /** The default DNS port. */
    public static final int PORT = 53;

    private static final int MAX_LENGTH = 180;

    private static final Pattern NAME =
            Pattern.compile("([a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?\\.)+[a-z]([a-z0-9-]{0,61}[a-z0-9])?");

    private static final Pattern KEY_NAME = Pattern.compile("[A-Za-z0-9_-][A-Za-z0-9._-]{0,253}");
    private static final Pattern ALGORITHM = Pattern.compile("hmac-sha(256|384|512)");

    public DnsName {
        check("name", name);
        FieldChecks.that(
                KEY_NAME.matcher(keyName).matches() && !keyName.contains(".."),
                "keyName",
                "the name of the key on the DNS server",
                keyName);
        FieldChecks.that(
                ALGORITHM.matcher(algorithm).matches(),
                "algorithm",
                "hmac-sha256, hmac-sha384 or hmac-sha512",
                algorithm);
    }

    /** Returns these settings for this name or a subdomain, otherwise empty. The server may still reject it. */
    public Optional<DnsName> of(String other) {
        return other.equals(name) || other.endsWith("." + name)
                ? Optional.of(new DnsName(other, server, keyName, algorithm, secret))
                : Optional.empty();
    }

    /** Whether {@link #check} accepts a name. */
    public static boolean isValid(String name) {
        return name.length() <= MAX_LENGTH && NAME.matcher(name).matches();
    }

    /** Validates that a name is fully qualified and short enough to prepend a label. */
    public static void check(String field, String name) {
        FieldChecks.that(isValid(name), field, "a full DNS name in lower case, such as covey.example.org", name);
    }
}
