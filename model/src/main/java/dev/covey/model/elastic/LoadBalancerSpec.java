package dev.covey.model.elastic;

import dev.covey.model.Copyable;
import dev.covey.model.FieldChecks;
import dev.covey.model.Resource;
import dev.covey.model.ResourceLookup;
import dev.covey.model.ResourceSpec;
import dev.covey.model.Setting;
import dev.covey.model.SinceLevel;
import dev.covey.model.claims.Claim;
import dev.covey.model.claims.Claimant;
import dev.covey.model.claims.SharedPorts;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.net.HostPort;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A load balancer on one worker. It forwards connections to the instances of an elastic cluster, or to a single
 * instance that has a domain.
 *
 * @param cluster id of the cluster or the single instance
 * @param node id of the worker
 * @param listener the settings of its listener
 * @param members ordered by instance
 * @param domains that it serves, ordered by id
 * @param account digest of the key of the cluster's account at ACME services, for which it answers challenges (RFC
 *     8555, 8.3); empty for none
 * @param site how it uses the shared ports 80 and 443
 * @param drain empty while it is in service
 * @param predecessor IP address of a draining worker that finishes its connections to the floating address; empty for
 *     none
 * @param holdsRequests whether requests wait while its only member is down
 * @param earlierChecks the checks of the members that do not have the listener's
 * @param direct the member on its worker that gets clients without it; see {@link ElasticSpec#servesDirectly}
 */
@Copyable
public record LoadBalancerSpec(
        String cluster,
        String node,
        ElasticSpec.ListenerSpec listener,
        List<Member> members,
        List<ServedDomain> domains,
        String account,
        Site site,
        Optional<BalancerDrain> drain,
        String predecessor,
        @Setting(byDefault = "false") boolean holdsRequests,
        @Setting(byDefault = "[]") List<EarlierCheck> earlierChecks,
        @SinceLevel(3) Optional<DirectMember> direct)
        implements ResourceSpec, Claimant, LoadBalancerSpecBuilder.With {

    /**
     * A backend of the load balancer.
     *
     * @param instance id of the instance
     * @param at its worker's address and the published port
     * @param leaving whether it is draining and gets no new connections
     */
    public record Member(String instance, HostPort at, boolean leaving) {
        public Member {
            FieldChecks.id("instance", instance);
        }
    }

    /**
     * A healthy member.
     *
     * @param instance its id
     * @param generation of the specification with which it was found healthy
     */
    public record DirectMember(String instance, long generation) {}

    /**
     * The health check that the members of an earlier version keep.
     *
     * @param instances their ids, in order
     */
    public record EarlierCheck(HealthCheck check, List<String> instances) {
        public EarlierCheck {
            instances = List.copyOf(instances);
        }
    }

    /**
     * A domain that the load balancer serves.
     *
     * @param domain id of the domain
     * @param generation the domain's generation, which changes with its certificate
     */
    public record ServedDomain(String domain, long generation) {}

    /**
     * A load balancer's part in the ports that all sites of its worker share.
     *
     * @param fallback whether it gets the plain requests that match no domain
     * @param behindInbound whether a VPN inbound holds port 443 and forwards visitors to the sites
     * @param aliases its names in Covey's own DNS zones
     */
    public record Site(SharedPorts ports, boolean fallback, boolean behindInbound, List<String> aliases) {

        /** For a load balancer that has only ports of its own. */
        public static final Site NONE = new Site(SharedPorts.NONE, false, false, List.of());

        public Site {
            aliases = List.copyOf(aliases);
        }

        /** Returns this site without the requests that it gets apart from its domains. */
        public Site withDomainsOnly() {
            return new Site(ports, false, behindInbound, List.of());
        }
    }

    public LoadBalancerSpec {
        FieldChecks.id("cluster", cluster);
        FieldChecks.id("node", node);
        members = List.copyOf(members);
        domains = List.copyOf(domains);
        earlierChecks = List.copyOf(earlierChecks);
    }

    /** One that is in service and shares no port. */
    public LoadBalancerSpec(
            String cluster,
            String node,
            ElasticSpec.ListenerSpec spec,
            List<Member> members,
            List<ServedDomain> domains,
            String account) {
        this(
                cluster,
                node,
                spec,
                members,
                domains,
                account,
                Site.NONE,
                Optional.empty(),
                "",
                false,
                List.of(),
                Optional.empty());
    }

    /** Whether it shares a port with other sites. */
    public boolean sharesPorts() {
        return site.ports().any();
    }

    /** Whether it is in this phase of a drain. */
    public boolean isIn(BalancerDrain.Phase phase) {
        return drain.filter(current -> current.phase() == phase).isPresent();
    }

    /** Returns the ports that it listens on. */
    public List<Integer> ports() {
        return Stream.concat(exclusivePorts().stream(), site.ports().numbers().stream())
                .toList();
    }

    /** Returns the ports that it listens on and does not share. */
    public List<Integer> exclusivePorts() {
        return listener.exclusivePorts(site.ports(), !domains.isEmpty());
    }

    @Override
    public Stream<Claim> claims(Resource<?, ?> self, ResourceLookup others) {
        return claims(others);
    }

    /** Returns the claims on its ports, which its cluster or instance owns. */
    public Stream<Claim> claims(ResourceLookup others) {

        return others
                .get(CoreKinds.CLUSTER, cluster)
                .map(Claim.Owner::of)
                .or(() -> others.get(GuestKinds.INSTANCE, cluster)
                        .map(instance -> Claim.Owner.of(instance).part("the site of")))
                .stream()
                .flatMap(owner -> site.ports().claims(owner, node, exclusivePorts()));
    }

    /**
     * Returns the claims of a site or a cluster that wants such load balancers. It needs the ports on some worker, and
     * on those where its load balancers are or will be: all sites stay together.
     */
    static Stream<Claim> wantedClaims(
            SharedPorts shared, Claim.Owner owner, List<Integer> exclusive, ResourceLookup others) {
        Stream<String> workers = others.list(ElasticKinds.LOAD_BALANCER).stream()
                .map(Resource::spec)
                .filter(balancer ->
                        balancer.cluster().equals(owner.key().id()) || (shared.any() && balancer.sharesPorts()))
                .map(LoadBalancerSpec::node);
        return Stream.concat(workers, Stream.of("")).distinct().flatMap(node -> shared.claims(owner, node, exclusive));
    }
}
