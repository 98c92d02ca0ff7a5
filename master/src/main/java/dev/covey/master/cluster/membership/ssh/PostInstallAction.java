package dev.covey.master.cluster.membership.ssh;

/** The action after installation: joining this cluster or creating a new one. Blocks; for one thread. */
interface PostInstallAction {

    /** Throws if the server is unsuitable. Called before anything is changed. */
    void check(RootShell root);

    /** Runs the action and returns the new node's or cluster's id. Uninstalling undoes a partial run. */
    String execute(RootShell root);
}
