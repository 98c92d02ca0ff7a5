package dev.covey.model.elastic;

import dev.covey.model.FieldChecks;
import dev.covey.model.net.CidrBlock;
import dev.covey.model.net.HostLiterals;
import java.util.List;

/**
 * What the load balancers of an elastic cluster accept from clients.
 *
 * @param requestTimeoutSeconds how long a client may take to send the headers of an HTTP request and the first 32 KB of
 *     its body
 * @param maxConnectionsPerClient open connections from one IPv4 address or IPv6 /64; 0 for no limit
 * @param trustedProxies addresses or CIDR ranges whose forwarded headers are kept, and which are exempt from the
 *     connection limit
 * @param responseTimeoutSeconds how long an instance may stay silent before or during an HTTP response
 * @param idleTimeoutSeconds how long a WebSocket or a TCP connection may stay without traffic
 */
public record ClientPolicy(
        int requestTimeoutSeconds,
        int maxConnectionsPerClient,
        List<String> trustedProxies,
        int responseTimeoutSeconds,
        int idleTimeoutSeconds) {

    /** For a load balancer that faces the internet. */
    public static final ClientPolicy DEFAULT = new ClientPolicy(10, 500, List.of());

    private static final int MAX_TRUSTED_PROXIES = 100;
    private static final int MAX_TIMEOUT_SECONDS = 7 * 86_400;

    /** Creates a policy with the default response and idle timeouts. */
    public ClientPolicy(int requestTimeoutSeconds, int maxConnectionsPerClient, List<String> trustedProxies) {
        this(requestTimeoutSeconds, maxConnectionsPerClient, trustedProxies, 300, 3600);
    }

    public ClientPolicy {
        FieldChecks.range("requestTimeoutSeconds", requestTimeoutSeconds, 1, 3600);
        FieldChecks.range("responseTimeoutSeconds", responseTimeoutSeconds, 1, MAX_TIMEOUT_SECONDS);
        FieldChecks.range("idleTimeoutSeconds", idleTimeoutSeconds, 1, MAX_TIMEOUT_SECONDS);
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
