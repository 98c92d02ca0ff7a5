package dev.covey.model;

import dev.covey.model.ElasticSpec.ListenerSpec;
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

    /** Returns the ports that a cluster with this listener shares. */
    public static SharedPorts of(ListenerSpec listener, boolean hasDomains) {
        boolean tls = hasDomains && listener.tlsPort() == TLS;
        boolean onHttpPort = listener.port().orElse(0) == HTTP;
        return new SharedPorts(onHttpPort ? listener.protocol() == ListenerSpec.Protocol.HTTP : tls, tls);
    }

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

    /**
     * Returns the claims of a site or a cluster that wants such load balancers. It needs the ports on some worker, and
     * on those where its load balancers are or will be: all sites stay together.
     */
    Stream<Claim> wantedClaims(Claim.Owner owner, List<Integer> exclusive, ResourceLookup others) {
        Stream<String> workers = others.list(Type.LOAD_BALANCER).stream()
                .map(Resource::spec)
                .filter(balancer -> balancer.cluster().equals(owner.key().id()) || (any() && balancer.sharesPorts()))
                .map(LoadBalancerSpec::node);
        return Stream.concat(workers, Stream.of("")).distinct().flatMap(node -> claims(owner, node, exclusive));
    }

    /** Returns the remaining ports of a listener, which nobody else can use. */
    public List<Integer> exclusive(ListenerSpec listener, boolean hasDomains) {
        return Stream.of(listener.port().orElseThrow(), listener.tlsPort())
                .limit(hasDomains ? 2 : 1)
                .filter(port -> !numbers().contains(port))
                .toList();
    }
}
