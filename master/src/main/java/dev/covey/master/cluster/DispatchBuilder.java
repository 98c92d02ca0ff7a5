package dev.covey.master.cluster;

import dev.covey.master.cluster.certificates.ClusterTrust;
import dev.covey.master.cluster.membership.MemberAdmission;
import dev.covey.master.cluster.membership.NodeAddresses;
import dev.covey.master.platform.command.SecretUnsealer;
import dev.covey.master.platform.dispatch.DispatchContext;
import dev.covey.master.platform.dispatch.DispatchFeature;
import dev.covey.master.platform.dispatch.DispatchFeatures;
import dev.covey.master.platform.dispatch.SharedAssignments;
import java.util.ArrayList;
import java.util.List;

/** Collects what the core and the products add to the agent protocol in one leader term. For one thread. */
public final class DispatchBuilder {
    /** Creates features once the dispatcher exists. */
    @FunctionalInterface
    public interface Features {
        /** Returns features in the order of their watches, of their messages after a welcome and of their rows. */
        List<DispatchFeature> create(DispatchContext context, NodeAddresses addresses);
    }

    private final SecretUnsealer unsealer;
    private final List<Features> parts = new ArrayList<>();
    private SharedAssignments shared = SharedAssignments.NONE;

    DispatchBuilder(SecretUnsealer unsealer) {
        this.unsealer = unsealer;
    }

    /** Returns what opens the secrets that assignments contain. */
    public SecretUnsealer unsealer() {
        return unsealer;
    }

    /** Adds features after those that were added before. */
    public void add(Features features) {
        parts.add(features);
    }

    /** Sets the items that many nodes get, such as VPN users. Only one product can have such items. */
    public void share(SharedAssignments items) {
        if (!shared.equals(SharedAssignments.NONE)) {
            throw new IllegalStateException("two products share assignments");
        }
        shared = items;
    }

    DispatchFeatures build() {
        return new DispatchFeatures(shared, ClusterTrust.ROW, MemberAdmission::new, context -> {
            NodeAddresses addresses = new NodeAddresses(context);
            List<DispatchFeature> all = new ArrayList<>(List.of(addresses));
            parts.forEach(part -> all.addAll(part.create(context, addresses)));
            return all;
        });
    }
}
