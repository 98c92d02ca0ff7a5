package dev.covey.agent.platform.host;

import dev.covey.model.net.CidrBlock;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * The IPv4 networks that this machine has without Covey's private networks.
 *
 * @param subnets those of its interfaces, each with the interface's address
 * @param routes the destinations of its main routing table, apart from the default route
 * @param servers its gateways and name servers
 */
public record HostNetworks(List<CidrBlock> subnets, List<CidrBlock> routes, List<CidrBlock> servers) {

    /** The second file has the real servers where the first names systemd's local stub. */
    private static final List<String> RESOLVER_FILES = List.of("/etc/resolv.conf", "/run/systemd/resolve/resolv.conf");

    private static final Pattern NAME_SERVER = Pattern.compile("(?m)^nameserver\\s+([0-9.]+)\\s*$");

    /** Interface, destination, gateway and mask, in hexadecimal and in the machine's byte order; see proc_net(5). */
    private static final Pattern ROUTE =
            Pattern.compile("(?m)^(\\S+)\\t(\\p{XDigit}{8})\\t(\\p{XDigit}{8})(?:\\t\\S+){4}\\t(\\p{XDigit}{8})");

    private static final int MAX_TABLE_BYTES = 1 << 20;

    /** Returns the text of the routing table, which changes whenever a subnet or a route does. */
    public static String routingTable() {
        return KernelFiles.read(Path.of("/proc/net/route"), MAX_TABLE_BYTES);
    }

    /** Reads the machine, leaving out the interfaces whose names match. */
    public static HostNetworks read(Predicate<String> ignored) {
        Set<CidrBlock> routes = new LinkedHashSet<>();
        Set<CidrBlock> servers = new LinkedHashSet<>();
        for (MatchResult route : ROUTE.matcher(routingTable()).results().toList()) {
            if (!ignored.test(route.group(1))) {
                routes.add(block(route.group(2), Integer.bitCount(Integer.parseUnsignedInt(route.group(4), 16))));
                servers.add(block(route.group(3), Integer.SIZE));
            }
        }
        RESOLVER_FILES.stream()
                .flatMap(file ->
                        NAME_SERVER.matcher(KernelFiles.read(Path.of(file))).results())
                .flatMap(server -> CidrBlock.tryParse(server.group(1)).stream())
                .forEach(servers::add);
        routes.removeIf(route -> route.bits() == 0);
        servers.removeIf(server ->
                server.address().isAnyLocalAddress() || server.address().isLoopbackAddress());
        return new HostNetworks(subnets(ignored), List.copyOf(routes), List.copyOf(servers));
    }

    private static CidrBlock block(String hex, int bits) {
        byte[] bytes = ByteBuffer.allocate(Integer.BYTES)
                .order(ByteOrder.nativeOrder())
                .putInt(Integer.parseUnsignedInt(hex, 16))
                .array();
        try {
            return new CidrBlock(InetAddress.getByAddress(bytes), bits);
        } catch (UnknownHostException e) {
            throw new IllegalStateException("four bytes are an address", e);
        }
    }

    private static List<CidrBlock> subnets(Predicate<String> ignored) {
        try {
            return NetworkInterface.networkInterfaces()
                    .filter(device -> !ignored.test(device.getName()))
                    .flatMap(device -> device.getInterfaceAddresses().stream())
                    .filter(own -> own.getAddress() instanceof Inet4Address
                            && !own.getAddress().isLoopbackAddress())
                    .map(own -> new CidrBlock(own.getAddress(), own.getNetworkPrefixLength()))
                    .toList();
        } catch (SocketException e) {
            return List.of();
        }
    }
}
