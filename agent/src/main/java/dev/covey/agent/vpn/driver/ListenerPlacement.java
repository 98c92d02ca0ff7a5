package dev.covey.agent.vpn.driver;

import java.util.Map;

/**
 * The place of a listener among those that share a port.
 *
 * @param address the loopback address at which it gets connections with a PROXY header; empty if it has the public port
 * @param handshakes false if a listener in front of it has terminated TLS or Reality
 * @param fallbacks the addresses to which it forwards connections of other protocols and transports, by HTTP path; the
 *     empty path is for all remaining connections
 */
public record ListenerPlacement(String address, boolean handshakes, Map<String, String> fallbacks) {

    /** The only listener on its port. */
    public static final ListenerPlacement ALONE = new ListenerPlacement("", true, Map.of());

    public ListenerPlacement {
        fallbacks = Map.copyOf(fallbacks);
    }
}
