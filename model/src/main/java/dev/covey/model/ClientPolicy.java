package dev.covey.model;

import java.util.List;

/**
 * What the load balancers of an elastic cluster accept from clients.
 *
 * @param requestTimeoutSeconds how long a client may take to send the headers of an HTTP request and the first 16 KB of
 *     its body
 * @param maxConnectionsPerClient open connections from one IPv4 address or IPv6 /64; 0 for no limit
 * @param trustedProxies addresses or CIDR ranges whose forwarded headers are kept, and which are exempt from the
 *     connection limit
 */
public record ClientPolicy(int requestTimeoutSeconds, int maxConnectionsPerClient, List<String> trustedProxies) {

    /** For a load balancer that faces the internet. */
    public static final ClientPolicy DEFAULT = new ClientPolicy(10, 500, List.of());

    private static final int MAX_TRUSTED_PROXIES = 100;

    public ClientPolicy {
        FieldChecks.range("requestTimeoutSeconds", requestTimeoutSeconds, 1, 3600);
        FieldChecks.range("maxConnectionsPerClient", maxConnectionsPerClient, 0, 1_000_000);
        FieldChecks.maxCount("trustedProxies", trustedProxies.size(), MAX_TRUSTED_PROXIES);
        for (String proxy : trustedProxies) {
            String text = String.valueOf(proxy);
            FieldChecks.that(isRange(text), "trustedProxies", "an IP address or a range such as 192.0.2.0/24", text);
        }
        trustedProxies = List.copyOf(trustedProxies);
    }

    private static boolean isRange(String text) {
        return CidrBlock.tryParse(text).isPresent()
                && (!text.contains(".") || HostLiterals.isCanonicalIpv4(text.split("/", 2)[0]));
    }
}
