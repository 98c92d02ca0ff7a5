package dev.covey.master.vpn.subscription.format;

import dev.covey.master.vpn.split.SplitRules;
import dev.covey.master.vpn.subscription.profile.UniqueEntryNames;
import java.util.List;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.util.RawValue;

/** Adds the rules for traffic and DNS to a Mihomo configuration. Lists are inline rule providers. */
final class MihomoRouting {

    private static final String VPN = UniqueEntryNames.CHOICE;
    private static final String DIRECT = "DIRECT";
    private static final String LOCAL = "system";
    private static final String REMOTE = "https://" + SplitRules.RESOLVER + "/dns-query#" + VPN;
    private static final String DOMAINS = "listed-domains";
    private static final String NETWORKS = "listed-networks";
    private static final List<String> LAN_DOMAINS =
            List.of(SplitRules.LAN.domains().split(" "));
    private static final List<String> LAN_NETWORKS =
            List.of(SplitRules.LAN.networks().split(" "));

    private MihomoRouting() {}

    /** Adds them to a configuration that has servers. */
    static void add(ObjectNode config, SplitRules split) {
        ArrayNode rules = config.putArray("rules");
        LAN_DOMAINS.forEach(domain -> rules.add("DOMAIN-SUFFIX," + domain + "," + DIRECT));
        privateNetworks(rules, split, ",no-resolve");
        if (split.hasDomains()) {
            provider(
                    config,
                    DOMAINS,
                    "domain",
                    EntryArrays.of("+.", split.listed().domains()));
            rules.add("RULE-SET," + DOMAINS + "," + split.forListed(VPN, DIRECT));
            ObjectNode sniff = config.putObject("sniffer")
                    .put("enable", true)
                    .put("override-destination", false)
                    .putObject("sniff");
            List.of("HTTP", "TLS", "QUIC").forEach(sniff::putObject);
        }
        if (split.hasNetworks()) {
            provider(
                    config,
                    NETWORKS,
                    "ipcidr",
                    EntryArrays.of("", split.listed().networks()));
            privateNetworks(rules, split, "");
            rules.add("RULE-SET," + NETWORKS + "," + split.forListed(VPN, DIRECT));
        }
        rules.add("MATCH," + split.forOthers(VPN, DIRECT));
        if (split.mode().usesList()) {
            dns(config.putObject("dns"), split);
        }
    }

    private static void privateNetworks(ArrayNode rules, SplitRules split, String options) {
        split.allowedNetworks().forEach(network -> rules.add(network(network, VPN) + options));
        LAN_NETWORKS.forEach(network -> rules.add(network(network, DIRECT) + options));
    }

    private static String network(String network, String target) {
        return (network.contains(":") ? "IP-CIDR6," : "IP-CIDR,") + network + "," + target;
    }

    private static void provider(ObjectNode config, String name, String behavior, RawValue payload) {
        config.withObjectProperty("rule-providers")
                .putObject(name)
                .put("type", "inline")
                .put("behavior", behavior)
                .putRawValue("payload", payload);
    }

    private static void dns(ObjectNode dns, SplitRules split) {
        dns.put("enable", true).put("ipv6", true).putArray("nameserver").add(split.forOthers(REMOTE, LOCAL));
        dns.putArray("proxy-server-nameserver").add(LOCAL);
        ObjectNode policy = dns.putObject("nameserver-policy");
        LAN_DOMAINS.forEach(domain -> policy.put("+." + domain, LOCAL));
        if (split.hasDomains()) {
            policy.put("rule-set:" + DOMAINS, split.forListed(REMOTE, LOCAL));
        }
    }
}
