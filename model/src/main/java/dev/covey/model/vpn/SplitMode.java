package dev.covey.model.vpn;

import dev.covey.model.FieldChecks;

/** Which of a user's traffic their app sends through the VPN. */
public enum SplitMode {
    /** An inbound follows its route, and a route carries all traffic. */
    DEFAULT,
    /** All traffic. */
    ALL,
    /** All but the destinations of a split list. */
    EXCEPT,
    /** Only the destinations of a split list. */
    ONLY;

    /** Returns whether it needs a split list. */
    public boolean usesList() {
        return this == EXCEPT || this == ONLY;
    }

    /** Refuses a missing list, and one that would have no effect. */
    void checkList(String list) {
        FieldChecks.require(!usesList() || !list.isEmpty(), "splitList", "is required for the modes except and only.");
        FieldChecks.require(
                usesList() || list.isEmpty(), "splitList", "must be empty unless the mode is except or only.");
    }
}
