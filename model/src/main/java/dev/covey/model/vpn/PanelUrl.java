package dev.covey.model.vpn;

import dev.covey.model.FieldChecks;
import dev.covey.model.claims.SharedPorts;
import dev.covey.model.net.HostLiterals;
import dev.covey.model.net.HostPort;
import java.net.URL;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * An address under which another VPN panel served subscriptions. An imported subscription URL is this URL, a slash and
 * a token.
 *
 * @param host in lower case; {@code *} stands for any text within one label
 * @param path its segments; empty for the root
 * @param format the subscription format that this path always serves
 */
public record PanelUrl(boolean tls, String host, int port, List<String> path, Optional<String> format) {
    private static final String FIELD = "urls";
    private static final Pattern URL =
            Pattern.compile("(https?)://([^/?]+)((?:/[^/?#%\\s]+)*)/?(?:\\?format=([a-z0-9-]+))?");

    /** Reads a URL, or refuses it with a problem. */
    public static PanelUrl parse(String text) {
        FieldChecks.text(FIELD, text, 1, 400);
        Matcher parts = URL.matcher(text);
        FieldChecks.that(parts.matches(), FIELD, "like http[s]://HOST[:PORT][/PATH][?format=FORMAT]", text);
        boolean tls = parts.group(1).equals("https");
        String authority = parts.group(2).toLowerCase(Locale.ROOT);
        FieldChecks.require(authority.indexOf('*') == authority.lastIndexOf('*'), FIELD, "can have one * in a host.");
        HostPort server = HostPort.parse(FIELD, authority.replace('*', 'x'), tls ? SharedPorts.TLS : SharedPorts.HTTP);
        return new PanelUrl(
                tls,
                authority.contains("*") ? authority.substring(0, server.host().length()) : server.host(),
                server.port(),
                Stream.of(parts.group(3).split("/", -1)).skip(1).toList(),
                Optional.ofNullable(parts.group(4)));
    }

    /** Returns whether a host name or address is this URL's. */
    public boolean hasHost(String name) {
        return host.contains("*")
                ? name.toLowerCase(Locale.ROOT).matches(HostLiterals.hostPattern(host))
                : HostLiterals.same(host, name);
    }

    /** Returns whether only a proxy on the node itself uses this URL. */
    public boolean isLoopback() {
        return host.equals("127.0.0.1") || host.equals("localhost");
    }
}
