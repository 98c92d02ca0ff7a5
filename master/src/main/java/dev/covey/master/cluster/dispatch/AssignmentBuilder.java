package dev.covey.master.cluster.dispatch;

import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.master.platform.command.SecretUnsealer;
import dev.covey.model.BalancerDrain.Phase;
import dev.covey.model.ClientPolicy;
import dev.covey.model.DomainSpec;
import dev.covey.model.ElasticSpec.ListenerSpec.Protocol;
import dev.covey.model.InboundSpec;
import dev.covey.model.InboundStatus;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.LoadBalancerSpec;
import dev.covey.model.NoStatus;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.SegmentSpec;
import dev.covey.model.Type;
import dev.covey.model.json.EnumNames;
import dev.covey.runtime.resource.Resources;
import dev.covey.wire.v1.BalancerItem;
import dev.covey.wire.v1.CertificateItem;
import dev.covey.wire.v1.EgressItem;
import dev.covey.wire.v1.InboundItem;
import dev.covey.wire.v1.Item;
import dev.covey.wire.v1.MemberItem;
import dev.covey.wire.v1.NeighbourItem;
import dev.covey.wire.v1.NodeAddress;
import dev.covey.wire.v1.PeerItem;
import dev.covey.wire.v1.SegmentItem;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Builds the assignment that a node receives for a resource. */
record AssignmentBuilder(SecretUnsealer unsealer, List<NodeAddress> nodeAddresses) {

    private static final Logger LOG = LoggerFactory.getLogger(AssignmentBuilder.class);

    /** The resource kinds that are assigned to nodes. */
    static final List<Kind> KINDS = List.of(Kind.INBOUND, Kind.INSTANCE, Kind.LOAD_BALANCER, Kind.SEGMENT, Kind.VOLUME);

    /** An assignment and its node. */
    record Placed(String node, Item item) {}

    /** Returns the keys of all assignments that a resource can have. */
    static List<String> itemKeys(Key key) {
        return switch (key.kind()) {
            case INSTANCE -> List.of(key.toString(), GuestItemBuilder.MIGRATION + key.id());
            case VOLUME -> List.of(key.toString(), GuestItemBuilder.REPLICA + key.id());
            default -> List.of(key.toString());
        };
    }

    /** Returns a resource's assignments; none if it is missing, unplaced or cannot be unsealed. */
    List<Placed> of(Resources resources, Key key) {
        GuestItemBuilder guests = new GuestItemBuilder(resources, unsealer);
        try {
            return switch (key.kind()) {
                case INBOUND ->
                    resources.get(Type.INBOUND, key.id()).map(this::inbound).stream()
                            .toList();
                case LOAD_BALANCER ->
                    resources
                            .get(Type.LOAD_BALANCER, key.id())
                            .filter(balancer -> !balancer.spec().isIn(Phase.STOPPED))
                            .map(balancer -> balancer(balancer, resources))
                            .stream()
                            .toList();
                case SEGMENT ->
                    resources.get(Type.SEGMENT, key.id()).map(AssignmentBuilder::segment).stream()
                            .toList();
                case VOLUME ->
                    resources
                            .get(Type.VOLUME, key.id())
                            .map(volume -> guests.volume(PlacedVolume.of(resources, volume)))
                            .orElse(List.of());
                default ->
                    resources
                            .get(Type.WORKER_INSTANCE, key.id())
                            .map(guests::instance)
                            .orElse(List.of());
            };
        } catch (ProblemException e) {
            LOG.error("{} is left out: {}", key, e.problem().message());
            return List.of();
        }
    }

    private Placed inbound(Resource<InboundSpec, InboundStatus> inbound) {
        InboundSpec spec = inbound.spec();
        String privateKey = unsealer.open(inbound.key().specRow(), spec.privateKey());
        InboundItem.Builder item = InboundItem.newBuilder()
                .setId(inbound.id())
                .setGeneration(inbound.meta().generation())
                .setProtocol(EnumNames.of(spec.protocol()))
                .setPort(spec.port())
                .setMasqueradeHost(spec.site().host())
                .setMasqueradePort(spec.site().port())
                .setBlockTorrents(spec.blockTorrents())
                .setEgress(EgressItem.newBuilder()
                        .addAllAllowedNetworks(spec.allowedNetworks())
                        .addAllNodes(nodeAddresses))
                .setPrivateKey(privateKey)
                .setProbeCredential(ProbeCoordinator.credential(privateKey))
                .addAllShortIds(spec.shortIds())
                .setRoute(spec.route());
        return new Placed(
                spec.node(),
                Item.newBuilder()
                        .setKey(inbound.key().toString())
                        .setInbound(item)
                        .build());
    }

    private Placed balancer(Resource<LoadBalancerSpec, NoStatus> balancer, Resources resources) {
        LoadBalancerSpec spec = balancer.spec();
        ClientPolicy clients = spec.listener().clients();
        BalancerItem.Builder item = BalancerItem.newBuilder()
                .setId(balancer.id())
                .setGeneration(balancer.meta().generation())
                .setPort(spec.listener().port().orElseThrow())
                .setHttp(spec.listener().protocol() == Protocol.HTTP)
                .setHealthPath(spec.listener().healthPath())
                .setRequestTimeoutSeconds(clients.requestTimeoutSeconds())
                .setMaxConnectionsPerClient(clients.maxConnectionsPerClient())
                .addAllTrustedProxies(clients.trustedProxies())
                .setClosing(spec.isIn(Phase.CLOSING))
                .setAccount(spec.account());
        if (!spec.domains().isEmpty()) {
            item.setTlsPort(spec.listener().tlsPort())
                    .setOnlyTls(spec.listener().onlyTls());
            spec.domains().forEach(servedDomain -> certificate(item, servedDomain.domain(), resources));
        }
        spec.members()
                .forEach(member -> item.addMembers(MemberItem.newBuilder()
                        .setInstance(member.instance())
                        .setHost(member.at().host())
                        .setPort(member.at().port())
                        .setLeaving(member.leaving())));
        return new Placed(
                spec.node(),
                Item.newBuilder()
                        .setKey(balancer.key().toString())
                        .setBalancer(item)
                        .build());
    }

    private void certificate(BalancerItem.Builder item, String domain, Resources resources) {
        Optional<Resource<DomainSpec, NoStatus>> of = resources.get(Type.DOMAIN, domain);
        of.flatMap(found -> found.spec().certificate()).ifPresent(held -> {
            String row = new Key(Kind.DOMAIN, domain).specRow();
            item.addCertificates(CertificateItem.newBuilder()
                    .setId(domain)
                    .setChain(held.chain())
                    .setKey(unsealer.open(row, held.key())));
        });
    }

    private static Placed segment(Resource<SegmentSpec, NoStatus> segment) {
        SegmentSpec spec = segment.spec();
        SegmentItem.Builder item =
                SegmentItem.newBuilder().setNetwork(spec.network()).setRange(spec.range());
        for (SegmentSpec.Peer peer : spec.peers()) {
            item.addPeers(PeerItem.newBuilder()
                    .setKey(peer.key())
                    .setHost(peer.at().host())
                    .setPort(peer.at().port())
                    .addAllAddresses(peer.addresses()));
        }
        for (SegmentSpec.Neighbour each : spec.neighbours()) {
            item.addNeighbours(NeighbourItem.newBuilder().setName(each.name()).setAddress(each.address()));
        }
        return new Placed(
                spec.node(),
                Item.newBuilder()
                        .setKey(segment.key().toString())
                        .setSegment(item)
                        .build());
    }
}
