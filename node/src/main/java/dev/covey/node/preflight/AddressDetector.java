package dev.covey.node.preflight;

import dev.covey.model.cluster.nodes.NodeLink;
import dev.covey.model.net.HostLiterals;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.UnknownHostException;
import java.nio.channels.UnsupportedAddressTypeException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Detects the addresses at which other machines reach this one. Sends nothing to them. */
public final class AddressDetector {

    /** Documentation addresses (RFC 5737, RFC 3849), which only a default route leads to. */
    private static final String ANY_IPV4 = "192.0.2.1";

    private static final String ANY_IPV6 = "2001:db8:ffff::1";

    /** The flags of an address that is temporary, a duplicate or deprecated (linux/if_addr.h). */
    private static final int UNSTABLE = 0x01 | 0x08 | 0x20;

    private AddressDetector() {}

    /**
     * Returns link0 as this machine has it: the address of the IPv4 default route, else of the IPv6 default route, else
     * of the first active interface. Empty if there is only loopback.
     */
    public static Optional<NodeLink> link() {
        List<String> stable = stableIpv6(readIpv6Table());
        Optional<NetworkInterface> routed = sourceFor(ANY_IPV6).flatMap(AddressDetector::owner);
        Optional<String> ipv6 = routed.flatMap(card -> ipv6Of(card, stable));
        Optional<InetAddress> ipv4 = sourceFor(ANY_IPV4)
                .filter(AddressDetector::isUsable)
                .or(() -> ipv6.isPresent() ? Optional.empty() : firstIpv4());
        if (ipv4.isEmpty()) {
            return ipv6.or(() -> interfaces()
                            .flatMap(card -> ipv6Of(card, stable).stream())
                            .findFirst())
                    .map(address -> new NodeLink(0, address, 0));
        }
        Optional<String> second = ipv6.or(() -> owner(ipv4.get()).flatMap(card -> ipv6Of(card, stable)));
        return Optional.of(new NodeLink(0, HostLiterals.text(ipv4.get()), 0, Optional.empty(), second));
    }

    /** The kernel chooses the source address when a datagram socket is connected. */
    private static Optional<InetAddress> sourceFor(String destination) {
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.connect(new InetSocketAddress(destination, 9));
            return Optional.of(socket.getLocalAddress()).filter(own -> !own.isAnyLocalAddress());
        } catch (IOException | UncheckedIOException | UnsupportedAddressTypeException e) {
            return Optional.empty();
        }
    }

    private static Optional<InetAddress> firstIpv4() {
        return interfaces()
                .flatMap(NetworkInterface::inetAddresses)
                .filter(address -> address instanceof Inet4Address && isUsable(address))
                .findFirst();
    }

    /** Prefers a global address to a unique local one. */
    private static Optional<String> ipv6Of(NetworkInterface card, List<String> stable) {
        return card.inetAddresses()
                .filter(AddressDetector::isUsable)
                .map(HostLiterals::text)
                .filter(stable::contains)
                .min(Comparator.comparing(HostLiterals::isPrivate).thenComparingInt(stable::indexOf));
    }

    private static List<String> readIpv6Table() {
        try {
            return Files.readAllLines(Path.of("/proc/net/if_inet6"));
        } catch (IOException e) {
            return List.of();
        }
    }

    /** Returns the addresses in {@code /proc/net/if_inet6} that are meant to stay. */
    static List<String> stableIpv6(List<String> table) {
        return table.stream()
                .map(line -> line.strip().split(" +", -1))
                .filter(fields -> (Integer.parseInt(fields[4], 16) & UNSTABLE) == 0)
                .map(fields -> fields[0].replaceAll("(.{4})(?!$)", "$1:"))
                .map(address -> HostLiterals.text(InetAddress.ofLiteral(address)))
                .toList();
    }

    private static Stream<NetworkInterface> interfaces() {
        try {
            return NetworkInterface.networkInterfaces()
                    .filter(AddressDetector::isUp)
                    .sorted(Comparator.comparingInt(NetworkInterface::getIndex));
        } catch (IOException e) {
            return Stream.empty();
        }
    }

    private static Optional<NetworkInterface> owner(InetAddress address) {
        try {
            return Optional.ofNullable(NetworkInterface.getByInetAddress(address));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private static boolean isUp(NetworkInterface card) {
        try {
            return card.isUp();
        } catch (IOException e) {
            return false;
        }
    }

    /** 192.0.0.0/24 is what 464XLAT gives a machine that has only IPv6 (RFC 7335). */
    private static boolean isUsable(InetAddress address) {
        return !address.isLoopbackAddress()
                && !address.isLinkLocalAddress()
                && !address.getHostAddress().startsWith("192.0.0.");
    }

    /** Returns whether a host is an address of this machine, or a name that resolves to one. */
    public static boolean isOwn(String host) {
        return resolve(host).stream().anyMatch(AddressDetector::isOwn);
    }

    private static boolean isOwn(InetAddress address) {
        return address.isLoopbackAddress() || owner(address).isPresent();
    }

    /**
     * Returns whether NAT may translate a host to an address of this machine: that address is private, and the host
     * resolves, in the same family, to none that this machine has.
     */
    public static boolean mayTranslate(String host, String own) {
        if (!HostLiterals.isPrivate(own)) {
            return false;
        }
        List<InetAddress> all = resolve(host);
        return all.stream().noneMatch(AddressDetector::isOwn)
                && all.stream()
                        .filter(address -> isUsable(address) && !address.isAnyLocalAddress())
                        .anyMatch(address -> (address instanceof Inet4Address) != HostLiterals.isIpv6(own));
    }

    private static List<InetAddress> resolve(String host) {
        try {
            return List.of(InetAddress.getAllByName(host));
        } catch (UnknownHostException e) {
            return List.of();
        }
    }

    /** True if listening on this address means listening on all. */
    public static boolean isWildcard(String address) {
        return HostLiterals.parse(address)
                .filter(InetAddress::isAnyLocalAddress)
                .isPresent();
    }

    /** Returns true if listening on one IP address rules out the other; host names always pass. */
    public static boolean excludes(String listen, String dialled) {
        return HostLiterals.parse(listen).isPresent()
                && HostLiterals.parse(dialled).isPresent()
                && !isWildcard(listen)
                && !HostLiterals.same(listen, dialled);
    }
}
