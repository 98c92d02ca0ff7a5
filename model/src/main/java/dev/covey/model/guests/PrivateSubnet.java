package dev.covey.model.guests;

import dev.covey.model.FieldChecks;
import dev.covey.model.net.CidrBlock;
import dev.covey.model.net.HostLiterals;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The private IPv4 range (RFC 1918) of an instance network. The network address, the gateway after it and the broadcast
 * address are reserved.
 *
 * @param first the network address as an integer
 * @param bits the prefix length, 16-28
 */
public record PrivateSubnet(int first, int bits) {

    private static final int MIN_BITS = 16;
    private static final int MAX_BITS = 28;

    public PrivateSubnet {
        FieldChecks.range("range", bits, MIN_BITS, MAX_BITS);
        FieldChecks.that(isPrivate(first), "range", "private addresses, such as 10.200.0.0/16", text(first));
        FieldChecks.require(
                (first & ((1 << (32 - bits)) - 1)) == 0,
                "range",
                "must begin at %s, not at %s.".formatted(text(first & -(1 << (32 - bits))), text(first)));
    }

    private static boolean isPrivate(int address) {
        return address >>> 24 == 10 || address >>> 20 == 0xac1 || address >>> 16 == 0xc0a8;
    }

    /** Parses CIDR notation, such as {@code 10.200.0.0/16}. */
    public static PrivateSubnet parse(String text) {
        Optional<CidrBlock> range =
                CidrBlock.tryParse(text).filter(_ -> text.contains("/") && !HostLiterals.isIpv6(text));
        FieldChecks.that(range.isPresent(), "range", "a range such as 10.200.0.0/16", text);
        CidrBlock block = range.orElseThrow();
        return new PrivateSubnet(ByteBuffer.wrap(block.address().getAddress()).getInt(), block.bits());
    }

    private static String text(int address) {
        return Arrays.stream(new int[] {24, 16, 8, 0})
                .mapToObj(shift -> String.valueOf(address >>> shift & 255))
                .collect(Collectors.joining("."));
    }

    /** Returns the number of addresses available to instances. */
    public int capacity() {
        return (1 << (32 - bits)) - 3;
    }

    /**
     * The address of an instance.
     *
     * @param number from 0 to {@link #capacity} - 1
     */
    public String address(int number) {
        return text(first + 2 + number);
    }

    /** Returns the instances' default gateway. */
    public String gateway() {
        return text(first + 1);
    }

    /** Returns the same range as a block. */
    public CidrBlock block() {
        return CidrBlock.parse(toString());
    }

    @Override
    public String toString() {
        return text(first) + "/" + bits;
    }
}
