package dev.covey.model.vpn;

import dev.covey.model.Destination;
import dev.covey.model.FieldChecks;
import dev.covey.model.Setting;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.net.HostPort;
import java.util.List;
import java.util.Set;

/**
 * The further workers that an inbound's traffic passes.
 *
 * @param hops Up to four more workers that traffic passes, in order. It leaves at the last.
 * @param hopMasquerades The sites that the hops look like: one for all, or one for each. Defaults to the masquerade.
 * @param hopPort The TCP port on which hops listen; 0 lets each take a free one.
 */
public record InboundChain(
        @Setting(byDefault = "[]", option = "--hop", refersTo = NodeSpec.class)
        List<String> hops,

        @Setting(byDefault = "[]", option = "--hop-masquerade", label = "HOST[:PORT]") @Destination
        List<String> hopMasquerades,

        @Setting(byDefault = "0", min = 0, max = 65535) int hopPort) {
    public InboundChain {
        hops = List.copyOf(hops);
        hopMasquerades = List.copyOf(hopMasquerades);
        FieldChecks.maxCount("hops", hops.size(), InboundHop.MAX);
        FieldChecks.maxCount("hopMasquerades", hopMasquerades.size(), InboundHop.MAX);
        hopMasquerades.forEach(site -> FieldChecks.parses(() -> HostPort.parse("hopMasquerades", site, 443)));
        FieldChecks.require(Set.copyOf(hops).size() == hops.size(), "hops", "cannot name a worker twice.");
        FieldChecks.require(
                hops.isEmpty() || hopMasquerades.size() <= 1 || hopMasquerades.size() == hops.size(),
                "hopMasquerades",
                "must name one site for all hops, or one for each.");
        FieldChecks.range("hopPort", hopPort, 0, 65535);
    }

    /** Refuses a chain that does not fit its inbound. */
    void checkFits(String entry, boolean hasPublicSite) {
        FieldChecks.require(
                !hops.contains(entry), "hops", "cannot name the inbound's own worker, which is the first hop already.");
        FieldChecks.require(
                hops.isEmpty() || hasPublicSite || !hopMasquerades.isEmpty(),
                "hopMasquerades",
                "is required, because the inbound has no masquerade site on the internet for its hops to use.");
    }
}
