package dev.covey.master.provision;

/**
 * The action after installation: joining this cluster or creating a new one. Blocks; for one
 * thread.
 */
interface Purpose {

    /** Throws if the server is unsuitable. Called before anything is changed. */
    void check(Root root);

    /**
     * Runs the action and returns the new node's or cluster's id. Uninstalling undoes a partial
     * run.
     */
    String fulfil(Root root);
}
