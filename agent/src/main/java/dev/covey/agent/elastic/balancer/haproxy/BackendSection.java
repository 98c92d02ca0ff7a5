package dev.covey.agent.elastic.balancer.haproxy;

import dev.covey.model.FieldChecks;
import dev.covey.model.elastic.BackendPolicy;
import dev.covey.model.elastic.BackendPolicy.ProxyProtocol;
import dev.covey.model.elastic.DomainSpec;
import dev.covey.model.elastic.HealthCheck;
import dev.covey.wire.v1.BackendItem;
import dev.covey.wire.v1.BalancerItem;
import dev.covey.wire.v1.EarlierCheckItem;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Generates the backend section of one load balancer: how HAProxy checks the members and connects to them. */
final class BackendSection {

    /** HTTP/1.1 requires a host, and most frameworks accept this one by default. */
    private static final String FALLBACK_HOST = "localhost";

    /**
     * HAProxy must close an idle connection before the application does, because a POST that meets a closing connection
     * cannot be retried. The shortest keep-alive timeout among common servers is Gunicorn's 2 s. HAProxy has no idle
     * timeout for its pool: it closes half of the surplus connections after each purge delay. So a single connection
     * lasts about three delays, and each doubling of the pool adds about one more.
     *
     * <p>A thread takes another thread's idle connection rather than open a second one. Spare connections would be
     * closed after each delay and opened again, which halves the rate with many sites.
     */
    private static final String POOL = " pool-max-conn -1 pool-purge-delay 100ms pool-low-conn 1";

    /** Event streams and gRPC are left out, because each of their messages must arrive at once. */
    private static final String COMPRESSED_TYPES = "text/html text/plain text/css text/csv text/xml text/javascript"
            + " application/javascript application/json application/ld+json application/manifest+json application/xml"
            + " application/rss+xml application/atom+xml application/wasm image/svg+xml";

    /**
     * Sends the connection preface with an empty SETTINGS frame, and expects the server's SETTINGS frame (RFC 9113,
     * 3.4). An HTTP/1 server fails this. A gRPC server passes it, although it answers no GET.
     */
    private static final List<String> HTTP2_CHECK = List.of(
            "option tcp-check",
            "tcp-check connect",
            "tcp-check send-binary 505249202a20485454502f322e300d0a0d0a534d0d0a0d0a000000040000000000",
            "tcp-check expect min-recv 9 on-error \"The instance does not speak HTTP/2\" rbinary ^......0400");

    private final BalancerItem balancer;
    private final BackendPolicy policy;
    private final HealthCheck check;
    private final List<EarlierCheckItem> earlierChecks;

    BackendSection(BalancerItem balancer) {
        this.balancer = balancer;
        this.policy = policy(balancer.getBackend()).orHealthHost(FALLBACK_HOST);
        this.check = new HealthCheck(balancer.getHealthPath(), policy.healthHost(), policy.healthStatus());
        this.earlierChecks = balancer.getBackend().getEarlierChecksList();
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
        rules.add(checkTimeout());
        rules.addAll(balancer.getHttp() ? http(name) : tcp());
        if (balancer.getBackend().getHoldsRequests()) {
            rules.addAll(HoldRules.lines(name, balancer.getHttp()));
        }
        rules.add("default-server " + serverOptions());
        members.forEach(each -> rules.add("server %s %s weight %s%s"
                .formatted(
                        each.name(),
                        each.address(),
                        each.weight(),
                        checker(name, each.name())
                                .map(" no-check track "::concat)
                                .orElse(""))));
        List<String> lines = new ArrayList<>(List.of("backend " + name));
        lines.addAll(BackendTimeouts.lines(balancer));
        rules.forEach(rule -> lines.add("    " + rule));
        for (int i = 0; i < earlierChecks.size(); i++) {
            lines.add("backend " + checkBackend(name, i));
            checkerRules(earlierChecks.get(i), members).forEach(rule -> lines.add("    " + rule));
        }
        return lines;
    }

    /**
     * A backend has only one check. So an earlier check gets a backend without traffic, whose servers the members
     * track. HAProxy cannot track a server that is added at run time. So each member has one from the start, which gets
     * its address when the member is added.
     */
    private List<String> checkerRules(EarlierCheckItem earlier, List<HaproxyRuntimeApi.Server> members) {
        List<String> rules = new ArrayList<>(List.of(checkTimeout(), "default-server " + serverOptions()));
        rules.addAll(checkRules(check(earlier)));
        for (String instance : earlier.getInstancesList()) {
            FieldChecks.id("instance", instance);
            String address = members.stream()
                    .filter(member -> member.name().equals(instance))
                    .map(HaproxyRuntimeApi.Server::address)
                    .findFirst()
                    .orElse("127.0.0.1:1 disabled");
            rules.add("server %s %s".formatted(instance, address));
        }
        return rules;
    }

