package dev.covey.agent.elastic.balancer.haproxy;

import dev.covey.agent.elastic.balancer.haproxy.HaproxyRuntimeApi.Server;
import dev.covey.model.net.HostLiterals;
import dev.covey.wire.v1.BalancerItem;
import dev.covey.wire.v1.LinkRelayItem;
import dev.covey.wire.v1.SiteItem;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToIntFunction;

/**
 * Generates the configuration of the HAProxy that serves all sites of a worker: one backend for each site, behind
 * frontends that choose among them with {@link SiteMaps}.
 */
final class SharedConfig {

    static final String UNKNOWN = "unknown";
    static final String MISDIRECTED = "misdirected";
    static final String TO_HTTPS = "to-https";
    static final String TO_STREAM = "to-stream";

    /** The file of the certificate for unknown names. */
    static final String PLACEHOLDER = "default.pem";

    /** A browser may reuse a connection for any name in its certificate; 421 makes it connect again (RFC 9110). */
    private static final String COMMON = """
            defaults
                mode http
                timeout connect 1s
                timeout client 5m
                timeout server 5m
                timeout tunnel 1h
            backend unknown
                http-request return status 404 content-type text/plain string "Not Found\\n"
            backend misdirected
                http-request return status 421\
            """;

    /** Sets txn.route from the map {@code %1$s}: by host and path, or else by the wildcard of the host. */
    private static final String ROUTE = """
                http-request set-var(txn.host) req.fhdr(host),lower,field(1,:/),rtrim(.)
                http-request set-var(txn.path) path
                http-request set-var(txn.route) var(txn.host),concat(,txn.path,/),map_beg(%1$s)
                acl routed var(txn.route) -m found
                http-request set-var(txn.parent) var(txn.host),field(2,.,0) unless routed
                http-request set-var(txn.route) str(*.),concat(,txn.parent),concat(,txn.path,/),map_beg(%1$s) \
            unless routed\
            """;

    /** Answers ACME challenges and redirects, unless a trusted proxy has received the request over TLS. */
    private static final String PLAIN = """
                acl challenge path_beg /.well-known/acme-challenge/
                http-request set-var(txn.account) var(txn.host),map(ACCOUNTS) if challenge
                http-request return status 200 content-type text/plain \
            lf-string "%[path,field(-1,/)].%[var(txn.account)]" if { var(txn.account) -m found }
                http-request set-var(txn.port) var(txn.route),field(2,:)
                http-request unset-var(txn.port) if trusted { req.fhdr(x-forwarded-proto) -i https }
                http-request redirect code 308 location https://%[var(txn.host)]%[pathq] \
            if { var(txn.port) -m str 443 }
                http-request redirect code 308 location https://%[var(txn.host)]:%[var(txn.port)]%[pathq] \
            if { var(txn.port) -m reg ^[1-9] }
                use_backend %[var(txn.route),field(1,:)]\
            """;

    /** Chooses field {@code %3$s} of the entry for the server name {@code %1$s} in the map {@code %2$s}. */
    private static final String BY_SERVER_NAME = """
                tcp-request content set-var(txn.route) %1$s,lower,map(%2$s)
                tcp-request content set-var(txn.parent) %1$s,lower,field(2,.,0)
                tcp-request content set-var(txn.route) str(*.),concat(,txn.parent),map(%2$s) \
            unless { var(txn.route) -m found }
                use_backend %%[var(txn.route),field(%3$s,:)] if { var(txn.route) -m found }\
            """;

    private final HaproxyProcess process;
    private final List<BalancerItem> sites;
    private final List<String> lines = new ArrayList<>();

    private SharedConfig(HaproxyProcess process, List<BalancerItem> sites) {
        this.process = process;
        this.sites = sites;
    }

    /** The name of a site's backend. */
    static String backend(BalancerItem site) {
        return "site-" + site.getId();
    }

    /**
     * Returns all files of the process.
     *
     * @param sites ordered by id; one without ports is checked, but gets no requests
     * @param servers by backend; the healthy ones get requests at once
     */
    static HaproxyFiles files(
            HaproxyProcess process, List<BalancerItem> sites, Map<String, Map<String, Server>> servers) {
        SharedConfig config = new SharedConfig(process, sites);
        config.lines.addAll(HaproxyConfig.global(process.api().socket()));
        config.lines.addAll(List.of(COMMON, ClientRules.TABLE, ClientRules.SITE_TABLE));
        config.lines.addAll(AccessLogRules.ring(sites));
        config.plainPort();
        config.tlsPort();
        config.backends(servers);
        SiteMaps maps = new SiteMaps(sites);
        return new HaproxyFiles(
                String.join("\n", config.lines) + "\n",
                maps.files(config.file(PLACEHOLDER), process::certificate),
                maps.certificates());
    }

