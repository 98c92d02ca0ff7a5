package dev.covey.model.net;

import dev.covey.model.FieldChecks;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Pattern;

/** Parses, classifies and formats hosts without DNS lookups. A host name belongs to no class. */
public final class HostLiterals {

    private static final Pattern LITERAL = Pattern.compile("[0-9]{1,3}(\\.[0-9]{1,3}){3}|.*:.*");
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

    /** Returns whether the text is an IP address without brackets or a scope. */
    public static boolean isAddress(String text) {
        return !text.contains("%") && !text.contains("[") && parse(text).isPresent();
    }

    /** Returns whether the text is an IPv4 address without leading zeros, which some programs read as octal. */
    public static boolean isCanonicalIpv4(String text) {
        return !isIpv6(text) && parse(text).map(InetAddress::getHostAddress).equals(Optional.of(text));
    }

    /** Parses an IP address without brackets or a scope, reporting errors for the given field. */
    public static InetAddress require(String field, String text) {
        FieldChecks.that(isAddress(text), field, "an IPv4 or IPv6 address", text);
        return InetAddress.ofLiteral(text);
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
        if (a.equalsIgnoreCase(b)) {
            return true;
        }
        return (hasOtherNotations(a) || hasOtherNotations(b))
                && parse(a).flatMap(address -> parse(b).filter(address::equals)).isPresent();
    }

    /** A joining node is compared with all others, and parsing their addresses would be most of that work. */
    private static boolean hasOtherNotations(String host) {
        return isIpv6(host) || host.startsWith("0") || host.contains(".0");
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
        return parse(a).map(address -> new CidrBlock(address, address instanceof Inet4Address ? 24 : 64))
                .flatMap(network -> parse(b).filter(network::contains))
                .isPresent();
    }

    /** Returns a regular expression for a host, in the syntax that Java, Xray and HAProxy share. */
    public static String hostPattern(String host) {
        return "^" + host.replace(".", "[.]").replace("*", "[^.]+") + "$";
    }
}
