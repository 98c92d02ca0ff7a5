package dev.covey.agent.guests.instances;

import dev.covey.wire.v1.NetworkAttachmentItem;

/**
 * Checks that the address range of a private network does not overlap addresses that this machine needs. Thread-safe.
 */
public interface RangeCheck {

    /** Admits every network. */
    RangeCheck NONE = new RangeCheck() {
        @Override
        public void admit(NetworkAttachmentItem network) {}

        @Override
        public boolean isUndone(String range) {
            return false;
        }
    };

    /** Throws unless an instance may join a network on this machine. An attachment without a range always may. */
    void admit(NetworkAttachmentItem network) throws InstanceException;

    /** Returns whether a range has cut this machine off, so that nothing may use it. */
    boolean isUndone(String range);
}
