package dev.covey.model.cluster.nodes;

import java.util.Collection;
import java.util.List;
import java.util.Locale;

/** The programs of the distribution that a worker needs for one kind of work. */
public enum ProgramSet {
    /** The filter for VPN users' traffic. */
    VPN,
    /** Containers, their volumes and private networks. */
    INSTANCES,
    /** Load balancers and floating addresses. */
    BALANCER,
    /** Virtual machines. */
    MACHINES,
    /** Backups of instances and volumes. */
    BACKUPS;

    /** Returns the sets that a worker with these purposes cannot do without, in the order of this enum. */
    public static List<ProgramSet> forPurposes(Collection<NodePurpose> purposes) {
        return purposes.stream()
                .map(purpose -> switch (purpose) {
                    case VPN -> VPN;
                    case INSTANCES -> INSTANCES;
                    case BALANCER -> BALANCER;
                })
                .sorted()
                .toList();
    }

    /** Returns its name in the API and in messages. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
