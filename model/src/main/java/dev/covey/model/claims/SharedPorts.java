package dev.covey.model.claims;

import java.util.List;
import java.util.stream.Stream;

/**
 * Which of the ports 80 and 443 an elastic cluster or instance shares with the other sites.
 *
 * @param http whether it shares port 80
 * @param tls whether it shares port 443
 */
public record SharedPorts(boolean http, boolean tls) {

    /** The shared port for plain HTTP. */
    public static final int HTTP = 80;

    /** The shared port for TLS. */
    public static final int TLS = 443;

    /** The loopback port of the sites while a VPN inbound holds port 443. Only privileged programs can take it. */
    public static final int RELAY = 442;

    /** For a cluster that has only ports of its own. */
    public static final SharedPorts NONE = new SharedPorts(false, false);

    /** For an ordinary site. */
    public static final SharedPorts BOTH = new SharedPorts(true, true);

    /** Whether any port is shared. */
    public boolean any() {
        return http || tls;
    }

    /** Returns the shared ports. */
    public List<Integer> numbers() {
        return Stream.of(HTTP, TLS).filter(port -> port == HTTP ? http : tls).toList();
    }

    /** Returns the claims of a load balancer on a node that shares these ports and has others to itself. */
    public Stream<Claim> claims(Claim.Owner owner, String node, List<Integer> exclusive) {
        return Stream.concat(
                numbers().stream().map(port -> owner.port(node, port, ClaimUse.SITES)),
                exclusive.stream().map(port -> owner.port(node, port, ClaimUse.BALANCER)));
    }
}
