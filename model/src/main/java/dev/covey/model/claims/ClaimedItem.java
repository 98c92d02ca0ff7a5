package dev.covey.model.claims;

import dev.covey.model.net.CidrBlock;
import dev.covey.model.net.HostLiterals;

/** What a {@link Claim} is about. Its {@code toString} is for users. */
public sealed interface ClaimedItem {

    /** Returns whether two items have anything in common. */
    boolean overlaps(ClaimedItem other);

    /** A port on every address of a node. */
    record Port(int number, boolean udp) implements ClaimedItem {

        @Override
        public boolean overlaps(ClaimedItem other) {
            return equals(other);
        }

        @Override
        public String toString() {
            return number + (udp ? "/udp" : "");
        }
    }

    /** The MAC address of a virtual machine in a bridge, in lower case. */
    record Mac(String address) implements ClaimedItem {
        @Override
        public boolean overlaps(ClaimedItem other) {
            return equals(other);
        }

        @Override
        public String toString() {
            return address;
        }
    }

    /** An IP address or a range of them. */
    record Addresses(CidrBlock range) implements ClaimedItem {

        @Override
        public boolean overlaps(ClaimedItem other) {
            return other instanceof Addresses(CidrBlock theirs) && range.overlaps(theirs);
        }

        @Override
        public String toString() {
            return range.isSingleAddress() ? HostLiterals.text(range.address()) : range.toString();
        }
    }

    /**
     * A host name on the ports that sites share.
     *
     * @param pattern in lower case; one {@code *} stands for any text within a label
     */
    record HostName(String pattern) implements ClaimedItem {

        @Override
        public boolean overlaps(ClaimedItem other) {
            return other instanceof HostName theirs && (covers(theirs) || theirs.covers(this));
        }

        private boolean covers(HostName other) {
            return pattern.contains("*")
                    ? other.pattern.matches(HostLiterals.hostPattern(pattern))
                    : pattern.equals(other.pattern);
        }

        @Override
        public String toString() {
            return pattern;
        }
    }
}
