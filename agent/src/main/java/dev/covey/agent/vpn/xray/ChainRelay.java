package dev.covey.agent.vpn.xray;

import dev.covey.pki.Sha256Digests;
import dev.covey.wire.v1.NextHopItem;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A loopback SOCKS listener in the core, between the users of a chain and its second hop.
 *
 * <p>Xray splices a Vision outbound into a Vision inbound even with {@code XRAY_BUF_SPLICE=off} (see {@code XtlsRead}),
 * and then counts the bytes only when the connection ends, too late for data limits. Xray never splices what a SOCKS
 * outbound reads. The relay's password is the hop's credential. {@code toString} omits it.
 */
record ChainRelay(int port, NextHopItem hop) {

    static final String TAG_PREFIX = "chain/";

    private static final String LOOPBACK = "127.0.0.1";

    /** Finds the relay to a hop among the tags of the core's listeners. */
    static Optional<ChainRelay> find(Set<String> tags, NextHopItem hop) {
        String prefix = prefix(hop);
        return tags.stream()
                .filter(tag -> tag.startsWith(prefix))
                .sorted()
                .findFirst()
                .map(tag -> new ChainRelay(Integer.parseInt(tag.substring(prefix.length())), hop));
    }

    private static String prefix(NextHopItem hop) {
        return TAG_PREFIX + Sha256Digests.hex(hop.getCredential()).substring(0, 16) + "/";
    }

    String tag() {
        return prefix(hop) + port;
    }

    Map<String, Object> listener() {
        Map<String, Object> settings =
                Map.of("auth", "password", "accounts", List.of(Map.of("user", "relay", "pass", hop.getCredential())));
        return Map.of("tag", tag(), "listen", LOOPBACK, "port", port, "protocol", "socks", "settings", settings);
    }

    CoreOutbound outbound(int idleSeconds) {
        Map<String, Object> account = Map.of("user", "relay", "pass", hop.getCredential(), "level", idleSeconds);
        Map<String, Object> server = Map.of("address", LOOPBACK, "port", port, "users", List.of(account));
        return new CoreOutbound("socks", Map.of("servers", List.of(server)), Map.of());
    }

    @Override
    public String toString() {
        return tag();
    }
}
