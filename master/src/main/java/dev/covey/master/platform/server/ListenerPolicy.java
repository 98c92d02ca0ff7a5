package dev.covey.master.platform.server;

import dev.covey.master.platform.http.RequestPeer;
import dev.covey.model.net.CidrBlock;
import dev.covey.model.net.HostLiterals;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * How a listener treats its clients. The listener calls the functions for each connection and request, on any thread,
 * so neither function may block.
 *
 * @param trustedProxies the networks whose {@code X-Forwarded-For} header counts
 * @param explainsErrorsTo selects the clients that get an explanation, and not only a status code, when the server
 *     itself refuses a request
 * @param servesNodes whether the listener asks clients for a certificate, which few web servers do
 * @param behindRelay whether a connection may start with a PROXY header that names its client; only for TLS on loopback
 */
public record ListenerPolicy(
        Supplier<List<CidrBlock>> trustedProxies,
        Predicate<RequestPeer> explainsErrorsTo,
        boolean servesNodes,
        boolean behindRelay) {

    /** Trusts no proxy and explains errors to everybody. */
    public static final ListenerPolicy DEFAULT = new ListenerPolicy(List::of, _ -> true, true);

    private static final int MAX_HOPS = 8;

    /** Creates a policy that accepts no PROXY header. */
    public ListenerPolicy(
            Supplier<List<CidrBlock>> trustedProxies, Predicate<RequestPeer> explainsErrorsTo, boolean servesNodes) {
        this(trustedProxies, explainsErrorsTo, servesNodes, false);
    }

    /** Returns a copy that does or does not accept PROXY headers. */
    public ListenerPolicy withRelay(boolean relayed) {
        return new ListenerPolicy(trustedProxies, explainsErrorsTo, servesNodes, relayed);
    }

    /** Returns a policy that explains errors to nobody, and asks for no certificate. */
    public static ListenerPolicy terse(Supplier<List<CidrBlock>> trustedProxies) {
        return new ListenerPolicy(trustedProxies, _ -> false, false);
    }

    boolean isProxy(InetAddress address) {
        return trustedProxies.get().stream().anyMatch(network -> network.contains(address));
    }

    /**
     * Returns the client behind a connection. Each proxy appends its own peer, so the header is read from the right:
     * whatever precedes the first untrusted address is that client's own claim.
     */
    InetAddress client(InetAddress source, List<String> forwardedFor) {
        if (forwardedFor.isEmpty() || !isProxy(source)) {
            return source;
        }
        List<String> hops = List.of(String.join(",", forwardedFor).split(",", -1));
        InetAddress client = source;
        for (String hop : hops.reversed().stream().limit(MAX_HOPS).toList()) {
            Optional<InetAddress> address =
                    Optional.of(hop.strip()).filter(HostLiterals::isAddress).flatMap(HostLiterals::parse);
            if (address.isEmpty() || !isProxy(client)) {
                break;
            }
            client = address.get();
        }
        return client;
    }
}
