package dev.covey.master.elastic.openstack;

import dev.covey.master.guests.groups.HeldStack;
import dev.covey.runtime.control.Effect;

/**
 * Moves an elastic cluster's stack one step towards its desired state, or deletes it if the cluster is gone.
 *
 * @param cluster id
 * @param epoch the epoch of the leader term that planned the effect
 */
public record StackEffect(String cluster, String epoch) implements Effect {

    /** The result once the stack is deleted. */
    public static final String GONE = "gone";

    /** The result while the stack is being deleted. For a live cluster the result is the observed stack. */
    public static final String GOING = "going";

    @Override
    public String id() {
        return "stack %s %s".formatted(cluster, epoch);
    }

    @Override
    public String row() {
        return HeldStack.row(cluster);
    }
}
