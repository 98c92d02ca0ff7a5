package dev.covey.model.vpn;

import dev.covey.model.FieldChecks;
import dev.covey.model.Setting;
import dev.covey.model.net.CidrBlock;
import java.util.List;

/**
 * What the users of an inbound can and cannot reach.
 *
 * @param blockTorrents Whether it blocks BitTorrent.
 * @param allowSmtp Whether users can reach TCP port 25. Hosters close servers that send spam.
 * @param blockedPorts Ports and ranges, such as 6881-6889, that users cannot reach over TCP or UDP.
 * @param blockedDomains Domains that users cannot reach, with their subdomains.
 * @param allowedNetworks Private address ranges (CIDR) that every user of this inbound can reach.
 */
public record InboundBlocking(
        @Setting(byDefault = "false") boolean blockTorrents,
        @Setting(byDefault = "false") boolean allowSmtp,

        @Setting(byDefault = "[]", option = "--block-port", label = "PORTS")
        List<String> blockedPorts,

        @Setting(byDefault = "[]", option = "--block-domain", label = "HOST")
        List<String> blockedDomains,

        @Setting(byDefault = "[]", option = "--allow-network", label = "CIDR")
        List<String> allowedNetworks) {
    public InboundBlocking {
        TrafficBlocklist blocked = new TrafficBlocklist(!allowSmtp, blockTorrents, blockedPorts, blockedDomains);
        blockedPorts = blocked.ports();
        blockedDomains = blocked.domains();
        allowedNetworks = List.copyOf(allowedNetworks);
        allowedNetworks.forEach(network -> FieldChecks.parses(() -> CidrBlock.parse("allowedNetworks", network)));
        CidrBlock.checkAllowList("allowedNetworks", allowedNetworks);
    }
}
