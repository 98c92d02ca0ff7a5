package dev.covey.master.dispatch;

import dev.covey.master.platform.command.SecretUnsealer;
import dev.covey.model.BalancerDrain.Phase;
import dev.covey.model.ClientPolicy;
import dev.covey.model.DomainSpec;
import dev.covey.model.ElasticSpec.ListenerSpec.Protocol;
import dev.covey.model.ImageSpec;
import dev.covey.model.InboundSpec;
import dev.covey.model.InboundStatus;
import dev.covey.model.InstanceClass;
import dev.covey.model.InstanceStatus;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.LaunchSettings;
import dev.covey.model.LoadBalancerSpec;
import dev.covey.model.NoStatus;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.SegmentSpec;
import dev.covey.model.Type;
import dev.covey.model.WorkerInstanceSpec;
import dev.covey.model.json.EnumNames;
import dev.covey.runtime.resource.Resources;
import dev.covey.wire.v1.BalancerItem;
import dev.covey.wire.v1.CertificateItem;
import dev.covey.wire.v1.EgressItem;
import dev.covey.wire.v1.InboundItem;
import dev.covey.wire.v1.InstanceItem;
import dev.covey.wire.v1.Item;
import dev.covey.wire.v1.MemberItem;
import dev.covey.wire.v1.NeighbourItem;
import dev.covey.wire.v1.NetworkAttachmentItem;
import dev.covey.wire.v1.NodeAddress;
import dev.covey.wire.v1.PeerItem;
import dev.covey.wire.v1.PortItem;
import dev.covey.wire.v1.SegmentItem;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Builds the assignment that a node receives for a resource. */
record AssignmentBuilder(SecretUnsealer unsealer, List<NodeAddress> nodeAddresses) {

    private static final Logger LOG = LoggerFactory.getLogger(AssignmentBuilder.class);

    /** The resource kinds that are assigned to nodes. */
    static final List<Kind> KINDS =
            List.of(Kind.INBOUND, Kind.INSTANCE, Kind.LOAD_BALANCER, Kind.SEGMENT);

    /** The environment variable with the host of an instance's published ports. */
    private static final String HOST = "COVEY_HOST";

    /** An assignment and its node. */
    record Placed(String node, Item item) {}

    /** Returns a resource's assignment; empty if it is missing, unplaced or cannot be unsealed. */
    Optional<Placed> of(Resources resources, Key key) {
        try {
            return switch (key.kind()) {
                case INBOUND -> resources.get(Type.INBOUND, key.id()).map(this::inbound);
                case LOAD_BALANCER ->
                        resources
                                .get(Type.LOAD_BALANCER, key.id())
                                .filter(balancer -> !balancer.spec().isIn(Phase.STOPPED))
                                .map(balancer -> balancer(balancer, resources));
                case SEGMENT ->
                        resources.get(Type.SEGMENT, key.id()).map(AssignmentBuilder::segment);
                default ->
                        resources
                                .get(Type.WORKER_INSTANCE, key.id())
                                .flatMap(i -> instance(i, resources));
            };
        } catch (ProblemException e) {
            LOG.error("{} is left out: {}", key, e.problem().message());
            return Optional.empty();
        }
    }

    private Placed inbound(Resource<InboundSpec, InboundStatus> inbound) {
        InboundSpec spec = inbound.spec();
        String privateKey = unsealer.open(inbound.key().specRow(), spec.privateKey());
        InboundItem.Builder item =
                InboundItem.newBuilder()
                        .setId(inbound.id())
                        .setGeneration(inbound.meta().generation())
                        .setProtocol(EnumNames.of(spec.protocol()))
                        .setPort(spec.port())
                        .setMasqueradeHost(spec.site().host())
                        .setMasqueradePort(spec.site().port())
                        .setBlockTorrents(spec.blockTorrents())
                        .setEgress(
                                EgressItem.newBuilder()
                                        .addAllAllowedNetworks(spec.allowedNetworks())
                                        .addAllNodes(nodeAddresses))
                        .setPrivateKey(privateKey)
                        .setProbeCredential(ProbeCoordinator.credential(privateKey))
                        .addAllShortIds(spec.shortIds())
                        .setRoute(spec.route());
        return new Placed(
                spec.node(),
                Item.newBuilder().setKey(inbound.key().toString()).setInbound(item).build());
    }

    private Placed balancer(Resource<LoadBalancerSpec, NoStatus> balancer, Resources resources) {
        LoadBalancerSpec spec = balancer.spec();
        ClientPolicy clients = spec.entrance().clients();
        BalancerItem.Builder item =
                BalancerItem.newBuilder()
                        .setId(balancer.id())
                        .setGeneration(balancer.meta().generation())
                        .setPort(spec.entrance().port().orElseThrow())
                        .setHttp(spec.entrance().protocol() == Protocol.HTTP)
                        .setHealthPath(spec.entrance().healthPath())
                        .setRequestTimeoutSeconds(clients.requestTimeoutSeconds())
                        .setMaxConnectionsPerClient(clients.maxConnectionsPerClient())
                        .addAllTrustedProxies(clients.trustedProxies())
                        .setClosing(spec.isIn(Phase.CLOSING))
                        .setAccount(spec.account());
        if (!spec.domains().isEmpty()) {
            item.setTlsPort(spec.entrance().tlsPort()).setOnlyTls(spec.entrance().onlyTls());
            spec.domains()
                    .forEach(servedDomain -> certificate(item, servedDomain.domain(), resources));
        }
        spec.members()
                .forEach(
                        member ->
                                item.addMembers(
                                        MemberItem.newBuilder()
                                                .setInstance(member.instance())
                                                .setHost(member.at().host())
                                                .setPort(member.at().port())
                                                .setLeaving(member.leaving())));
        return new Placed(
                spec.node(),
                Item.newBuilder().setKey(balancer.key().toString()).setBalancer(item).build());
    }

