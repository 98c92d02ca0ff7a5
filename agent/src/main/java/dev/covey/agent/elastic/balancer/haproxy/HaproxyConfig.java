package dev.covey.agent.elastic.balancer.haproxy;

import dev.covey.agent.platform.host.KernelFiles;
import dev.covey.agent.platform.host.MemoryBudget;
import dev.covey.wire.v1.BalancerItem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Generates the HAProxy configuration file for one load balancer. */
final class HaproxyConfig {

    /** The name of the backend in a process that has only one. */
    static final String BACKEND = "members";

    /** The Lua actions that the rules use. */
    static final String SCRIPT = RetryRules.SCRIPT + HoldRules.SCRIPT;

    /** The name of {@link #SCRIPT} in the directory of the process. */
    static final String SCRIPT_FILE = "actions.lua";

    private static final int TLS = 443;
    private static final String OPEN_FILES = "Max open files";
    private static final String PROCESS_LIMITS = KernelFiles.read(Path.of("/proc/self/limits"));

    /** As in OpenShift's router. Without a limit, HAProxy allocates tables for as many files as it may open. */
    private static final long MAX_CONNECTIONS = 50_000;

    /** A busy connection has two buffers of {@code tune.bufsize}. */
    private static final long CONNECTIONS_IN_MEMORY = MemoryBudget.ofMachine().usableBytes(true) / (64 << 10);

    private HaproxyConfig() {}

    /** A connection needs two files, and HAProxy refuses to start if it may not open them all. Checks need some too. */
    static long maxConnections(String processLimits) {
        int at = processLimits.indexOf(OPEN_FILES);
        long hardLimit = at < 0 ? 0 : KernelFiles.numbers(processLimits, at + OPEN_FILES.length(), 2)[1];
        return hardLimit == 0 ? MAX_CONNECTIONS : Math.min(MAX_CONNECTIONS, hardLimit * 2 / 5);
    }

    /**
     * Returns the whole configuration.
     *
     * @param members only healthy ones: HAProxy uses them before their first check
     * @param certificates the directory with the certificates that HAProxy presents
     */
    static String text(BalancerItem balancer, List<HaproxyRuntimeApi.Server> members, Path socket, Path certificates) {
        List<String> lines = new ArrayList<>(global(socket));
        // The longest drain time-out.
        lines.add("    hard-stop-after 1h");
        lines.addAll(AccessLogRules.ring(List.of(balancer)));
        lines.addAll(defaults(balancer));
        lines.addAll(frontends(balancer, certificates));
        lines.addAll(new BackendSection(balancer).lines(BACKEND, members));
        return String.join("\n", lines) + "\n";
    }

    static List<String> global(Path socket) {
        return List.of(
                "global",
                "    maxconn " + Math.min(maxConnections(PROCESS_LIMITS), CONNECTIONS_IN_MEMORY),
                "    stats socket " + socket + " mode 600 level admin expose-fd listeners",
                "    ssl-default-bind-options ssl-min-ver TLSv1.2",
                "    lua-load ../" + SCRIPT_FILE,
                // The cookies and tokens of single sign-on outgrow HAProxy's 16 KB and 101 headers.
                "    tune.bufsize 32768",
                "    tune.http.maxhdr 256");
    }

    /** The section that precedes the backend of a load balancer. */
    static List<String> defaults(BalancerItem balancer) {
        List<String> lines = new ArrayList<>();
        lines.add("defaults");
        lines.add("    mode " + (balancer.getHttp() ? "http" : "tcp"));
        // One check interval; then another member is tried.
        lines.add("    timeout connect 1s");
        lines.add("    timeout client 5m");
        lines.add("    timeout server 5m");
        lines.add("    timeout tunnel 1h");
        lines.add("    retries 8");
        lines.add("    option redispatch 1");
        // A killed instance may lose its network before it can close its connections.
        lines.add("    option srvtcpka");
        // With HTTP, the answers also tell DeadPeerDetector that the machine runs.
        lines.add("    srvtcpka-idle " + (balancer.getHttp() ? "1s" : "3s"));
        lines.add("    srvtcpka-intvl 1s");
        lines.add("    srvtcpka-cnt " + (balancer.getHttp() ? 5 : 3));
        return lines;
    }

    /** Whether a load balancer has a port that it does not share, and so a process of its own. */
    static boolean hasOwnPort(BalancerItem balancer) {
        return hasOwnPlainPort(balancer) || hasOwnTlsPort(balancer);
    }

    /**
     * Whether it terminates TLS and forwards the bytes to HTTP/2 servers. gRPC clients insist on ALPN (RFC 9113, 3.2).
     */
    static boolean forwardsHttp2(BalancerItem balancer) {
        return !balancer.getHttp() && balancer.getBackend().getHttp2();
    }

    private static boolean hasOwnPlainPort(BalancerItem balancer) {
        return balancer.getPort() != 0
                && balancer.getPort() != balancer.getSite().getHttpPort();
    }

    private static boolean hasOwnTlsPort(BalancerItem balancer) {
        return balancer.getTlsPort() != 0
                && balancer.getTlsPort() != balancer.getSite().getTlsPort();
    }

    private static List<String> frontends(BalancerItem balancer, Path certificates) {
        List<String> lines = new ArrayList<>();
        lines.add(ClientRules.TABLE);
        if (hasOwnPlainPort(balancer)) {
            lines.add("frontend plain");
            lines.add("    bind " + wildcardAddress(balancer.getPort()));
            lines.addAll(ClientRules.lines(balancer, "http"));
            lines.addAll(plainHttpRules(balancer));
            lines.add("    default_backend " + BACKEND);
        }
        if (hasOwnTlsPort(balancer)) {
            lines.add("frontend secure");
            String alpn = balancer.getHttp() ? " alpn h2,http/1.1" : forwardsHttp2(balancer) ? " alpn h2" : "";
            lines.add("    bind %s ssl crt %s%s".formatted(wildcardAddress(balancer.getTlsPort()), certificates, alpn));
            lines.addAll(ClientRules.lines(balancer, "https"));
            lines.add("    default_backend " + BACKEND);
        }
        return lines;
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
    static String wildcardAddress(int port) {
        return Files.exists(Path.of("/proc/net/if_inet6")) ? ":::" + port + " v4v6" : ":" + port;
    }
}
