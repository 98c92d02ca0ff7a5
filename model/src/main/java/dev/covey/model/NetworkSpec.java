package dev.covey.model;

/**
 * A private network that connects instances across workers.
 *
 * @param range its address range, such as {@code 10.200.0.0/16}; never overlaps another network
 */
public record NetworkSpec(String range) implements ResourceSpec {

    public NetworkSpec {
        range = PrivateSubnet.parse(range).toString();
    }

    /** Returns the parsed address range. */
    public PrivateSubnet subnet() {
        return PrivateSubnet.parse(range);
    }
}
