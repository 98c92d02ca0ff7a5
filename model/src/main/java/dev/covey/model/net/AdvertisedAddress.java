package dev.covey.model.net;

import dev.covey.model.FieldChecks;
import dev.covey.model.Problem;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * An address that apps get instead of the worker's, such as that of a CDN or a relay.
 *
 * @param serverName the TLS server name to ask for; empty for the inbound's
 * @param httpHost the HTTP host to ask for; empty for the server name
 * @param tls whether this address terminates TLS itself, with a certificate of its own
 */
public record AdvertisedAddress(HostPort at, String serverName, String httpHost, boolean tls) {

    private static final String FIELD = "advertise";

    /** Reads {@code HOST[:PORT][?sni=NAME&host=NAME&security=tls]}, or throws a {@link Problem.Invalid}. */
    public static AdvertisedAddress parse(String text, int defaultPort) {
        List<String> parts = List.of(text.split("[?&]", 5));
        Map<String, String> options = new HashMap<>();
        for (String option : parts.subList(1, parts.size())) {
            FieldChecks.that(
                    option.matches("(sni|host)=.+|security=tls"),
                    FIELD,
                    "HOST[:PORT][?sni=NAME&host=NAME&security=tls]",
                    text);
            String[] pair = option.split("=", 2);
            FieldChecks.host(FIELD, pair[1]);
            options.put(pair[0], pair[1]);
        }
        return new AdvertisedAddress(
                HostPort.parse(FIELD, parts.getFirst(), defaultPort),
                options.getOrDefault("sni", ""),
                options.getOrDefault("host", ""),
                options.containsKey("security"));
    }
}