    private void certificate(BalancerItem.Builder item, String domain, Resources resources) {
        Optional<Resource<DomainSpec, NoStatus>> of = resources.get(Type.DOMAIN, domain);
        of.flatMap(found -> found.spec().certificate())
                .ifPresent(
                        held -> {
                            String row = new Key(Kind.DOMAIN, domain).specRow();
                            item.addCertificates(
                                    CertificateItem.newBuilder()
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
            item.addPeers(
                    PeerItem.newBuilder()
                            .setKey(peer.key())
                            .setHost(peer.at().host())
                            .setPort(peer.at().port())
                            .addAllAddresses(peer.addresses()));
        }
        for (SegmentSpec.Neighbour each : spec.neighbours()) {
            item.addNeighbours(
                    NeighbourItem.newBuilder().setName(each.name()).setAddress(each.address()));
        }
        return new Placed(
                spec.node(),
                Item.newBuilder().setKey(segment.key().toString()).setSegment(item).build());
    }

    private Optional<Placed> instance(
            Resource<WorkerInstanceSpec, InstanceStatus> instance, Resources resources) {
        return instance.status()
                .map(InstanceStatus::node)
                .filter(node -> !node.isEmpty())
                .map(node -> new Placed(node, known(instance, resources)));
    }

    /** Always returns an item: a worker would delete an omitted instance, including its disk. */
    private Item known(Resource<WorkerInstanceSpec, InstanceStatus> instance, Resources resources) {
        try {
            return item(instance, resources);
        } catch (ProblemException e) {
            LOG.error(
                    "cannot build the full assignment for {}: {}",
                    instance.key(),
                    e.problem().message());
            InstanceItem.Builder item =
                    InstanceItem.newBuilder()
                            .setId(instance.id())
                            .setGeneration(instance.meta().generation())
                            .setName(instance.name())
                            .setSingleton(instance.spec().kind() == InstanceClass.SINGLETON)
                            .setTrouble(e.problem().message());
            return Item.newBuilder().setKey(instance.key().toString()).setInstance(item).build();
        }
    }

    /** Neither the image nor the flavor is changed or deleted while there are instances of it. */
    private Item item(Resource<WorkerInstanceSpec, InstanceStatus> instance, Resources resources) {
        WorkerInstanceSpec spec = instance.spec();
        ImageSpec image = resources.require(Type.IMAGE, spec.image()).spec();
        var flavor = resources.require(Type.FLAVOR, spec.flavor()).spec();
        InstanceItem.Builder item =
                InstanceItem.newBuilder()
                        .setId(instance.id())
                        .setGeneration(instance.meta().generation())
                        .setName(instance.name())
                        .setRunning(spec.running() && !isMoving(instance))
                        .setImage(image.digest())
                        .setImageLength(image.bytes())
                        .setLayout(EnumNames.of(image.layout()))
                        .setCpuMillis(flavor.cpuMillis())
                        .setMemoryBytes(flavor.memoryBytes())
                        .setDiskBytes(flavor.diskBytes())
                        .addAllCapabilities(spec.setting().privileges().capabilities())
                        .setMaxProcesses(spec.setting().privileges().maxProcesses())
                        .setSingleton(spec.kind() == InstanceClass.SINGLETON)
                        .addAllCommand(spec.command());
        String sealedFor =
                spec.owner()
                        .map(owner -> new Key(Kind.CLUSTER, owner.cluster()))
                        .orElse(instance.key())
                        .specRow();
        Map<String, String> variables = new TreeMap<>();
        instance.status()
                .flatMap(status -> resources.get(Type.NODE, status.node()))
                .ifPresent(node -> variables.put(HOST, node.spec().publicAddress()));
        spec.environment()
                .forEach((name, value) -> variables.put(name, unsealer.open(sealedFor, value)));
        variables.forEach((name, value) -> item.addEnvironment(name + "=" + value));
        spec.ports()
                .forEach(
                        port ->
                                item.addPorts(
                                        PortItem.newBuilder()
                                                .setOutside(port.outside())
                                                .setInside(port.inside())));
        give(item, spec.setting(), sealedFor, resources);
        return Item.newBuilder().setKey(instance.key().toString()).setInstance(item).build();
    }

    private static boolean isMoving(Resource<WorkerInstanceSpec, InstanceStatus> instance) {
        return instance.status()
                .filter(status -> status.state() == InstanceStatus.State.MOVING)
                .isPresent();
    }

    private void give(
            InstanceItem.Builder item,
            LaunchSettings setting,
            String sealedFor,
            Resources resources) {
        if (!setting.network().isEmpty()) {
            item.setNetwork(
                    NetworkAttachmentItem.newBuilder()
                            .setNetwork(setting.network())
                            .setRange(
                                    resources
                                            .require(Type.NETWORK, setting.network())
                                            .spec()
                                            .range())
                            .setAddress(setting.address()));
        }
        if (!setting.keypair().isEmpty()) {
            item.setAuthorizedKey(
                    resources.require(Type.KEYPAIR, setting.keypair()).spec().publicKey());
        }
        setting.userData().ifPresent(data -> item.setUserData(unsealer.open(sealedFor, data)));
    }
}
