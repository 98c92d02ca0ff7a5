package dev.covey.model.elastic;

import dev.covey.model.FieldChecks;
import dev.covey.model.Setting;
import dev.covey.model.net.CidrBlock;
import dev.covey.model.net.HostLiterals;
import java.util.List;

/**
 * What the load balancers of an elastic cluster accept from clients.
 *
 * @param requestTimeoutSeconds How long a client may take to send the headers of an HTTP request and the first 32 KB of
 *     its body.
 * @param maxConnectionsPerClient How many connections one IPv4 address or IPv6 /64 may keep open; 0 for no limit.
 * @param trustedProxies Addresses or ranges whose X-Forwarded headers are kept. They are exempt from the connection
 *     limit.
 * @param responseTimeoutSeconds How long an instance may stay silent before or during an HTTP response.
 * @param idleTimeoutSeconds How long a WebSocket or a TCP connection may stay without traffic.
 */
public record ClientPolicy(
        @Setting(byDefault = "10", min = 1, max = 3600, option = "--request-timeout", label = "SECONDS")
        int requestTimeoutSeconds,

        @Setting(byDefault = "500", min = 0, max = 1000000, option = "--max-client-connections")
        int maxConnectionsPerClient,

        @Setting(byDefault = "[]", option = "--trusted-proxy", label = "CIDR")
        List<String> trustedProxies,

        @Setting(
                byDefault = "300",
                min = 1,
                max = MAX_TIMEOUT_SECONDS,
                option = "--response-timeout",
                label = "SECONDS")
        int responseTimeoutSeconds,

        @Setting(byDefault = "3600", min = 1, max = MAX_TIMEOUT_SECONDS, option = "--idle-timeout", label = "SECONDS")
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
