package dev.covey.master.platform.server;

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
 * Turns off reverse DNS lookups in the whole process. Libraries ask for the names of their peers, and a peer's name
 * server can make such a lookup block a platform thread for seconds. The Java runtime finds this class as a service.
 */
public final class ForwardOnlyResolver extends InetAddressResolverProvider {

    /** For the Java runtime. */
    public ForwardOnlyResolver() {}

    @Override
    public InetAddressResolver get(Configuration configuration) {
        return new ForwardOnly(configuration.builtinResolver());
    }

    @Override
    public String name() {
        return "forward lookups only";
    }

    private record ForwardOnly(InetAddressResolver builtin) implements InetAddressResolver {

        @Override
        public Stream<InetAddress> lookupByName(String host, LookupPolicy policy) throws UnknownHostException {
            return routableFirst(builtin.lookupByName(host, policy));
        }

        @Override
        public String lookupByAddress(byte[] address) throws UnknownHostException {
            throw new UnknownHostException("addresses are not looked up");
        }
    }

    /**
     * Puts addresses without a route last (RFC 6724, rule 1); a JVM has only one resolver, so that is done here too.
     * Java's clients connect only to the first address, and Java puts IPv4 first, so a machine with only IPv6 would
     * reach no dual-stack site, mail server or bucket.
     */
    private static Stream<InetAddress> routableFirst(Stream<InetAddress> addresses) {
        Map<Boolean, List<InetAddress>> routable =
                addresses.collect(Collectors.partitioningBy(ForwardOnlyResolver::hasRoute));
        return Stream.of(true, false).flatMap(key -> routable.getOrDefault(key, List.of()).stream());
    }

    /** Connecting a UDP socket only looks up the route; it sends nothing to any port. */
    private static boolean hasRoute(InetAddress address) {
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.connect(new InetSocketAddress(address, 9));
            return true;
        } catch (IOException | UncheckedIOException e) {
            return false;
        }
    }
}
