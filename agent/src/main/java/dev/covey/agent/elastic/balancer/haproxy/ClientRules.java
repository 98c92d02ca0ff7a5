package dev.covey.agent.elastic.balancer.haproxy;

import dev.covey.model.elastic.ClientPolicy;
import dev.covey.wire.v1.BalancerItem;
import java.util.ArrayList;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.stream.Stream;

/** Generates the HAProxy rules that enforce a {@link ClientPolicy}. */
final class ClientRules {

    /** Counts the connections of each client, over all frontends. */
    static final String TABLE = "backend clients\n    stick-table type ipv6 size 1m expire 10s store conn_cur";

    /** Counts the requests or connections that each client has open at each site. */
    static final String SITE_TABLE =
            "backend site-clients\n    stick-table type string len 112 size 1m expire 10s store conn_cur";

    /**
     * Formats once for each connection what the headers of all its requests repeat. The full-length mask turns an
     * IPv4-mapped address into a plain one. HAProxy 3.0 also turns {@code ::1} into {@code 0.0.0.1}, which is undone.
     */
    private static final String SESSION_VARIABLES = """
            tcp-request session set-var-fmt(sess.client) %[src,ipmask(32,128)]
            tcp-request session set-var(sess.client) str(::1) if { src ::1 }
            tcp-request session set-var(sess.scheme) str(SCHEME)
            tcp-request session set-var-fmt(sess.port) %[dst_port]
            tcp-request session set-var-fmt(sess.forwarded) 'for=%[var(sess.client)];proto=SCHEME'
            tcp-request session set-var-fmt(sess.forwarded) 'for="[%[var(sess.client)]]";proto=SCHEME' \
            if { var(sess.client) -m sub : }
            """;

    /** For clients that are not trusted proxies. CGI-style servers read an underscore in a header name as a hyphen. */
    private static final String FORWARDED_HEADERS = """
            http-request del-header '^(?:x.forwarded|forwarded$|x.real.ip$)' -m reg
            http-request add-header X-Forwarded-For %[var(sess.client)]
            http-request add-header X-Forwarded-Proto %[var(sess.scheme)]
            http-request add-header X-Forwarded-Host %[req.fhdr(host)]
            http-request add-header X-Forwarded-Port %[var(sess.port)]
            http-request add-header Forwarded %[var(sess.forwarded)]
            """;

    private static final String HEADERS_BEHIND_PROXY = """
            http-request add-header X-Forwarded-For %[var(sess.client)] if trusted
            http-request add-header X-Forwarded-Proto %[var(sess.scheme)] \
            unless { req.fhdr(x-forwarded-proto) -m found }
            http-request add-header X-Forwarded-Host %[req.fhdr(host)] unless { req.fhdr(x-forwarded-host) -m found }
            """;

    private ClientRules() {}

    /** The lines for a frontend that clients reach by {@code scheme}, http or https. */
    static List<String> lines(BalancerItem balancer, String scheme) {
        List<BalancerItem> only = List.of(balancer);
        List<String> lines = new ArrayList<>(connectionLimit(only, "connection"));
        if (balancer.getHttp()) {
            lines.addAll(httpFrontend(only, scheme));
            lines.addAll(indented(AccessLogRules.site(balancer)));
            lines.addAll(indented(requestRules(balancer)));
        }
        return lines;
    }

    /**
     * Limits the connections to a frontend. A connection does not belong to a site yet, so the most generous of the
     * load balancers decides; {@link #siteRules} does the rest.
     *
     * @param phase {@code connection}, or {@code session} if the client's address comes in a PROXY header
     */
    static List<String> connectionLimit(List<BalancerItem> balancers, String phase) {
        List<String> lines = new ArrayList<>(trusted(balancers));
        int limit = highestLimit(balancers);
        if (limit > 0) {
            lines.add("    tcp-request %s track-sc0 src,ipmask(32,64) table clients if !trusted".formatted(phase));
            lines.add("    tcp-request %s reject if { sc0_conn_cur gt %s }".formatted(phase, limit));
        }
        return lines;
    }

