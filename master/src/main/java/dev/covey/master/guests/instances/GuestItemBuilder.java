package dev.covey.master.guests.instances;

import dev.covey.master.guests.instances.status.OwnDiskSearch;
import dev.covey.master.guests.placement.InstanceMigration;
import dev.covey.master.guests.placement.LostServers;
import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.master.guests.scheduler.InstanceShape;
import dev.covey.master.platform.command.SecretUnsealer;
import dev.covey.master.platform.dispatch.PlacedItem;
import dev.covey.master.platform.version.FeatureLevel;
import dev.covey.model.Key;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodePorts;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.guests.ContainerProcess;
import dev.covey.model.guests.FlavorSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.HealthCommand;
import dev.covey.model.guests.InstanceClass;
import dev.covey.model.guests.InstanceOptions;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.LaunchSettings;
import dev.covey.model.guests.MachineSettings;
import dev.covey.model.guests.SecretBinding;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.model.guests.storage.DiskBus;
import dev.covey.model.guests.storage.FileMount;
import dev.covey.model.guests.storage.ImageSpec;
import dev.covey.model.guests.storage.VolumeMount;
import dev.covey.model.guests.storage.VolumeSpace;
import dev.covey.model.guests.storage.VolumeSpec;
import dev.covey.model.json.EnumNames;
import dev.covey.model.net.HostLiterals;
import dev.covey.runtime.resource.Resources;
import dev.covey.wire.v1.Content;
import dev.covey.wire.v1.FilesItem;
import dev.covey.wire.v1.HealthItem;
import dev.covey.wire.v1.InstanceItem;
import dev.covey.wire.v1.InterfaceItem;
import dev.covey.wire.v1.Item;
import dev.covey.wire.v1.MachineItem;
import dev.covey.wire.v1.MigrationItem;
import dev.covey.wire.v1.NetworkAttachmentItem;
import dev.covey.wire.v1.PoolItem;
import dev.covey.wire.v1.PortItem;
import dev.covey.wire.v1.ProcessItem;
import dev.covey.wire.v1.ReplicationItem;
import dev.covey.wire.v1.SecretItem;
import dev.covey.wire.v1.TransferEndpoint;
import dev.covey.wire.v1.VolumeItem;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Builds the assignments for instances, their volumes, replicas and migrations. */
public record GuestItemBuilder(Resources resources, SecretUnsealer unsealer) {

    /** The key prefix of the assignment that a migration's other worker holds. */
    static final String MIGRATION = "migration/";

    /** The key prefix of the assignment with which a worker keeps an image ready, as for a container's failover. */
    public static final String STANDBY = "standby/";

    /** The key prefix of the assignment that stops the old copy of an instance which a backup has replaced. */
    static final String SUPERSEDED = "superseded/";

    /** The key prefix of the assignment for a volume's replica. */
    public static final String REPLICA = "replica/";

    private static final Logger LOG = LoggerFactory.getLogger(GuestItemBuilder.class);

    /** The environment variable with the host of an instance's published ports. */
    private static final String HOST = "COVEY_HOST";

    /** Returns the assignments for the instance's worker and for its migration's other worker. */
    List<PlacedItem> instance(Resource<WorkerInstanceSpec, InstanceStatus> instance) {
        String node = instance.status().map(InstanceStatus::node).orElse("");
        if (node.isEmpty()) {
            return List.of();
        }
        Stream<PlacedItem> standby = InstanceMigration.active(resources.view(), instance.id())
                .map(migration -> placed(instance, MIGRATION + instance.id(), migration.standby()))
                .stream();
        PlacedItem own = placed(instance, instance.key().toString(), node);
        return Stream.of(
                        Stream.of(own),
                        standby,
                        standbyImage(instance, own.item().getInstance()).stream(),
                        superseded(instance).stream())
                .flatMap(each -> each)
                .toList();
    }