    /** Returns the server that runs the check of a member with an earlier check, as {@code BACKEND/SERVER}. */
    Optional<String> checker(String backend, String instance) {
        return earlierCheckOf(instance)
                .map(earlier -> checkBackend(backend, earlierChecks.indexOf(earlier)) + "/" + instance);
    }

    private static String checkBackend(String backend, int index) {
        return backend + ".check" + index;
    }

    private Optional<EarlierCheckItem> earlierCheckOf(String instance) {
        return earlierChecks.stream()
                .filter(earlier -> earlier.getInstancesList().contains(instance))
                .findFirst();
    }

    private String checkTimeout() {
        return "timeout check " + policy.healthTimeoutSeconds() + "s";
    }

    /** Returns the options of a server that is added at run time, and has a {@link #checker}. */
    String trackingOptions(String checker) {
        return "track " + checker + httpOptions();
    }

    private String httpOptions() {
        return POOL + (policy.http2() ? " proto h2" : "");
    }

    /**
     * Returns the options of each server; one that is added at run time inherits none. A failed check is repeated
     * sooner, and two mark the member down.
     */
    String serverOptions() {
        String check = "check inter %ds fastinter 250ms downinter 250ms fall 2 rise 1"
                .formatted(policy.healthIntervalSeconds());
        if (balancer.getHttp()) {
            return check + httpOptions();
        }
        return switch (policy.proxyProtocol()) {
            case OFF -> check;
            case V1 -> check + " send-proxy check-send-proxy";
            case V2 -> check + " send-proxy-v2 check-send-proxy";
        };
    }

    /** Describes the last check of a server that is down; empty if it has had none. */
    String failedCheck(HaproxyRuntimeApi.Server server) {
        if (server.lastCheck().isEmpty()) {
            return "";
        }
        HealthCheck its =
                earlierCheckOf(server.name()).map(BackendSection::check).orElse(check);
        return its.healthPath().isEmpty()
                ? server.lastCheck()
                : "GET %s with Host %s got '%s', not %s"
                        .formatted(its.healthPath(), its.healthHost(), server.lastCheck(), its.healthStatus());
    }

    /**
     * Clients share the connections to members. With HTTP/1.1, a client's first request gets a new one, so that a
     * client with a single request never meets a connection that the member is closing.
     */
    private List<String> http(String name) {
        List<String> rules = new ArrayList<>(List.of(policy.http2() ? "http-reuse always" : "http-reuse safe"));
        new TreeMap<>(balancer.getRedirectsMap()).forEach((host, target) -> rules.add(redirect(host, target)));
        if (policy.compression()) {
            rules.addAll(List.of("compression algo gzip", "compression type " + COMPRESSED_TYPES));
        }
        rules.addAll(RetryRules.lines(name, balancer.getBackend().getHoldsRequests()));
        rules.addAll(StickySessions.lines(balancer));
        rules.addAll(checkRules(check));
        return rules;
    }

    private List<String> checkRules(HealthCheck wanted) {
        if (wanted.healthPath().isEmpty()) {
            return policy.http2() ? HTTP2_CHECK : List.of();
        }
        return List.of(
                "option httpchk",
                "http-check send meth GET uri %s ver HTTP/1.1 hdr Host %s"
                        .formatted(wanted.healthPath(), wanted.healthHost()),
                "http-check expect status " + wanted.healthStatus());
    }

    private static HealthCheck check(EarlierCheckItem item) {
        return new HealthCheck(
                item.getPath(), item.getHost().isEmpty() ? FALLBACK_HOST : item.getHost(), item.getStatus());
    }

    private static String redirect(String host, String target) {
        DomainSpec.checkRedirect(host);
        DomainSpec.checkRedirect(target);
        return "http-request redirect code 308 location https://%s%%[pathq] if { path_beg / } { req.fhdr(host),field(1,:),rtrim(.) -m str -i %s }"
                .formatted(target, host);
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
                },
                item.getHttp2(),
                item.getCompression(),
                item.getAccessLog());
    }
}
