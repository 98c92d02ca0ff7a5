package dev.covey.master.cluster.certificates;

/** The stages of a CA rotation, in order. */
enum CaRotationStage {
    MAKE("Create a new CA"),
    TRUST("Trust both CAs on every node"),
    ISSUE("Reissue every node's certificate"),
    FORGET("Remove the old CA");

    private final String title;

    CaRotationStage(String title) {
        this.title = title;
    }

    /** Returns the title shown to users. */
    String title() {
        return title;
    }
}
