package dev.covey.model.vpn;

import dev.covey.model.FieldChecks;
import dev.covey.model.Problem;
import dev.covey.model.net.HostPort;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * An address that apps get instead of the worker's, such as that of a CDN or a relay.
 *
 * @param serverName the TLS server name to ask for; empty for the inbound's
 * @param httpHost the HTTP host to ask for; empty for the server name
 * @param tls whether this address terminates TLS itself, with a certificate of its own
 * @param overrides the values that replace the inbound's settings at this address, by the settings' names
 */
public record AdvertisedAddress(
        HostPort at, String serverName, String httpHost, boolean tls, Map<String, String> overrides) {
    private static final String FIELD = "advertise";
    private static final Pattern PARAMETER =
            Pattern.compile("(sni|host)=.+|security=tls|(multiplex|position)=[0-9]{1,9}"
                    + "|(displayName|fingerprint|alpn|fragment|xhttpMode)=.{0,1600}");
    private static final Pattern BROKEN_ESCAPE = Pattern.compile("%(?!\\p{XDigit}{2})");
    private static final Pattern SEPARATOR = Pattern.compile("[%&?,\\p{Z}]");
    private static final int MAX_PARTS = 12;

    /** Reads {@code HOST[:PORT][?NAME=VALUE&...]} with percent-encoded values, or throws a {@link Problem.Invalid}. */
    public static AdvertisedAddress parse(String text, int defaultPort) {
        List<String> parts = List.of(text.split("[?&]", MAX_PARTS));
        Map<String, String> own = new HashMap<>();
        Map<String, String> overrides = new HashMap<>();
        for (String parameter : parts.subList(1, parts.size())) {
            FieldChecks.that(
                    PARAMETER.matcher(parameter).matches()
                            && !BROKEN_ESCAPE.matcher(parameter).find(),
                    FIELD,
                    "HOST[:PORT][?sni=NAME&host=NAME&security=tls], with any of displayName, position, fingerprint,"
                            + " alpn, multiplex, fragment and xhttpMode as further parameters",
                    text);
            String[] pair = parameter.split("=", 2);
            if (pair[0].matches("sni|host|security")) {
                FieldChecks.host(FIELD, pair[1]);
                own.put(pair[0], pair[1]);
            } else {
                overrides.put(pair[0], URLDecoder.decode(pair[1].replace("+", "%2B"), StandardCharsets.UTF_8));
            }
        }
        return new AdvertisedAddress(
                HostPort.parse(FIELD, parts.getFirst(), defaultPort),
                own.getOrDefault("sni", ""),
                own.getOrDefault("host", ""),
                own.containsKey("security"),
                Map.copyOf(overrides));
    }

    /** Percent-encodes only what separates parameters or the items of a list, so that names stay readable. */
    public static String escaped(String value) {
        return SEPARATOR
                .matcher(value)
                .replaceAll(found ->
                        URLEncoder.encode(found.group(), StandardCharsets.UTF_8).replace("+", "%20"));
    }

    /** Returns the text of an address without the parameters that override {@link ConnectionOptions}. */
    public static String withoutOptions(String text) {
        return text.replaceAll("[?&](fingerprint|alpn|multiplex|fragment|xhttpMode)=[^?&]*", "")
                .replaceFirst("[?&]", "?");
    }

    /** Returns an inbound's protocol and transport as apps see them at this address. */
    public ProtocolStack applyTo(ProtocolStack stack) {
        return tls ? stack.behindTls() : stack;
    }

    /** Returns an inbound's options at this address, or refuses an invalid override with a problem. */
    public ConnectionOptions applyTo(ConnectionOptions options) {
        return new ConnectionOptions(
                overrides.getOrDefault("fingerprint", options.fingerprint()),
                override("alpn")
                        .map(list -> list.isEmpty() ? List.<String>of() : List.of(list.split(",")))
                        .orElse(options.alpn()),
                override("multiplex").map(Integer::valueOf).orElse(options.multiplex()),
                overrides.getOrDefault("fragment", options.fragment()),
                overrides.getOrDefault("xhttpMode", options.xhttpMode()),
                options.xhttpPadding(),
                options.xhttpExtra(),
                options.salamander());
    }

    /** Returns how apps list this address, or refuses an invalid override with a problem. */
    public InboundListing applyTo(InboundListing listing) {
        return new InboundListing(
                listing.listed(),
                overrides.getOrDefault("displayName", listing.displayName()),
                override("position").map(Integer::valueOf).orElse(listing.position()));
    }

    private Optional<String> override(String setting) {
        return Optional.ofNullable(overrides.get(setting));
    }
}