    /** A worker keeps running what a restored cluster does not assign to it, in case the records are too old. */
    private Optional<PlacedItem> superseded(Resource<WorkerInstanceSpec, InstanceStatus> instance) {
        return instance.status()
                .map(InstanceStatus::before)
                .filter(old -> !old.isEmpty()
                        && LostServers.of(resources.view())
                                .filter(lost -> lost.silent().contains(old))
                                .isPresent())
                .map(old -> new PlacedItem(
                        old,
                        Item.newBuilder()
                                .setKey(SUPERSEDED + instance.id())
                                .setSuperseded(instance.id())
                                .build()));
    }

    /** A failover would otherwise wait for the download and the import. */
    private Optional<PlacedItem> standbyImage(Resource<WorkerInstanceSpec, InstanceStatus> instance, InstanceItem own) {
        if (!own.getSingleton()
                || own.hasMachine()
                || !own.getError().isEmpty()
                || !FeatureLevel.isKnownToReach(resources.view(), 3)) {
            return Optional.empty();
        }
        InstanceItem image = InstanceItem.newBuilder()
                .setImage(own.getImage())
                .setImageLength(own.getImageLength())
                .setLayout(own.getLayout())
                .addAllLayers(own.getLayersList())
                .build();
        return PlacedVolume.attachedTo(resources, instance.spec()).stream()
                .flatMap(volume -> volume.replicaNode().stream())
                .filter(node -> resources.exists(CoreKinds.NODE, node))
                .findFirst()
                .map(node -> new PlacedItem(
                        node,
                        Item.newBuilder()
                                .setKey(STANDBY + instance.id())
                                .setStandbyImage(image)
                                .build()));
    }

    /** Returns the assignments for the volume's worker and for its replica's. */
    public List<PlacedItem> volume(PlacedVolume volume) {
        String node = volume.location().node();
        if (node.isEmpty()) {
            return List.of();
        }
        List<PlacedItem> all = new ArrayList<>();
        VolumeItem.Builder item = item(volume);
        volume.space()
                .flatMap(VolumeSpace::replicaMaxBytes)
                .filter(_ -> item.getGrows())
                .ifPresent(max -> item.setLimit(Math.max(1, max)));
        // A copy that may be outdated must not overwrite the replica.
        volume.replicaNode()
                .filter(replica -> item.getHold().isEmpty() && !mayTakeBack(replica, volume))
                .flatMap(replica -> endpoint(replica, node))
                .ifPresent(target -> {
                    item.setReplication(ReplicationItem.newBuilder()
                            .setTarget(target)
                            .setIntervalSeconds(
                                    volume.spec().replication().orElseThrow().intervalSeconds()));
                    VolumeItem.Builder replica = blank(item(volume), volume.replicaCopy())
                            .clearSnapshots()
                            .addAllSnapshots(replicatedSnapshots(volume))
                            .clearInstance()
                            .setPrimaryNode(node);
                    all.add(new PlacedItem(
                            target.getNode(),
                            Item.newBuilder()
                                    .setKey(REPLICA + volume.id())
                                    .setVolume(replica)
                                    .build()));
                });
        all.add(new PlacedItem(
                node,
                Item.newBuilder()
                        .setKey(volume.resource().key().toString())
                        .setVolume(item)
                        .build()));
        return List.copyOf(all);
    }

    /** A worker of release 0.2.0 could leave an incomplete snapshot beside a replica. */
    private List<String> replicatedSnapshots(PlacedVolume volume) {
        return volume.liveSnapshots().stream()
                .filter(_ -> FeatureLevel.isKnownToReach(resources.view(), 3))
                .map(VolumeSpec.VolumeSnapshot::id)
                .toList();
    }

    /** The source of a migration must keep its copy as it is, until the target has started the instance. */
    private boolean mayTakeBack(String node, PlacedVolume volume) {
        return InstanceMigration.active(resources.view(), volume.spec().instance())
                .filter(migration -> migration.source().equals(node)
                        && volume.replicaCopy().equals(migration.copiesOn(node).get(volume.id())))
                .isPresent();
    }

