package dev.covey.agent.guests.network.wireguard;

import dev.covey.agent.platform.host.BridgeNames;
import dev.covey.wire.v1.SegmentItem;
import java.util.List;

/**
 * Generates the nftables rules that isolate private networks. A network accepts only its own traffic, that of the
 * networks that it shares, replies, and connections to published ports.
 *
 * @param device the WireGuard device
 */
record NetworkIsolationRules(String node, String device, List<SegmentItem> segments) {

    /** Returns the content of the table. */
    String rules() {
        // Docker masquerades all that leaves a bridge. The first translation wins, and this one changes nothing.
        StringBuilder text = new StringBuilder("""
                chain tunnel {
                type nat hook postrouting priority 97; policy accept;
                iifname "cvy-*" oifname "%s" snat ip to ip saddr
                }
                """.formatted(device));
        text.append("chain forward {\ntype filter hook forward priority -10; policy accept;\n");
        for (SegmentItem segment : segments) {
            text.append("iifname \"%s\" ip saddr != %s drop\n".formatted(bridge(segment), segment.getRange()));
        }
        segments.stream()
                .flatMap(segment -> segment.getSharedList().stream())
                .filter(shared -> shared.getAddressesCount() > 0)
                .map(shared -> String.join(", ", shared.getAddressesList()))
                .forEach(addresses -> text.append(
                        "iifname \"cvy-*\" ip saddr { %1$s } ip daddr { %1$s } accept\n".formatted(addresses)));
        for (SegmentItem segment : segments) {
            text.append("""
                    iifname "%1$s" oifname "%2$s" ip daddr != %3$s drop
                    oifname "%1$s" ct state established,related accept
                    oifname "%1$s" ct status dnat accept
                    oifname "%1$s" ip saddr != %3$s drop
                    """.formatted(bridge(segment), device, segment.getRange()));
        }
        return text.append("}\n").toString();
    }

    private String bridge(SegmentItem segment) {
        return BridgeNames.name(node, segment.getNetwork());
    }
}
