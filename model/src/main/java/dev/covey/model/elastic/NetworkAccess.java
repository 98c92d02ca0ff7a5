package dev.covey.model.elastic;

import dev.covey.model.DisplayNames;
import dev.covey.model.FieldChecks;
import dev.covey.model.Setting;
import java.util.List;

/**
 * What the instances of a service or a job may reach from their private network.
 *
 * @param networkGroups It exchanges traffic only with the services and jobs that share one of these groups with it.
 *     Whatever names no group is in all groups of the network.
 * @param internalOnly Whether it reaches nothing outside its private network.
 */
public record NetworkAccess(
        @Setting(byDefault = "[]", option = "--network-group", label = "NAME")
        List<String> networkGroups,

        @Setting(byDefault = "false") boolean internalOnly) {

    /** Reaches everything. */
    public static final NetworkAccess OPEN = new NetworkAccess(List.of(), false);

    private static final int MAX_GROUPS = 32;

    public NetworkAccess {
        networkGroups = networkGroups.stream().distinct().sorted().toList();
        FieldChecks.maxCount("networkGroups", networkGroups.size(), MAX_GROUPS);
        networkGroups.forEach(group -> FieldChecks.text("networkGroups", group, 1, DisplayNames.MAX_LENGTH));
    }

    /** Returns whether it is in a group. */
    public boolean isIn(String group) {
        return networkGroups.isEmpty() || networkGroups.contains(group);
    }
}
