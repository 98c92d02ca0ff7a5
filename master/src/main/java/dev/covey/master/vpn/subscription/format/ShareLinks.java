package dev.covey.master.vpn.subscription.format;

import dev.covey.master.vpn.subscription.profile.InboundEndpoint;
import dev.covey.master.vpn.subscription.profile.ProfileEntry;
import dev.covey.master.vpn.subscription.profile.ProfileEntry.Notice;
import dev.covey.master.vpn.subscription.profile.ProfileEntry.Server;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Links of the form {@code vless://UUID@HOST:PORT?PARAMETERS#NAME}, as XTLS describes them in the VMessAEAD / VLESS
 * share link standard.
 */
public final class ShareLinks {

    private static final String NOBODY = "00000000-0000-0000-0000-000000000000";

    private ShareLinks() {}

    /** Returns an entry's share link. A notice becomes a dummy link. */
    public static String link(ProfileEntry entry) {
        return switch (entry) {
            case Server server -> link(server);
            case Notice notice ->
                "vless://" + NOBODY + "@127.0.0.1:1?encryption=none&security=none&type=tcp#" + encoded(notice.name());
        };
    }

    private static String link(Server server) {
        InboundEndpoint endpoint = server.target();
        return "vless://"
                + encoded(server.credential())
                + "@"
                + InboundEndpoint.inUrl(endpoint.host())
                + ":"
                + endpoint.port()
                + "?encryption=none&flow="
                + InboundEndpoint.FLOW
                + "&security=reality&sni="
                + encoded(endpoint.serverName())
                + "&fp="
                + InboundEndpoint.FINGERPRINT
                + "&pbk="
                + encoded(endpoint.publicKey())
                + "&sid="
                + encoded(endpoint.shortId())
                + "&type=tcp#"
                + encoded(server.name());
    }

    static byte[] plain(List<ProfileEntry> entries) {
        return entries.stream()
                .map(ShareLinks::link)
                .collect(Collectors.joining("\n", "", "\n"))
                .getBytes(StandardCharsets.UTF_8);
    }

    static byte[] base64(List<ProfileEntry> entries) {
        return Base64.getEncoder().encode(plain(entries));
    }

    /** Percent-encoded for any part of a URL (RFC 3986, 2.1): a blank is %20, never a plus. */
    public static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8)
                .replace("+", "%20")
                .replace("*", "%2A");
    }
}
