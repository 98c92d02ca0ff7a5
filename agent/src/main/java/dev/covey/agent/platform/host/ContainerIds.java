package dev.covey.agent.platform.host;

/**
 * The range of the worker's user and group ids to which the ids inside containers are mapped. It lies at the end of the
 * range that systemd reserves for containers, just below the ids of Covey's daemons.
 */
public final class ContainerIds {
    /** The worker's id for a container's root. */
    public static final long FIRST = 0x6000_0000;

    /** How many ids a container has. */
    public static final long COUNT = 0x1000_0000;

    /** The line of {@code uid_map} and {@code gid_map}; see user_namespaces(7). */
    public static final String MAP = "0 " + FIRST + " " + COUNT;

    private ContainerIds() {}

    /** Returns an id as a container sees it. One outside the range has not been mapped, and stays. */
    public static long inside(long id) {
        return id >= FIRST && id < FIRST + COUNT ? id - FIRST : id;
    }
}
