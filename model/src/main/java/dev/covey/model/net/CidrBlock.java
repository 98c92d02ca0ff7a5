package dev.covey.model.net;

import dev.covey.model.FieldChecks;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;

/**
 * An IP address range in CIDR notation (RFC 4632, RFC 4291 2.3), such as {@code 10.0.0.0/8} or {@code 2001:db8::/32}. A
 * bare address is a range of one.
 *
 * @param bits the prefix length
 */
public record CidrBlock(InetAddress address, int bits) {

    private static final String EXPECTED = "an address range such as 10.0.0.0/8 or 2001:db8::/32";

    public CidrBlock {
        FieldChecks.range("cidr", bits, 0, address.getAddress().length * 8L);
    }

    /** Parses a range, reporting errors for the field {@code cidr}. */
    public static CidrBlock parse(String text) {
        return parse("cidr", text);
    }

    /** Parses a range, reporting errors for the given field. */
    public static CidrBlock parse(String field, String text) {
        FieldChecks.text(field, text, 1, 64);
        Optional<CidrBlock> range = tryParse(text);
        FieldChecks.that(range.isPresent(), field, EXPECTED, text);
        return range.orElseThrow();
    }

    /** Parses a range; empty if the text is not one. */
    public static Optional<CidrBlock> tryParse(String text) {
        String[] parts = text.split("/", 2);
        if (!HostLiterals.isAddress(parts[0]) || (parts.length == 2 && !parts[1].matches("0|[1-9][0-9]{0,2}"))) {
            return Optional.empty();
        }
        InetAddress address = InetAddress.ofLiteral(parts[0]);
        int maxBits = address.getAddress().length * Byte.SIZE;
        int bits = parts.length == 2 ? Integer.parseInt(parts[1]) : maxBits;
        return bits <= maxBits ? Optional.of(new CidrBlock(address, bits)) : Optional.empty();
    }

    /** Checks a list of ranges that are opened to VPN users or to guests. */
    public static void checkAllowList(String field, List<String> networks) {
        FieldChecks.maxCount(field, networks.size(), 32);
        for (String network : networks) {
            FieldChecks.asOne(() -> FieldChecks.require(
                    !parse(field, network).address().isLinkLocalAddress(),
                    field,
                    "cannot include a link-local range, where clouds serve the machine's credentials."));
        }
    }

    /** Returns the same range, written with its first address. */
    public CidrBlock network() {
        byte[] bytes = address.getAddress();
        for (int i = bits; i < bytes.length * Byte.SIZE; i++) {
            bytes[i >> 3] &= (byte) ~(0x80 >> (i & 7));
        }
        try {
            return new CidrBlock(InetAddress.getByAddress(bytes), bits);
        } catch (UnknownHostException e) {
            throw new IllegalStateException("an address keeps its length", e);
        }
    }

    /** Returns whether two ranges have an address in common. */
    public boolean overlaps(CidrBlock other) {
        return contains(other.address) || other.contains(address);
    }

    /** Returns whether the range has exactly one address. */
    public boolean isSingleAddress() {
        return bits == address.getAddress().length * Byte.SIZE;
    }

    /** True if the address is in the range; an address of the other family never is. */
    public boolean contains(InetAddress other) {
        byte[] own = address.getAddress();
        byte[] given = other.getAddress();
        if (own.length != given.length) {
            return false;
        }
        for (int i = 0; i < bits; i++) {
            int mask = 0x80 >> (i & 7);
            if ((own[i >> 3] & mask) != (given[i >> 3] & mask)) {
                return false;
            }
        }
        return true;
    }

    @Override
    public String toString() {
        return address.getHostAddress() + "/" + bits;
    }
}
