package dev.covey.master.vpn.exits;

import dev.covey.master.cluster.membership.ObservedNode;
import dev.covey.model.StoredAt;
import dev.covey.wire.v1.ItemStatus;

/**
 * What one worker last reported of an exit, in the row {@code o/exit/ID.NODE}.
 *
 * @param why empty unless the exit is down
 */
@StoredAt(ObservedExit.PREFIX)
record ObservedExit(String node, boolean up, String why) {
    static final String PREFIX = "o/exit/";
    static final String SEPARATOR = ".";

    static ObservedExit of(String node, ItemStatus reported) {
        return new ObservedExit(
                node, reported.getState() == ItemStatus.State.ACTIVE, ObservedNode.cut(reported.getWhy()));
    }
}
