package dev.covey.agent.elastic.balancer.haproxy;

import dev.covey.model.net.SiteAddress;
import dev.covey.pki.x509.PemCodec;
import dev.covey.wire.v1.BalancerItem;
import dev.covey.wire.v1.CertificateItem;
import dev.covey.wire.v1.SiteRoute;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The tables in which the shared frontends look up a site. A lookup takes the same time for any number of sites. */
final class SiteMaps {

    /** {@code HOST/PATH/} to {@code BACKEND:PORT}, where the port is that of a redirect, or 0. */
    static final String HTTP = "http.map";

    /** {@code HOST/PATH/} to a backend. */
    static final String HTTPS = "https.map";

    /** A TLS server name to {@code BACKEND:BACKEND}: the one before TLS is ended, and the one after. */
    static final String SERVER_NAMES = "names.map";

    /** A host to the ACME account whose challenges are answered for it. */
    static final String ACCOUNTS = "accounts.map";

    /** The certificate for each host, after the one for unknown names. */
    static final String CERTIFICATES = "certificates.list";

    private final Map<String, String> http = longestFirst();
    private final Map<String, String> https = longestFirst();
    private final Map<String, String> serverNames = new TreeMap<>();
    private final Map<String, String> accounts = new TreeMap<>();
    private final Map<String, CertificateItem> certificates = new TreeMap<>();
    private final Set<String> http2Only = new HashSet<>();

    SiteMaps(List<BalancerItem> sites) {
        sites.forEach(site -> routes(site).forEach(route -> add(site, route)));
        sites.forEach(site -> accounts.putAll(site.getSite().getInboundChallengesMap()));
        // The other paths of a known host belong neither to a wildcard nor to the default site.
        for (Map<String, String> map : List.of(http, https)) {
            List.copyOf(map.keySet())
                    .forEach(key -> map.putIfAbsent(key.substring(0, key.indexOf('/') + 1), SharedConfig.UNKNOWN));
        }
    }

    private static Map<String, String> longestFirst() {
        return new TreeMap<>(Comparator.<String>reverseOrder());
    }

    private static List<SiteRoute> routes(BalancerItem site) {
        return site.getSite().getRoutesList().stream()
                .filter(route -> SiteAddress.isValid(route.getHost(), route.getPath()))
                .toList();
    }

    private void add(BalancerItem site, SiteRoute route) {
        String host = route.getHost();
        String prefix = host + route.getPath() + "/";
        String backend = SharedConfig.backend(site);
        if (site.getSite().getHttpPort() != 0) {
            http.putIfAbsent(prefix, (site.getHttp() ? backend : SharedConfig.UNKNOWN) + ":" + route.getRedirectPort());
            if (!site.getAccount().isEmpty()) {
                accounts.put(host, site.getAccount());
            }
        }
        if (site.getSite().getTlsPort() != 0) {
            https.putIfAbsent(prefix, site.getHttp() ? backend : SharedConfig.MISDIRECTED);
            String ending = site.getHttp() ? SharedConfig.TO_HTTPS : SharedConfig.TO_STREAM;
            serverNames.putIfAbsent(host, (route.getPassthrough() ? backend : ending) + ":" + backend);
            if (HaproxyConfig.forwardsHttp2(site)) {
                http2Only.add(host);
            }
            site.getCertificatesList().stream()
                    .filter(each -> each.getId().equals(route.getCertificate()))
                    .forEach(each -> certificates.merge(host, each, SiteMaps::longerValid));
        }
    }

    private static CertificateItem longerValid(CertificateItem one, CertificateItem other) {
        return expiry(other).isAfter(expiry(one)) ? other : one;
    }

    private static Instant expiry(CertificateItem certificate) {
        return PemCodec.certificates(certificate.getChain())
                .getFirst()
                .getNotAfter()
                .toInstant();
    }

    /** The certificates that HAProxy presents. */
    List<CertificateItem> certificates() {
        return List.copyOf(certificates.values());
    }

    /**
     * Returns the content of each file.
     *
     * @param placeholder the file of the certificate for unknown names
     * @param fileOf the file of the certificate with an id
     */
    Map<String, String> files(Path placeholder, Function<String, Path> fileOf) {
        String list = certificates.entrySet().stream()
                .map(each -> fileOf.apply(each.getValue().getId())
                        + (http2Only.contains(each.getKey()) ? " [alpn h2] " : " ") + each.getKey() + "\n")
                .collect(Collectors.joining("", placeholder + "\n", ""));
        return Map.of(
                HTTP, text(http),
                HTTPS, text(https),
                SERVER_NAMES, text(serverNames),
                ACCOUNTS, text(accounts),
                CERTIFICATES, list);
    }

    private static String text(Map<String, String> map) {
        return map.entrySet().stream()
                .map(each -> each.getKey() + " " + each.getValue() + "\n")
                .collect(Collectors.joining());
    }
}
