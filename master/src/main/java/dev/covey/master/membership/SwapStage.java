package dev.covey.master.membership;

/** The stages of a master swap or stand-in, in order. */
enum SwapStage {
    JOIN("The new master gets its copy of the database"),
    VOTE("It gets a vote"),
    LEAD("It takes the lead"),
    FOLLOW("The other nodes follow it"),
    RETIRE("The old master goes on as a worker"),
    REPLACE("The lost master gives up its vote, and is a worker when it returns");

    private final String title;

    SwapStage(String title) {
        this.title = title;
    }

    /** Returns the title shown to users. */
    String title() {
        return title;
    }
}
