package dev.covey.model;

/**
 * The fencing token of one leader term, ordered by incarnation, then term. Every controller write, effect and message
 * to an agent carries it; lower epochs are rejected.
 *
 * @param incarnation 1 for a new cluster; each restore, forced recovery and promotion picks a higher one that no other
 *     has
 * @param term increases with each claim and is at least the Raft term; from 1
 */
public record Epoch(long incarnation, long term) implements Comparable<Epoch> {

    /** Lower than every real epoch. */
    public static final Epoch NONE = new Epoch(0, 0);

    @Override
    public int compareTo(Epoch other) {
        int byIncarnation = Long.compare(incarnation, other.incarnation);
        return byIncarnation != 0 ? byIncarnation : Long.compare(term, other.term);
    }

    @Override
    public String toString() {
        return name(incarnation) + "." + term;
    }

    /** Returns how an incarnation is shown to people, such as {@code 1} or {@code 94gk2x07qd}. */
    public static String name(long incarnation) {
        return Long.toString(incarnation, Character.MAX_RADIX);
    }
}
