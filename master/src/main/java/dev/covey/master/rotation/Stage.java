package dev.covey.master.rotation;

/** What the change of an authority goes through, in order. */
enum Stage {
    MAKE("Create a new CA"),
    BELIEVE("Trust both CAs on every node"),
    ISSUE("Reissue every node's certificate"),
    FORGET("Remove the old CA");

    private final String title;

    Stage(String title) {
        this.title = title;
    }

    /** What people read. */
    String title() {
        return title;
    }
}
