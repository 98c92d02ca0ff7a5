package dev.covey.agent.elastic.balancer.haproxy;

import dev.covey.model.elastic.BackendPolicy;
import dev.covey.model.elastic.BackendPolicy.ProxyProtocol;
import dev.covey.wire.v1.BackendItem;
import dev.covey.wire.v1.BalancerItem;
import java.util.ArrayList;
import java.util.List;

/** Generates the backend section of one load balancer: how HAProxy checks the members and connects to them. */
final class BackendSection {

    /** HTTP/1.1 requires a host, and most frameworks accept this one by default. */
    private static final String FALLBACK_HOST = "localhost";

    private final BalancerItem balancer;
    private final BackendPolicy policy;

    BackendSection(BalancerItem balancer) {
        this.balancer = balancer;
        this.policy = policy(balancer.getBackend()).orHealthHost(FALLBACK_HOST);
    }

    /**
     * Returns the section. Its rules expect that {@link ClientRules} have set the forwarded headers.
     *
     * @param members only healthy ones: HAProxy uses them before their first check
     */
    List<String> lines(String name, List<HaproxyRuntimeApi.Server> members) {
        List<String> rules = new ArrayList<>();
        // Not leastconn: members that refuse connections have the fewest, so all retries would go to them.
        rules.add("balance roundrobin");
        rules.add("timeout check " + policy.healthTimeoutSeconds() + "s");
        rules.addAll(balancer.getHttp() ? http(name) : tcp());
        rules.add("default-server " + serverOptions());
        members.forEach(
                each -> rules.add("server %s %s weight %s".formatted(each.name(), each.address(), each.weight())));
        List<String> lines = new ArrayList<>(List.of("backend " + name));
        lines.addAll(BackendTimeouts.lines(balancer));
        rules.forEach(rule -> lines.add("    " + rule));
        return lines;
    }

    /**
     * Returns the options of each server; one that is added at run time inherits none. A failed check is repeated
     * sooner, and two mark the member down.
     */
    String serverOptions() {
        String check =
                "check inter %ds fastinter 250ms downinter 1s fall 2 rise 1".formatted(policy.healthIntervalSeconds());
        return switch (policy.proxyProtocol()) {
            case OFF -> check;
            case V1 -> check + " send-proxy check-send-proxy";
            case V2 -> check + " send-proxy-v2 check-send-proxy";
        };
    }

    /** Describes the last check of a server that is down; empty if it has had none. */
    String failedCheck(HaproxyRuntimeApi.Server server) {
        if (server.isUp() || server.lastCheck().isEmpty()) {
            return "";
        }
        return balancer.getHealthPath().isEmpty()
                ? server.lastCheck()
                : "GET %s with Host %s got '%s', not %s"
                        .formatted(
                                balancer.getHealthPath(),
                                policy.healthHost(),
                                server.lastCheck(),
                                policy.healthStatus());
    }

    /**
     * Connections to members are not reused. A request on a pooled connection to a machine that lost power would hang
     * in TCP retransmission, whereas a failed connect is retried for every method. {@code tcp-ut} is no remedy: servers
     * added at run time cannot have it.
     */
    private List<String> http(String name) {
        List<String> rules = new ArrayList<>(List.of("option http-server-close", "http-reuse never"));
        rules.addAll(RetryRules.lines(name));
        rules.addAll(StickySessions.lines(balancer));
        if (!balancer.getHealthPath().isEmpty()) {
            rules.add("option httpchk");
            rules.add("http-check send meth GET uri %s ver HTTP/1.1 hdr Host %s"
                    .formatted(balancer.getHealthPath(), policy.healthHost()));
            rules.add("http-check expect status " + policy.healthStatus());
        }
        return rules;
    }

    /**
     * The full-length mask turns the IPv4-mapped addresses of a dual-stack port into plain ones. HAProxy 3.0 would also
     * turn {@code ::1} into {@code 0.0.0.1}.
     */
    private List<String> tcp() {
        return policy.proxyProtocol() == ProxyProtocol.OFF
                ? List.of()
                : List.of(
                        "tcp-request content set-src src,ipmask(32,128) unless { src ::1 }",
                        "tcp-request content set-dst dst,ipmask(32,128) unless { dst ::1 }");
    }

    /** Validates the settings again, because they go into a configuration file. */
    private static BackendPolicy policy(BackendItem item) {
        BackendPolicy usual = BackendPolicy.DEFAULT;
        return new BackendPolicy(
                item.getHealthHost(),
                item.getHealthStatus().isEmpty() ? usual.healthStatus() : item.getHealthStatus(),
                item.getHealthIntervalSeconds() == 0 ? usual.healthIntervalSeconds() : item.getHealthIntervalSeconds(),
                item.getHealthTimeoutSeconds() == 0 ? usual.healthTimeoutSeconds() : item.getHealthTimeoutSeconds(),
                !item.getStickyCookie().isEmpty(),
                switch (item.getProxyProtocol()) {
                    case 1 -> ProxyProtocol.V1;
                    case 2 -> ProxyProtocol.V2;
                    default -> ProxyProtocol.OFF;
                });
    }
}
