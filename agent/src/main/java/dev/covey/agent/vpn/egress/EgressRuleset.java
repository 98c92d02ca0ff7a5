package dev.covey.agent.vpn.egress;

import static dev.covey.agent.platform.egress.DestinationRules.chain;

import dev.covey.agent.platform.egress.DestinationRules;
import dev.covey.model.net.CidrBlock;
import dev.covey.model.net.SpecialNetworks;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Writes the nftables table for one core. It uses no connection tracking, whose table a busy VPN server would overflow.
 *
 * @param uid the user that the core runs as
 * @param own the {@link #rules} of inbounds by {@linkplain TrafficClasses class}
 * @param nodes public TCP ports by address of the cluster's nodes
 * @param allowed the allow lists of all inbounds together
 * @param ownPorts this node's own TCP ports, which the core reaches only for users
 */
record EgressRuleset(
        int uid,
        Map<Integer, String> own,
        Map<InetAddress, Set<Integer>> nodes,
        List<CidrBlock> allowed,
        Set<Integer> ownPorts) {

    // The output hook runs before destination NAT, so it sees the address that the user asked for.
    // Dropping a UDP packet fails the core's sendto(), which ends the user's whole UDP session;
    // WebRTC tries private addresses all the time. So such packets go to a port that nobody has.
    private static final String CHAINS = """
            chain refuse {
              meta l4proto tcp reject with tcp reset
              udp dport set 0 ip daddr set 127.0.0.1 accept
              udp dport set 0 ip6 daddr set ::1 accept
              drop
            }
            chain pass {
              ip ttl set 64 accept
              ip6 hoplimit set 64 accept
            }
            chain output {
              type route hook output priority -150;
              meta skuid $uid jump classify
            }
            """;

    // A user needs only the site's first answer. An unauthenticated client needs to reply to that answer, and cannot.
    private static final String HANDSHAKE_RULES = """
            tcp flags syn update @unchecked_$ip { $ip daddr . tcp sport }
            tcp flags syn delete @answered_$ip { $ip daddr . tcp sport }
            $ip daddr . tcp sport != @unchecked_$ip goto refuse
            $ip daddr . tcp sport @answered_$ip tcp flags psh goto refuse
            $ip daddr . tcp sport @answered_$ip meta length > 120 goto refuse
            """;
    private static final String ANSWER_RULE =
            "tcp flags psh $ip saddr . tcp dport @unchecked_$ip update @answered_$ip { $ip saddr ." + " tcp dport }\n";
    private static final String HANDSHAKE_SETS = """
            set unchecked_$ip { type $type . inet_service; flags dynamic; size 65535; timeout 1m; }
            set answered_$ip { type $type . inet_service; flags dynamic; size 131070; timeout 1m; }
            """;

    // Offsets are in bits from the UDP header, so the payload starts at 64. In this order:
    // - DHT messages (BEP 5, BEP 42), which start with "d1:ad", "d1:rd", "d1:el" or "d2:ip";
    // - the connect request that a tracker requires before any other (BEP 15);
    // - DNS queries (one question, no answer) and TURN channel data (RFC 8656, 12.4) that would look like uTP;
    // - uTP's SYN and acknowledgement (BEP 29): 20 bytes, which is less than any QUIC packet, or 30 with extension
    // bits.
    private static final String TORRENT_RULES = """
            @th,64,40 0x64313a6164 goto refuse
            @th,64,40 0x64313a7264 goto refuse
            @th,64,40 0x64313a656c goto refuse
            @th,64,40 0x64323a6970 goto refuse
            @th,64,64 0x0000041727101980 goto refuse
            @th,96,32 0x00010000 return
            @th,64,32 0x41000010 return
            udp length 28 @th,64,16 { 0x4100, 0x2100 } goto refuse
            udp length 38 @th,64,16 { 0x4102, 0x2102 } @th,224,16 0x0008 goto refuse
            """;

    /**
     * Returns the rules for one inbound's class. The core sees only the first packet of a UDP session; these see all.
     */
    static String rules(EgressPolicy policy) {
        List<String> ports = policy.blocked().ports();
        return (ports.isEmpty() ? "" : "udp dport { %s } goto refuse\n".formatted(String.join(", ", ports)))
                + (policy.blocked().torrents() ? "meta l4proto udp jump torrents\n" : "")
                + DestinationRules.allowing(policy.allowed());
    }

    static String tableName(int uid) {
        return "inet covey_vpn_" + uid;
    }

    /** Returns the content of the table. */
    String text() {
        StringBuilder text = new StringBuilder();
        text.append(bothFamilies(HANDSHAKE_SETS)).append(CHAINS.replace("$uid", Integer.toString(uid)));
        text.append(chain("input", "type filter hook input priority 0;\n" + bothFamilies(ANSWER_RULE)));
        // These bytes may be anything, and the site's name may resolve to an internal address.
        text.append(
                chain("handshake", ownPortRule() + bothFamilies(HANDSHAKE_RULES) + DestinationRules.allowing(allowed)));
        text.append(DestinationRules.chains(nodes, "oif lo", false));
        text.append(chain("torrents", TORRENT_RULES));
        own.forEach((number, rules) -> text.append(chain("class_" + number, rules)));
        return text.append(chain("classify", classRules())).toString();
    }

    /** The core's own traffic has no class. Multicast has a TTL of 1, whatever its class. */
    private String classRules() {
        String users = TrafficClasses.forUsers().stream()
                .map(each -> each + " : goto " + (own.containsKey(each) ? "class_" + each : "internet"))
                .collect(Collectors.joining(", "));
        String map =
                "vmap { 1 : goto refuse, %d : goto handshake, %s }\n".formatted(TrafficClasses.HANDSHAKE_ONLY, users);
        // A masquerade site's name may resolve to anything. Some clouds serve DNS at their metadata address.
        String metadata = DestinationRules.match(
                SpecialNetworks.METADATA, "tcp dport != 53 tcp flags & (syn | ack) == syn goto refuse");
        return metadata + "ip ttl " + map + "ip6 hoplimit " + map + ownPortRule();
    }

    private String ownPortRule() {
        return ownPorts.stream()
                .sorted()
                .map("oif lo tcp dport %d goto refuse\n"::formatted)
                .collect(Collectors.joining());
    }

    private static String bothFamilies(String template) {
        return template.replace("$ip", "ip").replace("$type", "ipv4_addr")
                + template.replace("$ip", "ip6").replace("$type", "ipv6_addr");
    }
}
