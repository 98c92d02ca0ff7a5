package dev.covey.master.vpn;

import dev.covey.master.platform.command.LabelPatch;
import dev.covey.model.CidrBlock;
import dev.covey.model.FieldChecks;
import dev.covey.model.Type;
import dev.covey.runtime.resource.Resources;
import java.util.List;
import java.util.Optional;

/**
 * Requested settings of an inbound; absent fields keep their current or default value.
 *
 * @param masquerade {@code HOST} or {@code HOST:PORT}
 * @param route id or name; empty for none
 * @param allowedNetworks replaces the list of private ranges that users may reach
 */
public record InboundInput(
        Optional<String> name,
        Optional<Integer> port,
        Optional<String> masquerade,
        Optional<String> route,
        Optional<Boolean> blockTorrents,
        Optional<List<String>> allowedNetworks,
        LabelPatch labels) {

    /** Refuses an allow list with an entry that is not an address range. */
    public InboundInput {
        allowedNetworks.ifPresent(all -> all.forEach(InboundInput::checkNetwork));
    }

    private static void checkNetwork(String text) {
        CidrBlock network = CidrBlock.parse("allowedNetworks", text);
        FieldChecks.require(
                !network.address().isLinkLocalAddress(),
                "allowedNetworks",
                "cannot include a link-local range, where clouds serve the machine's credentials.");
    }

    /** The id of the route, which must exist; empty for none. */
    Optional<String> routeId(Resources resources) {
        return route.map(r -> r.isEmpty() ? "" : resources.find(Type.ROUTE, r).id());
    }
}
