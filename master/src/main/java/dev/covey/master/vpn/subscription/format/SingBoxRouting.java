package dev.covey.master.vpn.subscription.format;

import dev.covey.master.vpn.split.SplitRules;
import dev.covey.master.vpn.subscription.profile.UniqueEntryNames;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Adds the rules for traffic and DNS to a sing-box configuration. */
final class SingBoxRouting {

    /** The tag of the device's own resolver. */
    static final String LOCAL = "local";

    private static final String REMOTE = "remote";
    private static final String DOMAINS = "listed-domains";
    private static final String VPN = UniqueEntryNames.CHOICE;
    private static final String DIRECT = UniqueEntryNames.DIRECT;

    private SingBoxRouting() {}

    /**
     * Adds them to a configuration that has servers.
     *
     * @param tunnel whether it captures the whole device, and so its DNS queries
     */
    static void add(ObjectNode config, SplitRules split, boolean tunnel) {
        ObjectNode route = config.withObjectProperty("route").put("final", split.forOthers(VPN, DIRECT));
        ArrayNode rules = route.withArrayProperty("rules");
        if (tunnel || split.mode().usesList()) {
            dns(config.withObjectProperty("dns"), split);
            answerQueries(rules);
        }
        rules.addObject()
                .putRawValue("domain_suffix", EntryArrays.of("", SplitRules.LAN.domains()))
                .put("outbound", DIRECT);
        privateNetworks(rules, split);
        if (split.hasDomains()) {
            route.putArray("rule_set")
                    .addObject()
                    .put("type", "inline")
                    .put("tag", DOMAINS)
                    .putArray("rules")
                    .addObject()
                    .putRawValue(
                            "domain_suffix", EntryArrays.of("", split.listed().domains()));
            rules.addObject().put("rule_set", DOMAINS).put("outbound", split.forListed(VPN, DIRECT));
        }
        if (split.hasNetworks()) {
            rules.addObject().put("action", "resolve");
            privateNetworks(rules, split);
            networks(rules, split.listed().networks(), split.forListed(VPN, DIRECT));
        }
    }

    /** Adds them to a configuration without servers. A captured device keeps its DNS and its local network. */
    static void reject(ObjectNode config, boolean tunnel) {
        ArrayNode rules = config.putObject("route").putArray("rules");
        if (tunnel) {
            answerQueries(rules);
            networks(rules, SplitRules.LAN.networks(), DIRECT);
        }
        rules.addObject().put("action", "reject");
        config.withObjectProperty("route").put("final", VPN);
    }

    private static void answerQueries(ArrayNode rules) {
        rules.addObject().put("action", "sniff");
        rules.addObject().put("protocol", "dns").put("action", "hijack-dns");
    }

    private static void privateNetworks(ArrayNode rules, SplitRules split) {
        if (!split.allowedNetworks().isEmpty()) {
            networks(rules, String.join(" ", split.allowedNetworks()), VPN);
        }
        networks(rules, SplitRules.LAN.networks(), DIRECT);
    }

    private static void networks(ArrayNode rules, String networks, String outbound) {
        rules.addObject().putRawValue("ip_cidr", EntryArrays.of("", networks)).put("outbound", outbound);
    }

    private static void dns(ObjectNode dns, SplitRules split) {
        dns.withArrayProperty("servers")
                .addObject()
                .put("type", "https")
                .put("tag", REMOTE)
                .put("server", SplitRules.RESOLVER)
                .put("detour", VPN);
        ArrayNode rules = dns.put("final", split.forOthers(REMOTE, LOCAL)).putArray("rules");
        rules.addObject()
                .putRawValue("domain_suffix", EntryArrays.of("", SplitRules.LAN.domains()))
                .put("server", LOCAL);
        if (split.hasDomains()) {
            rules.addObject().put("rule_set", DOMAINS).put("server", split.forListed(REMOTE, LOCAL));
            // Gives a name to connections whose protocol shows none.
            dns.put("reverse_mapping", true);
        }
    }
}
