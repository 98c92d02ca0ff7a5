package dev.covey.model;

/**
 * A private network that connects instances across workers.
 *
 * @param range Its address range, such as {@code 10.200.0.0/16}. Default: an unused one.
 */
public record NetworkSpec(
        @Setting(computed = true, fixed = true) String range) implements ResourceSpec {

    public NetworkSpec {
        range = PrivateSubnet.parse(range).toString();
    }

    /** Returns the parsed address range. */
    public PrivateSubnet subnet() {
        return PrivateSubnet.parse(range);
    }
}