    private VolumeItem.Builder item(PlacedVolume volume) {
        VolumeSpec spec = volume.spec();
        VolumeItem.Builder item = VolumeItem.newBuilder()
                .setId(volume.id())
                .setGeneration(volume.resource().meta().generation())
                .setName(volume.name())
                .setCopy(volume.location().copy())
                .setSize(spec.bytes())
                .setGrows(spec.grows())
                .setLimit(spec.fixedBytes().filter(size -> size < spec.bytes()).orElse(0L))
                .setCreate(!volume.location().provisioned())
                .setInstance(spec.instance())
                .setMoves(volume.location().moves())
                .setFailovers(volume.location().failovers())
                .setDelete(spec.deleting())
                .setTrashed(spec.inTrash());
        if (volume.isUnverified(resources.view())) {
            item.setHold("Waiting for the restored cluster to find the newest copy of volume '%s'."
                    .formatted(volume.name()));
        }
        volume.pool()
                .ifPresent(pool -> item.setPool(PoolItem.newBuilder()
                        .setId(spec.pool())
                        .setDriver(EnumNames.of(pool.driver()))
                        .setSource(pool.source())));
        volume.snapshots().forEach(snapshot -> item.addSnapshots(snapshot.id()));
        if (item.getCreate()) {
            resources.get(GuestKinds.IMAGE, spec.origin().image()).ifPresent(image -> fill(item, image.spec()));
        }
        return item;
    }

    private static VolumeItem.Builder fill(VolumeItem.Builder item, ImageSpec image) {
        return image.layout().isDisk()
                ? item.setImage(image.digest()).setImageLength(image.bytes()).setLayout(EnumNames.of(image.layout()))
                : item;
    }

    /** Turns the item into that of an empty copy, which another worker will fill. */
    private static VolumeItem.Builder blank(VolumeItem.Builder item, String copy) {
        return item.setCopy(copy)
                .setCreate(true)
                .clearImage()
                .clearImageLength()
                .clearLayout();
    }

    private Optional<TransferEndpoint> endpoint(String node, String source) {
        return resources.get(CoreKinds.NODE, node).map(found -> endpoint(found, source));
    }

    private TransferEndpoint endpoint(Resource<NodeSpec, NodeStatus> node, String source) {
        NodeSpec spec = node.spec();
        String host = resources
                .get(CoreKinds.NODE, source)
                .map(from -> spec.addressFrom(from.spec()))
                .orElse(spec.address());
        return TransferEndpoint.newBuilder()
                .setNode(node.id())
                .setHost(host)
                .addAllOtherHosts(spec.bestLink().hosts().stream()
                        .filter(other -> !other.equals(host))
                        .toList())
                .setPort(NodePorts.transfers(spec.ports()))
                .build();
    }

    /** Always returns an item: a worker would delete an omitted instance, including its disk. */
    private PlacedItem placed(Resource<WorkerInstanceSpec, InstanceStatus> instance, String key, String node) {
        WorkerInstanceSpec spec = instance.spec();
        InstanceItem.Builder item = InstanceItem.newBuilder()
                .setId(instance.id())
                .setGeneration(instance.meta().generation())
                .setName(instance.name())
                .setOwner(spec.owner()
                        .filter(owner -> !owner.isBastion())
                        .map(InstanceSpec.Owner::cluster)
                        .orElse(""))
                .setSingleton(spec.kind() == InstanceClass.SINGLETON)
                .setNeedsExistingDisk(OwnDiskSearch.isInDoubt(resources, instance))
                .setDisposable(isDisposable(resources, spec))
                .setNode(MemberRequests.isNode(resources, spec));
        if (InstanceShape.isMachine(resources, spec)) {
            item.setMachine(
                    spec.options().machine().map(GuestItemBuilder::machine).orElse(MachineItem.getDefaultInstance()));
        }
        Optional<InstanceMigration> migration = InstanceMigration.of(resources.view(), instance.id());
        migration.ifPresent(
                latest -> item.setMigration(migration(latest).setFollower(latest.isFollower(instance.id()))));
        try {
            addVolumes(item, spec, node, migration.filter(InstanceMigration::isActive));
            addSettings(item, instance, node);
        } catch (ProblemException e) {
            LOG.error(
                    "cannot build the full assignment for {}: {}",
                    instance.key(),
                    e.problem().message());
            item.setError(e.problem().message());
        }
        return new PlacedItem(
                node, Item.newBuilder().setKey(key).setInstance(item).build());
    }

