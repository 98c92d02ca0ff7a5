package dev.covey.model.cluster.nodes;

import dev.covey.model.FieldChecks;
import dev.covey.model.OpenEnum;
import dev.covey.model.Resource;
import java.util.Collection;
import java.util.Locale;
import java.util.Set;

/** What a worker may be given. Only an administrator sets a worker's purposes. */
@OpenEnum
public enum NodePurpose {
    /** Inbounds with their users, and probes of other inbounds. */
    VPN,
    /** Instances with their secrets, images, volumes, private networks and backups. */
    INSTANCES,
    /** Load balancers with their certificates, and access to the ports of elastic clusters' members. */
    BALANCER;

    /** The default. */
    public static final Set<NodePurpose> ALL = Set.of(values());

    /** Returns an immutable copy, and refuses an empty one. */
    public static Set<NodePurpose> checked(Collection<NodePurpose> purposes) {
        FieldChecks.require(!purposes.isEmpty(), "purposes", "must include at least one of vpn, instances, balancer.");
        return Set.copyOf(purposes);
    }

    /** Refuses the node in a field unless it is a worker with this purpose. */
    public void require(String field, Resource<NodeSpec, NodeStatus> node) {
        FieldChecks.that(node.spec().worker(), field, "a worker", node.name());
        FieldChecks.that(node.spec().serves(this), field, "a worker with the purpose " + word(), node.name());
    }

    /** Returns its name in the API and in messages. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
