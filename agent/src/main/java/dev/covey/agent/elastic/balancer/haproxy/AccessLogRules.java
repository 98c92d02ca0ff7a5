package dev.covey.agent.elastic.balancer.haproxy;

import dev.covey.wire.v1.BalancerItem;
import java.util.List;

/**
 * Generates the lines that make HAProxy report requests to {@link AccessLogs}. A process whose load balancers keep no
 * access log gets none of them.
 */
final class AccessLogRules {

    /** The agent's socket, in the directory of the process. */
    static final String SOCKET = "access.sock";

    /** HAProxy never waits for the agent: it drops lines when the ring is full. */
    private static final String RING = """
            ring access
                format raw
                maxlen 1024
                size 262144
                timeout connect 1s
                timeout server 1h
                server agent unix@/proc/self/cwd/../%s\
            """.formatted(SOCKET);

    /** The first word names the load balancer. The query is left out, because it often holds a secret. */
    private static final String FORMAT =
            "%[var(txn.balancer)] %[date,utime(%FT%TZ)] %[var(txn.client)] %ST %B %Ta %s %HM %[var(txn.url)]";

    private AccessLogRules() {}

    static boolean isEnabled(BalancerItem balancer) {
        return balancer.getHttp() && balancer.getBackend().getAccessLog();
    }

    /** Returns the section through which a process sends its lines. */
    static List<String> ring(List<BalancerItem> balancers) {
        return balancers.stream().anyMatch(AccessLogRules::isEnabled) ? List.of(RING) : List.of();
    }

    /** Returns the lines of a frontend. It logs only the requests that then pass the rules of {@link #site}. */
    static List<String> frontend(List<BalancerItem> balancers) {
        return balancers.stream().anyMatch(AccessLogRules::isEnabled)
                ? List.of(
                        "log ring@access format raw local0",
                        "log-format '" + FORMAT + "'",
                        "http-request set-log-level silent")
                : List.of();
    }

    /** Returns the first rules for the requests of one load balancer. They need the ACL {@code trusted}. */
    static List<String> site(BalancerItem balancer) {
        return isEnabled(balancer)
                ? List.of(
                        "http-request set-log-level info",
                        "http-request set-var(txn.balancer) str(%s)".formatted(balancer.getId()),
                        "http-request set-var(txn.url) base",
                        "http-request set-var(txn.client) var(sess.client)",
                        "http-request set-var(txn.client) req.hdr_ip(x-forwarded-for,-1) if trusted")
                : List.of();
    }
}
