package dev.covey.model.net;

import dev.covey.model.DisplayNames;
import dev.covey.model.FieldChecks;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * The requests that a domain receives. Both parts are safe to write into a configuration file.
 *
 * @param host a DNS name in lower case; a leading {@code *.} stands for exactly one label, as in a certificate
 * @param path a prefix of complete segments, such as {@code /api}; empty for every path
 */
public record SiteAddress(String host, String path) {

    private static final String WILDCARD = "*.";
    private static final Pattern PATH = Pattern.compile("(/(?!\\.{1,2}(/|$))[A-Za-z0-9._~-]+)*");

    public SiteAddress {
        FieldChecks.that(
                isValid(host, path),
                "name",
                "a DNS name with an optional path, such as shop.example.org, *.example.org or example.org/api",
                host + path);
    }

    /** Reads {@code HOST[/PATH]}. The case of the host and a trailing slash do not matter. */
    public static SiteAddress parse(String text) {
        String[] parts = text.replaceFirst("/$", "").split("/", 2);
        return new SiteAddress(parts[0].toLowerCase(Locale.ROOT), parts.length == 1 ? "" : "/" + parts[1]);
    }

    /** Whether the constructor accepts these parts. */
    public static boolean isValid(String host, String path) {
        return DnsName.isValid(host.startsWith(WILDCARD) ? host.substring(WILDCARD.length()) : host)
                && path.length() <= DisplayNames.MAX_LENGTH
                && PATH.matcher(path).matches();
    }

    /** Whether the host stands for many names. */
    public boolean isWildcard() {
        return host.startsWith(WILDCARD);
    }

    /** Whether the host is this name, or a wildcard that includes it. */
    public boolean covers(String name) {
        String lower = name.toLowerCase(Locale.ROOT);
        return host.equals(lower) || host.equals(lower.replaceFirst("^[^.]+", "*"));
    }

    @Override
    public String toString() {
        return host + path;
    }
}