    private void plainPort() {
        int port = port(sites, SiteItem::getHttpPort);
        if (port == 0) {
            return;
        }
        lines.add("frontend http");
        lines.add("    bind " + HaproxyConfig.wildcardAddress(port));
        lines.addAll(ClientRules.connectionLimit(sites, "connection"));
        lines.addAll(ClientRules.httpFrontend(sites, "http"));
        lines.add(ROUTE.formatted(file(SiteMaps.HTTP)));
        lines.add(PLAIN.replace("ACCOUNTS", file(SiteMaps.ACCOUNTS).toString()));
        String fallback = sites.stream()
                .filter(site -> site.getSite().getFallback())
                .map(SharedConfig::backend)
                .findFirst()
                .orElse(UNKNOWN);
        lines.add("    default_backend " + fallback);
    }

    /**
     * Only imported subscription URLs, or a site that does not speak HTTP, make connections take a second hop inside
     * the process.
     */
    private void tlsPort() {
        int port = port(sites, SiteItem::getTlsPort);
        if (port == 0) {
            return;
        }
        int relay = port(sites, SiteItem::getRelayPort);
        String address = relay == 0 ? HaproxyConfig.wildcardAddress(port) : "127.0.0.1:" + relay + " accept-proxy";
        List<String> limit = ClientRules.connectionLimit(sites, relay == 0 ? "connection" : "session");
        Optional<LinkRelayItem> importedUrls = sites.stream()
                .map(BalancerItem::getSite)
                .filter(SiteItem::hasImportedUrls)
                .map(SiteItem::getImportedUrls)
                .findFirst();
        if (importedUrls.isEmpty()
                && sites.stream()
                        .allMatch(site -> site.getHttp() || site.getSite().getTlsPort() == 0)) {
            https(address, limit);
            return;
        }
        lines.addAll(List.of("frontend tls", "    mode tcp", "    bind " + address));
        lines.addAll(limit);
        lines.add("    tcp-request inspect-delay 10s");
        lines.add("    tcp-request content reject unless { req.ssl_hello_type 1 }");
        lines.add(BY_SERVER_NAME.formatted("req.ssl_sni", file(SiteMaps.SERVER_NAMES), 1));
        lines.add("    default_backend " + TO_HTTPS);
        importedUrls.ifPresent(this::passOn);
        https(hop(TO_HTTPS), List.of());
        String stream = hop(TO_STREAM);
        lines.addAll(List.of("frontend stream", "    mode tcp", "    bind " + stream + tls()));
        lines.add(BY_SERVER_NAME.formatted("ssl_fc_sni", file(SiteMaps.SERVER_NAMES), 2));
    }

    /**
     * Ends the frontend: names of imported subscription URLs that no site has go to the node's own listener, still
     * encrypted.
     */
    private void passOn(LinkRelayItem links) {
        links.getHostsList()
                .forEach(host -> lines.add("    use_backend imported-urls if { req.ssl_sni -i -m reg "
                        + HostLiterals.hostPattern(host) + " }"));
        lines.addAll(List.of(
                "backend imported-urls",
                "    mode tcp",
                "    server node 127.0.0.1:" + links.getPort() + " send-proxy-v2"));
    }

    private void https(String address, List<String> limit) {
        lines.add("frontend https");
        lines.add("    bind " + address + tls() + " alpn h2,http/1.1");
        lines.addAll(limit);
        lines.addAll(ClientRules.httpFrontend(sites, "https"));
        lines.add(ROUTE.formatted(file(SiteMaps.HTTPS)));
        lines.add("    use_backend %[var(txn.route)]");
        lines.add("    default_backend " + UNKNOWN);
    }

    /** Adds a backend that passes connections to another frontend, and returns that frontend's address. */
    private String hop(String name) {
        String socket = "unix@" + process.api().socket().resolveSibling(name);
        lines.addAll(List.of("backend " + name, "    mode tcp", "    server next " + socket + " send-proxy-v2"));
        return socket + " mode 600 accept-proxy";
    }

    private String tls() {
        return " ssl crt-list " + file(SiteMaps.CERTIFICATES);
    }

    private void backends(Map<String, Map<String, Server>> servers) {
        boolean strict = !ClientRules.agree(sites);
        for (BalancerItem site : sites) {
            List<Server> healthy = servers.getOrDefault(backend(site), Map.of()).values().stream()
                    .filter(Server::isUp)
                    .toList();
            lines.addAll(HaproxyConfig.defaults(site));
            List<String> backend = new BackendSection(site).lines(backend(site), healthy);
            // Clients are checked first, as they are in the frontend of a port of its own.
            lines.add(backend.getFirst());
            lines.addAll(ClientRules.siteRules(site, strict));
            lines.addAll(backend.subList(1, backend.size()));
        }
    }

    /** The number that the sites have for a port; 0 if none uses it. */
    static int port(List<BalancerItem> sites, ToIntFunction<SiteItem> which) {
        return sites.stream().map(BalancerItem::getSite).mapToInt(which).max().orElse(0);
    }

    private Path file(String name) {
        return process.directory().resolve(name);
    }
}
