package dev.covey.master.vpn.subscription.format;

import dev.covey.master.vpn.split.DestinationSet;
import dev.covey.master.vpn.split.SplitRules;
import dev.covey.master.vpn.subscription.profile.UniqueEntryNames;
import dev.covey.model.json.Json;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Adds the rules for traffic and DNS to an Xray configuration. */
final class XrayRouting {

    private static final String LOCAL = "localhost";
    private static final String REMOTE = "https://" + SplitRules.RESOLVER + "/dns-query";
    private static final String WITH_SUBDOMAINS = "domain:";

    private XrayRouting() {}

    /**
     * Adds them to a configuration that has a server.
     *
     * @param vpn the fields with which a rule sends traffic through the VPN
     */
    static void add(ObjectNode config, SplitRules split, ObjectNode vpn) {
        ObjectNode direct = Json.object().put("outboundTag", UniqueEntryNames.DIRECT);
        ArrayNode rules = config.withObjectProperty("routing")
                .put("domainStrategy", split.hasNetworks() ? "IPOnDemand" : "AsIs")
                .putArray("rules");
        if (split.mode().usesList()) {
            dns(config.putObject("dns").put("tag", "resolver"), split);
            rule(rules, vpn).putArray("inboundTag").add("resolver");
            config.withArrayProperty("outbounds").addObject().put("tag", "dns").put("protocol", "dns");
            rules.addObject().put("outboundTag", "dns").put("port", 53);
            config.withObject("/inbounds/0/sniffing")
                    .put("enabled", true)
                    .put("routeOnly", true)
                    .putArray("destOverride")
                    .add("http")
                    .add("tls")
                    .add("quic");
        }
        rule(rules, direct).putRawValue("domain", EntryArrays.of(WITH_SUBDOMAINS, SplitRules.LAN.domains()));
        if (!split.allowedNetworks().isEmpty()) {
            split.allowedNetworks().forEach(rule(rules, vpn).putArray("ip")::add);
        }
        rule(rules, direct).putRawValue("ip", EntryArrays.of("", SplitRules.LAN.networks()));
        if (split.hasDomains()) {
            rule(rules, split.forListed(vpn, direct))
                    .putRawValue(
                            "domain",
                            EntryArrays.of(WITH_SUBDOMAINS, split.listed().domains()));
        }
        if (split.hasNetworks()) {
            rule(rules, split.forListed(vpn, direct))
                    .putRawValue("ip", EntryArrays.of("", split.listed().networks()));
        }
        rule(rules, split.forOthers(vpn, direct)).put("network", "tcp,udp");
    }

    private static ObjectNode rule(ArrayNode rules, ObjectNode target) {
        return rules.addObject().setAll(target);
    }

    /** No name falls back to the other resolver, which would reveal it. */
    private static void dns(ObjectNode dns, SplitRules split) {
        ArrayNode servers =
                dns.put("disableFallbackIfMatch", true).putArray("servers").add(split.forOthers(REMOTE, LOCAL));
        resolver(servers, LOCAL, SplitRules.LAN);
        if (split.hasDomains()) {
            resolver(servers, split.forListed(REMOTE, LOCAL), split.listed());
        }
    }

    private static void resolver(ArrayNode servers, String address, DestinationSet names) {
        servers.addObject()
                .put("address", address)
                .put("skipFallback", true)
                .putRawValue("domains", EntryArrays.of(WITH_SUBDOMAINS, names.domains()));
    }
}
