package dev.covey.master.vpn.subscription;

import dev.covey.master.platform.http.ApiRequest;
import dev.covey.master.vpn.imported.OldToken;
import dev.covey.master.vpn.subscription.format.ShareLinks;
import dev.covey.master.vpn.subscription.format.SubscriptionFormat;
import dev.covey.model.json.EnumNames;
import dev.covey.model.vpn.PanelSpec;
import dev.covey.model.vpn.PanelUrl;
import dev.covey.pki.identity.CertificateFiles;
import dev.covey.pki.identity.TlsCredentials;
import dev.covey.wire.v1.PanelItem;
import dev.covey.wire.v1.PanelUrlItem;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One URL of an imported panel on this node. It reads requests as that panel did.
 *
 * @param panel its id
 * @param port where the node listens for it
 */
record ImportedUrlAddress(
        String panel,
        PanelSpec.Software software,
        PanelUrl url,
        PanelUrlItem.Listener listener,
        int port,
        Optional<TlsCredentials> certificate) {
    private static final int MAX_TOKEN = 1024;

    private static final Map<String, String> MARZBAN = Map.of(
            "v2ray",
            "base64",
            "v2ray-json",
            "xray",
            "sing-box",
            "sing-box-tun",
            "clash",
            "mihomo",
            "clash-meta",
            "mihomo");
    private static final Map<String, String> PASARGUARD = Map.of(
            "links",
            "links",
            "links_base64",
            "base64",
            "xray",
            "xray",
            "sing_box",
            "sing-box-tun",
            "clash",
            "mihomo",
            "clash_meta",
            "mihomo");
    private static final Map<String, String> REMNAWAVE = Map.of(
            "json",
            "xray",
            "v2ray-json",
            "xray",
            "singbox",
            "sing-box-tun",
            "mihomo",
            "mihomo",
            "clash",
            "mihomo",
            "stash",
            "mihomo");
    private static final Map<String, PanelDocument> DOCUMENTS =
            Map.of("info", PanelDocument.INFO, "usage", PanelDocument.USAGE, "outline", PanelDocument.OUTLINE);

    static Stream<ImportedUrlAddress> of(PanelItem panel) {
        var software = EnumNames.parse("software", panel.getSoftware(), PanelSpec.Software.class);
        Optional<TlsCredentials> certificate = Optional.of(panel.getChain())
                .filter(chain -> !chain.isEmpty())
                .map(chain -> CertificateFiles.read(chain, panel.getKey()));
        return panel.getUrlsList().stream()
                .map(each -> new ImportedUrlAddress(
                        panel.getId(),
                        software,
                        PanelUrl.parse(each.getUrl()),
                        each.getListener(),
                        each.getPort(),
                        certificate));
    }

    /** Returns what a request asks for; empty unless its path is this URL's, a token, and perhaps a known suffix. */
    Optional<SubscriptionRequest> read(ApiRequest request) {
        List<String> segments = request.target().segments();
        int at = url.path().size();
        if (segments.size() <= at
                || !segments.subList(0, at).equals(url.path())
                || segments.get(at).length() > MAX_TOKEN) {
            return Optional.empty();
        }
        String suffix = String.join("/", segments.subList(at + 1, segments.size()));
        SubscriptionRequest plain = SubscriptionEndpoint.read(request, new OldToken(panel, segments.get(at)).text());
        Optional<PanelDocument> document = document(suffix, plain);
        Optional<String> bySuffix = document.map(_ -> "links")
                .or(() -> Optional.ofNullable(formats().get(suffix)));
        if (bySuffix.isEmpty() && !suffix.isEmpty()) {
            return Optional.empty();
        }
        Optional<String> format = plain.format()
                .filter(word -> SubscriptionFormat.of(word).isPresent())
                .or(() -> bySuffix)
                .or(url::format);
        return Optional.of(plain.byImportedUrl(
                new ImportedUrl(link(request), document),
                format,
                plain.userAgent().filter(this::choosesFormatBy)));
    }

    /**
     * An app keeps the format that it had. 3x-ui goes by the path alone, and Marzban knows only the apps of sing-box.
     */
    private boolean choosesFormatBy(String userAgent) {
        return software != PanelSpec.Software.XUI
                && !(software == PanelSpec.Software.MARZBAN && userAgent.startsWith("sing-box"));
    }

    private Map<String, String> formats() {
        return switch (software) {
            case MARZBAN -> MARZBAN;
            case PASARGUARD -> PASARGUARD;
            case REMNAWAVE -> REMNAWAVE;
            case XUI -> Map.of();
        };
    }

    private Optional<PanelDocument> document(String suffix, SubscriptionRequest request) {
        return switch (software) {
            case MARZBAN, PASARGUARD -> Optional.ofNullable(DOCUMENTS.get(suffix));
            case REMNAWAVE -> Optional.of(PanelDocument.REMNAWAVE_INFO).filter(_ -> suffix.equals("info"));
            case XUI ->
                request.format()
                        .filter(word -> word.equals("info") && suffix.isEmpty())
                        .map(_ -> PanelDocument.XUI_INFO);
        };
    }

    /** Only the client itself is shown the result, so its headers need no trust. */
    private String link(ApiRequest request) {
        boolean tls = url.tls()
                || request.header("X-Forwarded-Proto").filter("https"::equals).isPresent();
        return (tls ? "https://" : "http://")
                + request.header("Host").orElse(url.host()).replaceAll("[^\\w.:\\[\\]-]", "")
                + request.target().segments().stream()
                        .limit(url.path().size() + 1L)
                        .map(segment -> "/" + ShareLinks.encoded(segment))
                        .collect(Collectors.joining());
    }
}
