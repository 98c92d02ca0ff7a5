package dev.covey.master.platform.server;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.net.spi.InetAddressResolver;
import java.net.spi.InetAddressResolverProvider;
import java.util.stream.Stream;

/**
 * Turns off reverse DNS lookups in the whole process. Libraries ask for the names of their peers, which blocks a
 * platform thread for seconds if the peer's name server wants that. The Java runtime finds this class as a service.
 */
public final class NamelessPeers extends InetAddressResolverProvider {

    /** For the Java runtime. */
    public NamelessPeers() {}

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
            return builtin.lookupByName(host, policy);
        }

        @Override
        public String lookupByAddress(byte[] address) throws UnknownHostException {
            throw new UnknownHostException("addresses are not looked up");
        }
    }
}