    private static MachineItem machine(MachineSettings machine) {
        return MachineItem.newBuilder()
                .setUefi(machine.firmware() == MachineSettings.Firmware.UEFI)
                .setCpuModel(machine.cpuModel())
                .addAllBridges(machine.bridges())
                .addAllInterfaces(machine.interfaces().stream()
                        .map(card -> InterfaceItem.newBuilder()
                                .setBridge(card.bridge())
                                .setMac(card.mac())
                                .setVlan(card.vlan())
                                .setModel(card.model().name())
                                .setSlot(card.slot())
                                .build())
                        .toList())
                .setDiskBus(
                        machine.diskBus() == DiskBus.SCSI
                                ? ""
                                : machine.diskBus().name())
                .setUuid(machine.uuid())
                .setNoCloudInit(machine.noCloudInit())
                .setRestoredFrom(machine.restoredFrom())
                .build();
    }

    private MigrationItem.Builder migration(InstanceMigration migration) {
        MigrationItem.Builder item = MigrationItem.newBuilder()
                .setNumber(migration.number())
                .setAbandoned(migration.phase() == InstanceMigration.Phase.ABANDONED);
        if (migration.isActive()) {
            item.setPhase(
                            migration.phase() == InstanceMigration.Phase.SWITCHED
                                    ? MigrationItem.Phase.SWITCHED
                                    : MigrationItem.Phase.COPYING)
                    .setSource(migration.source())
                    .setOntoReplicas(migration.ontoReplicas());
            endpoint(migration.target(), migration.source()).ifPresent(item::setTarget);
        }
        return item;
    }

    private void addVolumes(
            InstanceItem.Builder item, WorkerInstanceSpec spec, String node, Optional<InstanceMigration> migration) {
        for (VolumeMount mount : spec.options().volumes()) {
            PlacedVolume volume = PlacedVolume.find(resources, mount.volume());
            VolumeItem.Builder disk = item(volume)
                    .setPath(mount.path())
                    .setSerial(mount.serialOr(volume.name()))
                    .setBus(mount.bus().map(DiskBus::name).orElse(""));
            if (!volume.location().node().equals(node)) {
                Optional<String> copy =
                        migration.map(active -> active.copiesOn(node).get(volume.id()));
                if (copy.isEmpty()) {
                    // It arrives with the volume's next status. A name without a copy says so.
                    disk.clear().setId(volume.id()).setName(volume.name()).setPath(mount.path());
                } else if (migration.get().target().equals(node) && !volume.isShared()) {
                    blank(disk, copy.get());
                } else {
                    disk.setCopy(copy.get());
                }
            }
            item.addVolumes(disk.setReadOnly(mount.readOnly()));
        }
        if (item.hasMachine() && spec.options().rootVolume().isEmpty()) {
            // Without a size, the disk is as large as its image.
            long size = Math.ceilDiv(InstanceShape.size(resources, spec).diskBytes(), VolumeSpec.ALIGNMENT)
                    * VolumeSpec.ALIGNMENT;
            item.addVolumes(
                    0,
                    fill(
                                    VolumeItem.newBuilder(),
                                    resources
                                            .require(GuestKinds.IMAGE, spec.image())
                                            .spec())
                            .setId(item.getId())
                            .setName("root")
                            .setSerial("root")
                            .setCopy(item.getId() + "-root")
                            .setSize(size)
                            .setCreate(true)
                            .setEphemeral(true)
                            .setInstance(item.getId())
                            .setPath(VolumeMount.ROOT));
        }
    }

