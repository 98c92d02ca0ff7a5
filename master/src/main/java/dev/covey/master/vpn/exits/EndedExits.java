package dev.covey.master.vpn.exits;

import dev.covey.master.platform.command.DataLossRule;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.Resources;
import java.util.stream.Stream;

/**
 * Recognizes an inbound that leaves the routes of an exit, for example because its route is deleted. Sites that must
 * never see the worker would then see it. Pure and thread-safe.
 */
public final class EndedExits {
    /** Asks before such a change. */
    public static final DataLossRule RULE = new DataLossRule(VpnKinds.INBOUND, EndedExits::losses);

    private EndedExits() {}

    private static Stream<String> losses(String id, Resources before, Resources after) {
        var old = before.getIfReadable(VpnKinds.INBOUND, id);
        var next = after.getIfReadable(VpnKinds.INBOUND, id);
        if (old.isEmpty() || next.isEmpty()) {
            return Stream.empty();
        }
        return after.stream(VpnKinds.EXIT)
                .filter(exit -> exit.spec()
                                .settings()
                                .routes()
                                .contains(old.get().spec().route())
                        && !exit.spec()
                                .settings()
                                .routes()
                                .contains(next.get().spec().route()))
                .map(exit -> "Inbound '%s' no longer uses exit '%s', so sites may see its worker's address."
                        .formatted(old.get().name(), exit.name()));
    }
}
