package dev.covey.master.vpn.split;

import dev.covey.model.vpn.SplitMode;
import java.util.List;

/**
 * The split tunnelling rules for one configuration of an app, in order of precedence. First, the allowed networks go
 * through the VPN. Second, the local network bypasses the VPN. The mode decides for all other destinations.
 *
 * @param listed the destinations of the mode; none if it uses no list
 */
public record SplitRules(SplitMode mode, DestinationSet listed, List<String> allowedNetworks) {

    /** Local names (RFC 6761, 6762, 8375), and private, shared, loopback, link-local and multicast addresses. */
    public static final DestinationSet LAN = new DestinationSet(
            "localhost local lan home.arpa",
            "10.0.0.0/8 100.64.0.0/10 127.0.0.0/8 169.254.0.0/16 172.16.0.0/12 192.168.0.0/16 224.0.0.0/4"
                    + " 255.255.255.255/32 ::1/128 fc00::/7 fe80::/10 ff00::/8");

    /** Answers, by DNS over HTTPS through the VPN, for the names that go through it. */
    public static final String RESOLVER = "1.1.1.1";

    /** Chooses the value for listed destinations. */
    public <T> T forListed(T vpn, T direct) {
        return mode == SplitMode.ONLY ? vpn : direct;
    }

    /** Chooses the value for all other destinations. */
    public <T> T forOthers(T vpn, T direct) {
        return mode == SplitMode.ONLY ? direct : vpn;
    }

    /** Returns whether domains are listed. */
    public boolean hasDomains() {
        return !listed.domains().isEmpty();
    }

    /** Returns whether networks are listed, so that the app must resolve a name before it can route it. */
    public boolean hasNetworks() {
        return !listed.networks().isEmpty();
    }
}