    /** Defines the ACL {@code trusted}: the proxies that any of the load balancers trusts. */
    static List<String> trusted(List<BalancerItem> balancers) {
        List<String> lines = new ArrayList<>(List.of("acl trusted always_false"));
        proxies(balancers).forEach(range -> lines.add("acl trusted src " + range));
        return indented(lines);
    }

    /**
     * The lines of an HTTP frontend that clients reach by {@code scheme}. They apply before a request names its site.
     */
    static List<String> httpFrontend(List<BalancerItem> balancers, String scheme) {
        return Stream.of(
                        timeouts(balancers),
                        SESSION_VARIABLES.replace("SCHEME", scheme).lines().toList(),
                        AccessLogRules.frontend(balancers))
                .flatMap(lines -> indented(lines).stream())
                .toList();
    }

    private static List<String> timeouts(List<BalancerItem> balancers) {
        int seconds = balancers.stream()
                .mapToInt(each -> policy(each).requestTimeoutSeconds())
                .max()
                .orElseThrow();
        // A gRPC stream may pause for as long as its response may.
        int stalled = balancers.stream()
                .filter(each -> each.getHttp() && each.getBackend().getHttp2())
                .mapToInt(BalancerItem::getResponseTimeoutSeconds)
                .reduce(Math.max(60, seconds), Math::max);
        return List.of(
                "timeout http-request " + seconds + "s",
                // Bounds a stalled TLS handshake, and a body that stalls after the buffered part.
                "timeout client " + stalled + "s",
                "timeout http-keep-alive 75s",
                // Closing an idle connection on reload or drain would race with its next request.
                "option idle-close-on-response");
    }

    /**
     * The lines for the backend of a site on shared ports.
     *
     * @param strict whether the frontends admit clients that this site must limit
     */
    static List<String> siteRules(BalancerItem site, boolean strict) {
        List<String> lines = new ArrayList<>(AccessLogRules.site(site));
        int limit = site.getMaxConnectionsPerClient();
        if (strict && limit > 0) {
            String rule = site.getHttp() ? "http-request" : "tcp-request content";
            lines.add("%s track-sc1 src,ipmask(32,64),concat(/%s) table site-clients if !trusted"
                    .formatted(rule, site.getId()));
            lines.add("%s %s if { sc1_conn_cur gt %s }"
                    .formatted(rule, site.getHttp() ? "deny deny_status 429" : "reject", limit));
        }
        if (site.getHttp()) {
            lines.add("timeout http-request " + site.getRequestTimeoutSeconds() + "s");
            lines.addAll(requestRules(site));
        }
        return Stream.concat(trusted(List.of(site)).stream(), indented(lines).stream())
                .toList();
    }

    /** Whether the load balancers limit the same clients in the same way. */
    static boolean agree(List<BalancerItem> balancers) {
        return balancers.stream()
                        .map(each -> List.of(each.getMaxConnectionsPerClient(), proxies(List.of(each))))
                        .distinct()
                        .count()
                <= 1;
    }

    private static List<String> requestRules(BalancerItem balancer) {
        String headers = balancer.getTrustedProxiesCount() == 0
                ? FORWARDED_HEADERS
                : FORWARDED_HEADERS.replace("\n", " unless trusted\n") + HEADERS_BEHIND_PROXY;
        // The client of a gRPC stream waits for answers before it ends its request.
        String buffering = balancer.getBackend().getHttp2() ? "" : "option http-buffer-request\n";
        return (buffering + headers).lines().toList();
    }

    private static int highestLimit(List<BalancerItem> balancers) {
        IntSummaryStatistics limits = balancers.stream()
                .mapToInt(each -> policy(each).maxConnectionsPerClient())
                .summaryStatistics();
        return limits.getMin() == 0 ? 0 : limits.getMax();
    }

    private static List<String> proxies(List<BalancerItem> balancers) {
        return balancers.stream()
                .flatMap(each -> policy(each).trustedProxies().stream())
                .distinct()
                .sorted()
                .toList();
    }

    private static List<String> indented(List<String> lines) {
        return lines.stream().map(line -> "    " + line).toList();
    }

    private static ClientPolicy policy(BalancerItem balancer) {
        return new ClientPolicy(
                balancer.getRequestTimeoutSeconds(),
                balancer.getMaxConnectionsPerClient(),
                balancer.getTrustedProxiesList());
    }
}
