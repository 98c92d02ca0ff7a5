package dev.covey.model.elastic;

import dev.covey.model.DisplayNames;
import dev.covey.model.FieldChecks;
import dev.covey.model.Setting;
import dev.covey.model.SinceLevel;
import java.util.List;

/**
 * What the instances of a service or a job may reach from their private network.
 *
 * @param networkGroups It exchanges traffic only with the services and jobs that share one of these groups with it.
 *     Whatever names no group is in all groups of the network.
 * @param internalOnly Whether it reaches nothing outside its private network.
 * @param networkNames Names under which services in other private networks can join it. A project's services have the
 *     names that Docker gives their networks.
 * @param externalNetworks It exchanges traffic with all services and jobs that have one of these names, as a network
 *     name or an external network, whichever private network they are in.
 */
public record NetworkAccess(
        @Setting(byDefault = "[]", option = "--network-group", label = "NAME")
        List<String> networkGroups,

        @Setting(byDefault = "false") boolean internalOnly,

        @SinceLevel(3) @Setting(byDefault = "[]", option = "--network-name", label = "NAME")
        List<String> networkNames,

        @SinceLevel(3) @Setting(byDefault = "[]", option = "--external-network", label = "NAME")
        List<String> externalNetworks) {

    /** Reaches everything. */
    public static final NetworkAccess OPEN = new NetworkAccess(List.of(), false, List.of(), List.of());

    private static final int MAX_GROUPS = 32;
    private static final int MAX_NAME_LENGTH = 255;

    public NetworkAccess {
        networkGroups = checked("networkGroups", networkGroups, DisplayNames.MAX_LENGTH);
        networkNames = checked("networkNames", networkNames, MAX_NAME_LENGTH);
        externalNetworks = checked("externalNetworks", externalNetworks, MAX_NAME_LENGTH);
    }

    private static List<String> checked(String field, List<String> names, int maxLength) {
        List<String> sorted = names.stream().distinct().sorted().toList();
        FieldChecks.maxCount(field, sorted.size(), MAX_GROUPS);
        sorted.forEach(name -> FieldChecks.text(field, name, 1, maxLength));
        return sorted;
    }

    /** Returns whether it is in the shared network of this name. */
    public boolean shares(String name) {
        return networkNames.contains(name) || externalNetworks.contains(name);
    }

    /** Returns whether it is in a group. */
    public boolean isIn(String group) {
        return networkGroups.isEmpty() || networkGroups.contains(group);
    }
}
