package dev.covey.dist.node;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.net.spi.InetAddressResolver;
import java.net.spi.InetAddressResolverProvider;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Puts the addresses of a host name that this machine has no route to last (RFC 6724, rule 1). Java's clients dial only
 * the first address, and Java puts IPv4 first, so a machine with only IPv6 would reach no dual-stack site, mail server
 * or bucket. {@code java.net.preferIPv6Addresses} is no remedy: it also turns the loopback address into ::1.
 */
public final class RoutableFirstResolver extends InetAddressResolverProvider {

    private static final int DISCARD_PORT = 9;

    @Override
    public String name() {
        return "routable first";
    }

    @Override
    public InetAddressResolver get(Configuration configuration) {
        InetAddressResolver builtin = configuration.builtinResolver();
        return new InetAddressResolver() {
            @Override
            public Stream<InetAddress> lookupByName(String host, LookupPolicy policy) throws UnknownHostException {
                Map<Boolean, List<InetAddress>> routable = builtin.lookupByName(host, policy)
                        .collect(Collectors.partitioningBy(RoutableFirstResolver::hasRoute));
                return Stream.of(true, false).flatMap(key -> routable.getOrDefault(key, List.of()).stream());
            }

            @Override
            public String lookupByAddress(byte[] address) throws UnknownHostException {
                return builtin.lookupByAddress(address);
            }
        };
    }

    /** Connecting a UDP socket only looks up the route; it sends nothing. */
    private static boolean hasRoute(InetAddress address) {
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.connect(new InetSocketAddress(address, DISCARD_PORT));
            return true;
        } catch (IOException | UncheckedIOException e) {
            return false;
        }
    }
}