    private void addSettings(
            InstanceItem.Builder item, Resource<WorkerInstanceSpec, InstanceStatus> instance, String node) {
        WorkerInstanceSpec spec = instance.spec();
        FlavorSpec size = InstanceShape.size(resources, spec);
        InstanceOptions options = spec.options();
        boolean moving = instance.status()
                .filter(status -> status.state() == InstanceStatus.State.MOVING)
                .isPresent();
        item.setRunning(spec.running() && !moving)
                .setCpuMillis(size.cpuMillis())
                .setMemoryBytes(size.memoryBytes())
                .setMemoryReservationBytes(size.memoryReservationBytes())
                .setDiskBytes(size.diskBytes())
                .setOwnFileSystem(size.diskBytes() > 0)
                .addAllCapabilities(spec.setting().privileges().capabilities())
                .addAllDroppedCapabilities(spec.setting().privileges().droppedCapabilities())
                .setMaxProcesses(spec.setting().privileges().maxProcesses())
                .addAllCommand(spec.command())
                .setProtect(AutomaticVolumeController.serves(resources, spec))
                .setRoot(options.root())
                .setShutdownSeconds(options.shutdownSeconds())
                .setBootOrder(options.bootOrder())
                .setBootDelaySeconds(options.bootDelaySeconds());
        if (options.restart() != InstanceOptions.RestartPolicy.ALWAYS) {
            item.setRestartPolicy(EnumNames.of(options.restart()));
        }
        if (spec.owner().filter(InstanceSpec.Owner::isJob).isPresent()) {
            item.setRestartPolicy("once");
        }
        spec.owner().filter(InstanceSpec.Owner::isMember).ifPresent(owner -> addMembership(item, owner, options));
        addFiles(item, options);
        item.addAllHostFolders(new HostFolderRules(resources, options.mountedFolders()).items(node));
        if (!spec.image().isEmpty()) {
            withImage(item, resources.require(GuestKinds.IMAGE, spec.image()).spec());
        }
        String sealedFor = spec.sealedFor(instance.key());
        Map<String, String> variables = new TreeMap<>();
        resources
                .get(CoreKinds.NODE, node)
                .ifPresent(found -> variables.put(HOST, found.spec().publicAddress()));
        spec.environment().forEach((name, value) -> variables.put(name, unsealer.open(sealedFor, value)));
        spec.setting().secrets().forEach(secret -> addSecret(item, secret, variables));
        variables.forEach((name, value) -> item.addEnvironment(name + "=" + value));
        spec.allPorts()
                .forEach(port -> item.addPorts(PortItem.newBuilder()
                        .setOutside(port.outside())
                        .setInside(port.inside())
                        .setUdp(port.usesUdp())
                        .setAddress(port.address())));
        addAccess(item, spec, sealedFor);
        addProcess(item, spec.setting().process(), node);
        spec.updatedAt().ifPresent(at -> item.setUpdatedAtMillis(at.toEpochMilli()));
        spec.owner()
                .flatMap(InstanceSpec.Owner::memberVersion)
                .ifPresent(version -> addHealth(item.setVersion(spec.updatesInPlace() ? version : 0), spec));
    }

    /** Adds an image to an item, and returns that. */
    public static InstanceItem.Builder withImage(InstanceItem.Builder item, ImageSpec image) {
        image.layers()
                .forEach(layer -> item.addLayers(
                        Content.newBuilder().setDigest(layer.digest()).setLength(layer.bytes())));
        return item.setImage(image.digest()).setImageLength(image.bytes()).setLayout(EnumNames.of(image.layout()));
    }

    private static void addMembership(InstanceItem.Builder item, InstanceSpec.Owner owner, InstanceOptions options) {
        item.setService(owner.cluster());
        switch (options.restart()) {
            case ON_FAILURE -> item.setRestartPolicy("untilDone");
            case NEVER -> item.setRestartPolicy("untilExit");
            case ALWAYS -> {}
        }
    }

