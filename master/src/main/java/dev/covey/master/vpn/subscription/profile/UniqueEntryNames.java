package dev.covey.master.vpn.subscription.profile;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Makes the names in a profile unique by appending a number. For one thread. */
public final class UniqueEntryNames {

    /** The group for selecting a server manually. */
    public static final String CHOICE = "Servers";

    /** The group that selects the fastest server. */
    public static final String FASTEST = "Fastest";

    /** The outbound that bypasses the VPN. */
    public static final String DIRECT = "direct";

    // The first three are ours, the rest have a meaning of their own in Mihomo.
    private static final List<String> RESERVED =
            List.of(CHOICE, FASTEST, DIRECT, "DIRECT", "REJECT", "REJECT-DROP", "COMPATIBLE", "PASS", "GLOBAL");

    private final Set<String> taken = new HashSet<>(RESERVED);

    /** Returns the name, with the lowest numeric suffix needed to make it unique. */
    public String unique(String name) {
        String free = name;
        for (int i = 2; !taken.add(free); i++) {
            free = name + " (" + i + ")";
        }
        return free;
    }
}
