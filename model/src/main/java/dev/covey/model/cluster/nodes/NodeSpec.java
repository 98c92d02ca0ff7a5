package dev.covey.model.cluster.nodes;

import dev.covey.model.Copyable;
import dev.covey.model.DisplayNames;
import dev.covey.model.FieldChecks;
import dev.covey.model.Resource;
import dev.covey.model.ResourceLookup;
import dev.covey.model.ResourceSpec;
import dev.covey.model.Setting;
import dev.covey.model.SinceLevel;
import dev.covey.model.claims.Claim;
import dev.covey.model.claims.ClaimUse;
import dev.covey.model.claims.Claimant;
import dev.covey.model.claims.SharedPorts;
import dev.covey.model.net.CidrBlock;
import dev.covey.model.net.HostPort;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The configuration of one machine in the cluster. Its id and key identify it; everything else may change.
 *
 * @param zone failure domain; empty if unset
 * @param links addresses for other nodes, link0 first; at least one
 * @param publicAddress the address that VPN users connect to
 * @param keyPin SHA-256 of the node's public key (SubjectPublicKeyInfo), hex; pinned at join
 * @param coefficientMilli load coefficient in thousandths: 2000 counts traffic twice
 * @param standInSeconds how long a master must be lost before this worker replaces it; absent for never
 * @param purposes what it may be given while it is a worker; at least one
 * @param trafficQuota absent while all its settings have their defaults
 * @param hostFolders the folders of its machine that services may mount
 */