    private void addFiles(InstanceItem.Builder item, InstanceOptions options) {
        for (FileMount files : options.files()) {
            ImageSpec archive =
                    resources.require(GuestKinds.IMAGE, files.image()).spec();
            item.addFiles(FilesItem.newBuilder()
                    .setPath(files.path())
                    .setEntry(files.entry())
                    .setArchive(Content.newBuilder().setDigest(archive.digest()).setLength(archive.bytes())));
        }
    }

    /** Returns the address on a worker's interface, which an administrator can open to instances. */
    private Optional<String> ownAddress(String node) {
        return resources.get(CoreKinds.NODE, node).stream()
                .flatMap(found -> found.spec().links().stream())
                .map(link -> link.local().orElse(link.address()))
                .filter(HostLiterals::isAddress)
                .findFirst();
    }

    private void addProcess(InstanceItem.Builder item, ContainerProcess process, String node) {
        if (!process.equals(ContainerProcess.DEFAULT)) {
            item.setProcess(ProcessItem.newBuilder()
                    .addAllEntrypoint(process.entrypoint())
                    .setUser(process.runAs())
                    .setWorkingDirectory(process.workingDirectory())
                    .setSharedMemoryBytes(process.sharedMemoryBytes())
                    .addAllUlimits(process.ulimits())
                    .setInit(process.init())
                    .setReadOnlyRoot(process.readOnlyRoot())
                    .addAllTmpfs(process.tmpfs())
                    .setHostname(process.hostname())
                    .setStopSignal(process.stopSignal())
                    .setOpenStdin(process.openStdin())
                    .addAllExtraHosts(process.extraHostsOn(ownAddress(node)))
                    .addAllExtraGroups(process.extraGroups()));
        }
    }

    /** Load balancers check a member that has a port, so it does not need its image's check. */
    private void addHealth(InstanceItem.Builder item, WorkerInstanceSpec member) {
        HealthCommand health = member.setting().health();
        List<String> command = health.arguments(
                member.ports().isEmpty()
                        ? resources
                                .require(GuestKinds.IMAGE, member.image())
                                .spec()
                                .declares()
                                .healthCheck()
                        : List.of());
        item.setHealth(HealthItem.newBuilder()
                .addAllCommand(command)
                .setIntervalSeconds(health.healthCommandIntervalSeconds())
                .setTimeoutSeconds(health.healthCommandTimeoutSeconds())
                .setRetries(health.healthCommandRetries()));
    }

    private void addSecret(InstanceItem.Builder item, SecretBinding binding, Map<String, String> variables) {
        String value = unsealer.open(new Key(GuestKinds.SECRET, binding.secret()).specRow(), binding.value());
        SecretItem.Builder secret =
                SecretItem.newBuilder().setId(binding.secret()).setVersion(binding.version());
        if (binding.isFile()) {
            secret.setPath(binding.target()).setContent(value);
        } else {
            variables.put(binding.target(), value);
        }
        item.addSecrets(secret);
    }

    private void addAccess(InstanceItem.Builder item, WorkerInstanceSpec spec, String sealedFor) {
        LaunchSettings setting = spec.setting();
        if (!setting.network().isEmpty()) {
            item.setNetwork(NetworkAttachmentItem.newBuilder()
                    .setNetwork(setting.network())
                    .setRange(resources
                            .require(GuestKinds.NETWORK, setting.network())
                            .spec()
                            .range())
                    .setAddress(setting.address()));
        }
        String keypair = setting.keypair().isEmpty()
                ? ""
                : resources
                        .require(GuestKinds.KEYPAIR, setting.keypair())
                        .spec()
                        .publicKey();
        item.setAuthorizedKey((keypair + "\n" + spec.options().sshKey()).strip());
        setting.userData().ifPresent(data -> item.setUserData(unsealer.open(sealedFor, data)));
    }

    /** A job must not be interrupted, and a member that is a node may hold data of its own. */
    private static boolean isDisposable(Resources resources, WorkerInstanceSpec instance) {
        return instance.owner().filter(owner -> !owner.isJob()).isPresent()
                && !instance.keepsData()
                && !MemberRequests.isNode(resources, instance);
    }
}
