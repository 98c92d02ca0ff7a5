package dev.covey.master.vpn.split;

import dev.covey.model.vpn.SplitMode;
import java.util.List;

/**
 * The split tunnelling of one inbound.
 *
 * @param route the name of its route
 * @param mode never the default
 * @param list the {@link DestinationSet#digest} of its list; empty for none
 * @param allowedNetworks private networks behind the inbound, which always go through it
 */
public record SplitPolicy(String route, SplitMode mode, String list, List<String> allowedNetworks) {

    /** Everything but the user's local network goes through the VPN. */
    public static final SplitPolicy ALL = new SplitPolicy("", SplitMode.ALL, "", List.of());
}
