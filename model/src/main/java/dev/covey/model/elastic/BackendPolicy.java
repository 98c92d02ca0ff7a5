package dev.covey.model.elastic;

import dev.covey.model.Copyable;
import dev.covey.model.FieldChecks;
import dev.covey.model.Setting;
import java.util.stream.Stream;

/**
 * How the load balancers of an elastic cluster check its instances, connect to them and treat their responses.
 *
 * @param healthHost The Host header of health checks; empty for the first domain.
 * @param healthStatus The statuses that pass a health check, such as 200-399,401.
 * @param healthIntervalSeconds The time between the checks of a healthy instance.
 * @param healthTimeoutSeconds How long an instance may take to answer a check.
 * @param stickySessions Whether a cookie keeps each browser on one instance. Only for HTTP.
 * @param proxyProtocol The PROXY header that gives instances the client's address. Only for TCP.
 * @param http2 Whether the instances speak HTTP/2 without TLS, as gRPC servers do.
 * @param compression Whether text responses are compressed with gzip. Only for HTTP.
 * @param accessLog Whether the logs include each request. Only for HTTP.
 */
@Copyable
public record BackendPolicy(
        @Setting(byDefault = "\"\"", label = "HOST") String healthHost,
        @Setting(byDefault = "\"200-399\"", label = "CODES") String healthStatus,

        @Setting(byDefault = "1", min = 1, max = 300, option = "--health-interval", label = "SECONDS")
        int healthIntervalSeconds,

        @Setting(byDefault = "5", min = 1, max = 60, option = "--health-timeout", label = "SECONDS")
        int healthTimeoutSeconds,

        @Setting(byDefault = "false", option = "--sticky") boolean stickySessions,
        @Setting(byDefault = "\"off\"", label = "off|v1|v2") ProxyProtocol proxyProtocol,
        @Setting(byDefault = "false") boolean http2,
        @Setting(byDefault = "false") boolean compression,
        @Setting(byDefault = "false") boolean accessLog)
        implements BackendPolicyBuilder.With {

    /** The time-out is long because marking a slow, overloaded instance down would shift its load to the others. */
    public static final BackendPolicy DEFAULT =
            new BackendPolicy("", "200-399", 1, 5, false, ProxyProtocol.OFF, false, false, false);

    private static final String STATUS_RANGE = "[2-5][0-9]{2}(-[2-5][0-9]{2})?";

    /** The versions of the PROXY protocol. */
    public enum ProxyProtocol {
        OFF,
        V1,
        V2
    }

    public BackendPolicy {
        checkHostAndStatus(healthHost, healthStatus);
        FieldChecks.range("healthIntervalSeconds", healthIntervalSeconds, 1, 300);
        FieldChecks.range("healthTimeoutSeconds", healthTimeoutSeconds, 1, 60);
    }

    static void checkHostAndStatus(String healthHost, String healthStatus) {
        FieldChecks.that(
                healthHost.matches("([A-Za-z0-9][A-Za-z0-9._-]{0,252}(:[0-9]{1,5})?)?"),
                "healthHost",
                "a host name such as shop.example.org",
                healthHost);
        FieldChecks.that(
                healthStatus.matches("%1$s(,%1$s){0,9}".formatted(STATUS_RANGE))
                        && Stream.of(healthStatus.split(",", -1)).allMatch(BackendPolicy::ascends),
                "healthStatus",
                "up to ten statuses or ranges from 200 to 599, such as 200-399,401",
                healthStatus);
    }

    /** Returns a copy whose checks send this host, unless one is set. */
    public BackendPolicy orHealthHost(String host) {
        return withHealthHost(healthHost.isEmpty() ? host : healthHost);
    }

    /** Refuses the settings that would have no effect on a listener. */
    void checkFits(boolean http, String healthPath) {
        String needsPath = "needs a health path. Without one, checks only connect.";
        FieldChecks.require(healthHost.isEmpty() || !healthPath.isEmpty(), "healthHost", needsPath);
        FieldChecks.require(
                healthStatus.equals(DEFAULT.healthStatus) || !healthPath.isEmpty(), "healthStatus", needsPath);
        FieldChecks.require(http || !stickySessions, "stickySessions", "cannot be used with protocol tcp.");
        FieldChecks.require(http || !compression, "compression", "cannot be used with protocol tcp.");
        FieldChecks.require(http || !accessLog, "accessLog", "cannot be used with protocol tcp.");
        FieldChecks.require(
                !http || proxyProtocol == ProxyProtocol.OFF,
                "proxyProtocol",
                "needs protocol tcp. With http, X-Forwarded-For has the client's address.");
    }

    private static boolean ascends(String range) {
        return range.substring(0, 3).compareTo(range.substring(range.length() - 3)) <= 0;
    }
}
