package dev.covey.master.cluster.membership.masters;

/** The stages of a master swap or stand-in, in order. */
enum SwapStage {
    JOIN("Copy the database to the new master"),
    VOTE("Promote it to a voter"),
    LEAD("Transfer leadership"),
    FOLLOW("Wait for the nodes to reconnect"),
    RETIRE("Demote the old master to a worker"),
    REPLACE("Demote the lost master to a worker");

    private final String title;

    SwapStage(String title) {
        this.title = title;
    }

    /** Returns the title shown to users. */
    String title() {
        return title;
    }
}
