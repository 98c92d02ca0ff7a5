package dev.covey.model;

import java.net.InetAddress;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Pattern;

/** Classifies and formats hosts without DNS lookups. A host name belongs to no class. */
public final class HostLiterals {

    private static final Pattern LITERAL = Pattern.compile("[0-9]+(\\.[0-9]+){3}|.*:.*");
    private static final Pattern ZERO_GROUPS = Pattern.compile("(^|:)0(:0)+(:|$)");

    private HostLiterals() {}

    /** Parses an IP address; empty for a host name. */
    public static Optional<InetAddress> parse(String host) {
        try {
            return Optional.of(host).filter(LITERAL.asMatchPredicate()).map(InetAddress::ofLiteral);
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Formats an address as people write it (RFC 5952), without a scope. */
    public static String text(InetAddress address) {
        String full = address.getHostAddress().split("%", 2)[0];
        return ZERO_GROUPS
                .matcher(full)
                .results()
                .max(Comparator.comparingInt(run -> run.group().replace(":", "").length()))
                .map(run -> full.substring(0, run.start()) + "::" + full.substring(run.end()))
                .orElse(full);
    }

    /** Returns whether two hosts are the same name, or the same address in any notation. */
    public static boolean same(String a, String b) {
        return a.equalsIgnoreCase(b) || (parse(a).isPresent() && parse(a).equals(parse(b)));
    }

    /** Returns whether a host is an IPv6 address. */
    public static boolean isIpv6(String host) {
        return host.indexOf(':') >= 0;
    }

    /** Returns whether only this machine reaches a host; also true for localhost (RFC 6761). */
    public static boolean isLoopback(String host) {
        return parse(host).map(InetAddress::isLoopbackAddress).orElse(host.equals("localhost"));
    }

    /** Returns whether an address belongs to a private network (RFC 1918, 4193 and 6598). */
    public static boolean isPrivate(String host) {
        return parse(host).filter(HostLiterals::isPrivate).isPresent();
    }

    private static boolean isPrivate(InetAddress address) {
        byte[] bytes = address.getAddress();
        return bytes.length == 16
                ? (bytes[0] & 0xfe) == 0xfc
                : address.isSiteLocalAddress() || (bytes[0] == 100 && (bytes[1] & 0xc0) == 0x40);
    }

    /** Returns whether two addresses are in the same /24, or the same /64 for IPv6. */
    public static boolean areNeighbours(String a, String b) {
        byte[] one = parse(a).map(InetAddress::getAddress).orElse(new byte[0]);
        byte[] other = parse(b).map(InetAddress::getAddress).orElse(new byte[0]);
        int prefix = one.length == 16 ? 8 : 3;
        return one.length > 0 && one.length == other.length && Arrays.equals(one, 0, prefix, other, 0, prefix);
    }
}