@Copyable
public record NodeSpec(
        Set<NodeRole> roles,
        String zone,
        List<NodeLink> links,
        String publicAddress,
        NodePorts ports,
        String keyPin,
        Availability availability,
        int coefficientMilli,
        Optional<Integer> standInSeconds,
        Set<NodePurpose> purposes,
        Optional<TrafficQuota> trafficQuota,
        @SinceLevel(3) @Setting(byDefault = "[]") List<String> hostFolders)
        implements ResourceSpec, Claimant, NodeSpecBuilder.With {
    /** The label of a node that an elastic cluster has created. Its value is the id of the instance. */
    public static final String INSTANCE_LABEL = "instance";

    /** Minimum value of {@code standInSeconds}. */
    public static final int MIN_STAND_IN = 10;

    /** Maximum value of {@code standInSeconds}: one week. */
    public static final int MAX_STAND_IN = 7 * 24 * 3600;

    /** Whether a node may be assigned work. */
    public enum Availability {
        ACTIVE,
        DRAINED,
        MAINTENANCE
    }

    public NodeSpec {
        FieldChecks.require(!roles.isEmpty(), "roles", "must include at least one of master, worker, witness.");
        roles = Set.copyOf(roles);
        FieldChecks.require(
                !roles.contains(NodeRole.OBSERVER) || roles.contains(NodeRole.MASTER),
                "roles",
                "must include master if the node is an observer.");
        FieldChecks.text("zone", zone, 0, DisplayNames.MAX_LENGTH);
        links = List.copyOf(links);
        FieldChecks.require(!links.isEmpty(), "links", "must include at least one address.");
        FieldChecks.maxCount("links", links.size(), 8);
        FieldChecks.require(
                links.stream().map(NodeLink::number).distinct().count() == links.size(),
                "links",
                "cannot use a link number twice.");
        FieldChecks.host("publicAddress", publicAddress);
        FieldChecks.require(keyPin.matches("[0-9a-f]{64}"), "keyPin", "must be 64 hexadecimal digits.");
        FieldChecks.range("coefficientMilli", coefficientMilli, 0, 1_000_000);
        standInSeconds.ifPresent(s -> FieldChecks.range("standInSeconds", s, MIN_STAND_IN, MAX_STAND_IN));
        purposes = NodePurpose.checked(purposes);
        hostFolders = AllowedFolders.checked(hostFolders);
    }

    /** Creates the spec of a node that has all purposes and is not a stand-in. */
    public NodeSpec(
            Set<NodeRole> roles,
            String zone,
            List<NodeLink> links,
            String publicAddress,
            NodePorts ports,
            String keyPin,
            Availability availability,
            int coefficientMilli) {
        this(
                roles,
                zone,
                links,
                publicAddress,
                ports,
                keyPin,
                availability,
                coefficientMilli,
                Optional.empty(),
                NodePurpose.ALL,
                Optional.empty(),
                List.of());
    }

    /** True if the node is a voter or standby of the database and serves the API. */
    public boolean master() {
        return roles.contains(NodeRole.MASTER);
    }

    /** True if the node only votes. */
    public boolean witness() {
        return roles.contains(NodeRole.WITNESS);
    }

    /** True if the node is a master that never gets a vote. */
    public boolean observer() {
        return roles.contains(NodeRole.OBSERVER);
    }

    /** True if the node holds the database: a master or a witness. */
    public boolean mayVote() {
        return roles.stream().anyMatch(NodeRole::mayVote);
    }

    /** True if the node carries traffic. */
    public boolean worker() {
        return roles.contains(NodeRole.WORKER);
    }

    /** True if the node is a worker with this purpose. */
    public boolean serves(NodePurpose purpose) {
        return worker() && purposes.contains(purpose);
    }

    /** The network link with the highest priority; ties go to the lowest number. */
    public NodeLink bestLink() {
        return links.stream().min(NodeLink.BEST_FIRST).orElseThrow();
    }

    /** The advertised address of the best network link. */
    public String address() {
        return bestLink().address();
    }

    /** The public address and all addresses of all network links. */
    public List<String> hosts() {
        return Stream.concat(Stream.of(publicAddress), links.stream().flatMap(link -> link.hosts().stream()))
                .distinct()
                .toList();
    }

    /**
     * Returns the one address that another node should use, for traffic that cannot try several. Nodes in different
     * zones are taken not to share a private network, unless they share a NAT.
     */
    public String addressFrom(NodeSpec other) {
        NodeLink best = bestLink();
        if (best.address().equals(other.address())) {
            return best.interfaceAddress();
        }
        boolean together = zone.equals(other.zone);
        List<String> own = other.links.stream()
                .flatMap(link -> Stream.concat(Stream.of(link.interfaceAddress()), link.ipv6().stream()))
                .toList();
        return best.hostsFrom(own).stream()
                .filter(host -> together || !best.local().equals(Optional.of(host)))
                .findFirst()
                .orElse(best.address());
    }

    /** Returns a copy that stands in for a master lost for this many seconds; 0 means never. */
    public NodeSpec standingIn(int seconds) {
        return withStandInSeconds(Optional.of(seconds).filter(s -> s != 0));
    }

    /** Returns the addresses at which other members of the database connect to this node, best network link first. */
    public List<HostPort> peerAddresses() {
        return links.stream()
                .sorted(NodeLink.BEST_FIRST)
                .map(link -> new HostPort(link.address(), ports.raft()))
                .distinct()
                .toList();
    }

    @Override
    public Stream<Claim> claims(Resource<?, ?> self, ResourceLookup others) {

        String id = self.id();
        Function<String, Claim.Owner> covey = part -> new Claim.Owner(self.key(), "Covey's " + part);
        // A worker may become a master, so it keeps the masters' ports too.
        Stream<Claim> always = Stream.of(
                covey.apply("HTTPS port").port(id, ports.https(), ClaimUse.CONSOLE),
                covey.apply("port for agents").port(id, ports.agents(), ClaimUse.RESERVED),
                covey.apply("port for Raft").port(id, ports.raft(), ClaimUse.RESERVED),
                covey.apply("relay for imported subscription URLs")
                        .port(id, NodePorts.importedUrls(ports), ClaimUse.RESERVED));
        Claim.Owner names = covey.apply("name server for private networks");
        Stream<Claim> forWork = Stream.of(
                        names.port(id, NodePorts.nameServers(ports), ClaimUse.RESERVED),
                        names.udpPort(id, NodePorts.nameServers(ports), ClaimUse.RESERVED),
                        covey.apply("relay for sites").port(id, SharedPorts.RELAY, ClaimUse.RESERVED),
                        covey.apply("port for migrations").port(id, NodePorts.transfers(ports), ClaimUse.RESERVED),
                        covey.apply("tunnel for private networks")
                                .udpPort(id, NodePorts.tunnels(ports), ClaimUse.RESERVED))
                .filter(_ -> worker());
        Stream<Claim> addresses = hosts().stream()
                .flatMap(host -> CidrBlock.tryParse(host).stream())
                .map(address -> Claim.Owner.of(self).addresses(id, address, ClaimUse.RESERVED));
        return Stream.of(always, forWork, addresses).flatMap(claims -> claims);
    }

    /** Returns the words for the purposes that it serves, in a fixed order; none unless it is a worker. */
    public List<String> servedPurposes() {
        return Stream.of(NodePurpose.values())
                .filter(this::serves)
                .map(NodePurpose::word)
                .toList();
    }
}
