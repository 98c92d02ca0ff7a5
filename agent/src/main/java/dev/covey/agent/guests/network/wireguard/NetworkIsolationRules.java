package dev.covey.agent.guests.network.wireguard;

import dev.covey.agent.guests.network.BridgeNames;
import dev.covey.wire.v1.SegmentItem;
import java.util.List;

/**
 * Generates the nftables rules that isolate private networks. A network accepts only its own traffic, replies, and
 * connections to published ports.
 *
 * @param device the WireGuard device, which also names the table
 */
record NetworkIsolationRules(String node, String device, List<SegmentItem> segments) {

    /** Returns input for nft(8) that applies atomically. */
    String rules() {
        StringBuilder text = new StringBuilder();
        text.append("table inet %1$s {}\nflush table inet %1$s\n".formatted(device));
        text.append("table inet %s {\nchain forward {\n".formatted(device));
        text.append("type filter hook forward priority -10; policy accept;\n");
        for (SegmentItem segment : segments) {
            text.append("""
                    iifname "%1$s" ip saddr != %3$s drop
                    iifname "%1$s" oifname "%2$s" ip daddr != %3$s drop
                    oifname "%1$s" ct state established,related accept
                    oifname "%1$s" ct status dnat accept
                    oifname "%1$s" ip saddr != %3$s drop
                    """.formatted(BridgeNames.name(node, segment.getNetwork()), device, segment.getRange()));
        }
        return text.append("}\n}\n").toString();
    }
}
