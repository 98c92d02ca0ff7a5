package dev.covey.agent.elastic.balancer.haproxy;

import dev.covey.wire.v1.BalancerItem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Generates the HAProxy configuration file for one load balancer. */
final class HaproxyConfig {

    /** The name of the only backend. */
    static final String BACKEND = "members";

    /** Members are checked each second. A failed check is repeated sooner; two mark it down. */
    static final String CHECK = "check inter 1s fastinter 250ms fall 2 rise 1";

    private static final int TLS = 443;

    private HaproxyConfig() {}

    /**
     * All of it.
     *
     * @param members only healthy ones: HAProxy uses them before their first check
     * @param certificates the directory with those that are shown
     */
    static String text(BalancerItem balancer, List<HaproxyRuntimeApi.Server> members, Path socket, Path certificates) {
        List<String> lines = new ArrayList<>();
        lines.add("global");
        lines.add("    stats socket " + socket + " mode 600 level admin expose-fd listeners");
        // The longest drain time-out.
        lines.add("    hard-stop-after 1h");
        lines.add("    ssl-default-bind-options ssl-min-ver TLSv1.2");
        lines.add("defaults");
        lines.add("    mode " + (balancer.getHttp() ? "http" : "tcp"));
        // One check interval; then another member is tried.
        lines.add("    timeout connect 1s");
        // Marking a slow, overloaded member down would shift all its load to the others.
        lines.add("    timeout check 5s");
        lines.add("    timeout client 5m");
        lines.add("    timeout server 5m");
        lines.add("    timeout tunnel 1h");
        lines.add("    retries 8");
        lines.add("    option redispatch 1");
        // A killed instance may lose its network before it can close its connections.
        lines.add("    option srvtcpka");
        lines.add("    srvtcpka-idle 3s");
        lines.add("    srvtcpka-intvl 1s");
        lines.add("    srvtcpka-cnt 3");
        lines.add(ClientRules.TABLE);
        if (balancer.getPort() != 0) {
            lines.add("frontend plain");
            lines.add("    bind " + wildcardAddress(balancer.getPort()));
            lines.addAll(ClientRules.lines(balancer, "http"));
            lines.addAll(plainHttpRules(balancer));
            lines.add("    default_backend " + BACKEND);
        }
        if (balancer.getTlsPort() != 0) {
            lines.add("frontend secure");
            String alpn = balancer.getHttp() ? " alpn h2,http/1.1" : "";
            lines.add("    bind %s ssl crt %s%s".formatted(wildcardAddress(balancer.getTlsPort()), certificates, alpn));
            lines.addAll(ClientRules.lines(balancer, "https"));
            lines.add("    default_backend " + BACKEND);
        }
        lines.add("backend " + BACKEND);
        lines.add("    balance leastconn");
        lines.addAll(balancer.getHttp() ? http(balancer.getHealthPath()) : List.of());
        members.forEach(each -> lines.add(
                "    server %s %s weight %s %s".formatted(each.name(), each.address(), each.weight(), CHECK)));
        return String.join("\n", lines) + "\n";
    }

    /** Returns the rules of the plain HTTP port: ACME challenges and the redirect to HTTPS. */
    private static List<String> plainHttpRules(BalancerItem balancer) {
        List<String> lines = new ArrayList<>();
        String asked = "path_beg /.well-known/acme-challenge/";
        if (balancer.getHttp() && !balancer.getAccount().isEmpty()) {
            lines.add(
                    "    http-request return status 200 content-type text/plain lf-string \"%%[path,field(-1,/)].%s\" if { %s }"
                            .formatted(balancer.getAccount(), asked));
        }
        if (balancer.getOnlyTls() && balancer.getTlsPort() != 0) {
            String port = balancer.getTlsPort() == TLS ? "" : ":" + balancer.getTlsPort();
            lines.add(
                    "    http-request redirect code 308 location https://%%[req.hdr(host),field(1,:)]%s%%[capture.req.uri]"
                            .formatted(port));
        }
        return lines;
    }

    /** Binds both IPv4 and IPv6 if the machine supports both. */
    private static String wildcardAddress(int port) {
        return Files.exists(Path.of("/proc/net/if_inet6")) ? ":::" + port + " v4v6" : ":" + port;
    }

    /**
     * A request that changes nothing is asked again elsewhere if its instance ends before it answers; any other may
     * have been carried out.
     *
     * <p>Connections to members are not reused. A request on a pooled connection to a machine that lost power would
     * hang in TCP retransmission, whereas a failed connect is retried for every method. {@code tcp-ut} is no remedy:
     * servers added at run time cannot have it.
     */
    private static List<String> http(String healthPath) {
        List<String> lines = List.of(
                "    option http-server-close",
                "    http-reuse never",
                "    retry-on conn-failure empty-response",
                "    http-request disable-l7-retry unless { method GET HEAD OPTIONS TRACE" + " }",
                "    option httpchk GET " + healthPath);
        return healthPath.isEmpty() ? lines.subList(0, lines.size() - 1) : lines;
    }
}
