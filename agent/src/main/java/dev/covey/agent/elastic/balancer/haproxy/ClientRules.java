package dev.covey.agent.elastic.balancer.haproxy;

import dev.covey.model.ClientPolicy;
import dev.covey.wire.v1.BalancerItem;
import java.util.ArrayList;
import java.util.List;

/** The frontend rules that carry out a {@link ClientPolicy}. */
final class ClientRules {

    /** Counts the connections of each client, over all frontends. */
    static final String TABLE = "backend clients\n    stick-table type ipv6 size 1m expire 10s store conn_cur";

    /**
     * CGI-style servers read an underscore in a header name as a hyphen. The full-length mask turns an IPv4-mapped
     * address into a plain one.
     */
    private static final String FORWARDED_HEADERS = """
            http-request del-header '^(x.forwarded.*|forwarded|x.real.ip)$' -m reg unless trusted
            http-request set-var(req.client) src,ipmask(32,128)
            http-request add-header X-Forwarded-For %[var(req.client)]
            http-request set-header X-Forwarded-Proto SCHEME \
            unless { req.fhdr(x-forwarded-proto) -m found }
            http-request set-header X-Forwarded-Host %[req.fhdr(host)] \
            unless { req.fhdr(x-forwarded-host) -m found }
            http-request set-header X-Forwarded-Port %[dst_port] unless trusted
            acl ipv6 var(req.client) -m sub :
            http-request add-header Forwarded 'for=%[var(req.client)];proto=SCHEME' \
            if !trusted !ipv6
            http-request add-header Forwarded 'for="[%[var(req.client)]]";proto=SCHEME' \
            if !trusted ipv6
            """;

    private ClientRules() {}

    /** The lines for a frontend that clients reach by {@code scheme}, http or https. */
    static List<String> lines(BalancerItem balancer, String scheme) {
        ClientPolicy policy = policy(balancer);
        List<String> lines = new ArrayList<>(List.of("acl trusted always_false"));
        policy.trustedProxies().forEach(range -> lines.add("acl trusted src " + range));
        if (policy.maxConnectionsPerClient() > 0) {
            lines.add("tcp-request connection track-sc0 src,ipmask(32,64) table clients if !trusted");
            lines.add("tcp-request connection reject if { sc0_conn_cur gt %s }"
                    .formatted(policy.maxConnectionsPerClient()));
        }
        if (balancer.getHttp()) {
            lines.add("timeout http-request " + policy.requestTimeoutSeconds() + "s");
            lines.add("option http-buffer-request");
            // Bounds a stalled TLS handshake, and a body that stalls after the buffered part.
            lines.add("timeout client " + Math.max(60, policy.requestTimeoutSeconds()) + "s");
            lines.add("timeout http-keep-alive 75s");
            // Closing an idle connection on reload or drain would race with its next request.
            lines.add("option idle-close-on-response");
            FORWARDED_HEADERS.replace("SCHEME", scheme).lines().forEach(lines::add);
        }
        return lines.stream().map(line -> "    " + line).toList();
    }

    private static ClientPolicy policy(BalancerItem balancer) {
        return new ClientPolicy(
                balancer.getRequestTimeoutSeconds(),
                balancer.getMaxConnectionsPerClient(),
                balancer.getTrustedProxiesList());
    }
}
