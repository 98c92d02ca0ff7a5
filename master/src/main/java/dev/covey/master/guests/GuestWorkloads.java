package dev.covey.master.guests;

import dev.covey.master.cluster.workloads.NamedResources;
import dev.covey.master.cluster.workloads.ProductWorkloads;
import dev.covey.master.cluster.workloads.WorkloadKind;
import dev.covey.master.guests.backups.RepositoryWorkload;
import dev.covey.master.guests.instances.InstanceWorkload;
import dev.covey.master.guests.migration.MigrationEndpoints;
import dev.covey.master.guests.placement.InstanceMigration;
import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.master.guests.volumes.VolumeWorkload;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.model.Key;
import dev.covey.model.Resource;
import dev.covey.model.ShellWords;
import dev.covey.model.cluster.nodes.NodePurpose;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceClass;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.storage.VolumeStatus;
import dev.covey.runtime.resource.Resources;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Tells the cluster core how containers and virtual machines use the nodes and the cluster. */
record GuestWorkloads() implements ProductWorkloads {
    @Override
    public List<WorkloadKind> kinds() {
        List<WorkloadKind> kinds = new ArrayList<>(List.of(InstanceWorkload.values()));
        kinds.addAll(List.of(VolumeWorkload.values()));
        kinds.add(new RepositoryWorkload());
        return kinds;
    }

    @Override
    public void requireRemovable(Resources resources, Resource<NodeSpec, NodeStatus> node) {
        checkNoInstances(resources, node);
        checkNoVolumes(resources, node);
    }

    /**
     * Rejects a node that still has instances. Standalone ones must be deleted explicitly; those of elastic clusters
     * move when the node is drained.
     */
    private static void checkNoInstances(Resources resources, Resource<NodeSpec, NodeStatus> node) {
        List<Resource<InstanceSpec, InstanceStatus>> all = resources.list(GuestKinds.INSTANCE).stream()
                .filter(i -> i.status().filter(s -> s.node().equals(node.id())).isPresent())
                .toList();
        List<String> guests = all.stream()
                .filter(i -> i.spec().keepsData())
                .map(Resource::name)
                .sorted()
                .toList();
        if (guests.size() < all.size()) {
            throw CommandPreconditions.conflict(
                    "has_instances",
                    "Node '%1$s' runs instances of elastic clusters. Run 'covey node drain %2$s' and try again after they have moved."
                            .formatted(node.name(), ShellWords.lastArgument(node.name())));
        }
        if (!guests.isEmpty()) {
            throw CommandPreconditions.conflict(
                    "has_instances",
                    "Node '%s' still has instances: %s. Delete them first, or migrate them."
                            .formatted(node.name(), String.join(", ", guests)));
        }
    }

    /** Rejects a node that has the only current copy of a volume. */
    private static void checkNoVolumes(Resources resources, Resource<NodeSpec, NodeStatus> node) {
        List<String> names = resources.list(GuestKinds.VOLUME).stream()
                .map(volume -> PlacedVolume.of(resources, volume))
                .filter(volume -> volume.location().node().equals(node.id())
                        && !volume.isShared()
                        && !volume.spec().inTrash())
                .map(PlacedVolume::name)
                .sorted()
                .toList();
        if (!names.isEmpty()) {
            throw CommandPreconditions.conflict(
                    "has_volumes",
                    "Node '%s' still has volumes: %s. Migrate them with an instance, or delete them."
                            .formatted(node.name(), String.join(", ", names)));
        }
    }

    @Override
    public Stream<Resource<?, ?>> needing(NodePurpose purpose, Resources resources, String node) {
        if (purpose != NodePurpose.INSTANCES) {
            return Stream.empty();
        }
        return Stream.<Stream<? extends Resource<?, ?>>>of(
                        resources.stream(GuestKinds.INSTANCE).filter(instance -> isOn(resources, instance, node)),
                        resources.stream(GuestKinds.VOLUME)
                                .filter(volume ->
                                        PlacedVolume.of(resources, volume).involves(node)),
                        resources.stream(GuestKinds.REPOSITORY)
                                .filter(repository -> repository.spec().node().equals(node)))
                .flatMap(each -> each);
    }

    private static boolean isOn(Resources resources, Resource<InstanceSpec, InstanceStatus> instance, String node) {
        return instance.status().filter(status -> status.node().equals(node)).isPresent()
                || InstanceMigration.active(resources.view(), instance.id())
                        .filter(migration -> migration.standby().equals(node))
                        .isPresent();
    }

    @Override
    public List<String> placementRows() {
        return List.of(Key.statusPrefix(GuestKinds.INSTANCE), Key.specPrefix(GuestKinds.VOLUME));
    }

    @Override
    public Stream<String> impaired(Resources resources) {
        Stream<String> instances = resources.stream(GuestKinds.WORKER_INSTANCE)
                .filter(instance ->
                        instance.spec().keepsData() && instance.spec().running())
                .filter(instance -> instance.status()
                        .filter(status -> status.state() == InstanceStatus.State.RUNNING
                                || status.hasCompleted(
                                        instance.spec(), instance.meta().generation()))
                        .isEmpty())
                .map(instance -> "instance '%s'".formatted(instance.name()));
        Stream<String> volumes = resources.stream(GuestKinds.VOLUME)
                .filter(volume -> !volume.spec().inTrash())
                .filter(volume -> volume.status()
                        .filter(status -> status.state() == VolumeStatus.State.READY
                                && status.replica()
                                        .filter(replica -> replica.dataFrom().isEmpty())
                                        .isEmpty())
                        .isEmpty())
                .map(volume -> "volume '%s'".formatted(volume.name()));
        return Stream.concat(instances, volumes);
    }

    @Override
    public Stream<Resource<?, ?>> displacedByReboot(Resources resources, String node) {
        return resources.stream(GuestKinds.WORKER_INSTANCE)
                .filter(instance -> instance.spec().kind() == InstanceClass.SINGLETON)
                .filter(instance -> instance.status()
                        .filter(status -> status.node().equals(node))
                        .isPresent())
                .map(instance -> instance);
    }

    @Override
    public Optional<Command> moveBack(Resources resources, String resource, String node, String operation) {
        return resources
                .get(GuestKinds.WORKER_INSTANCE, resource)
                .filter(instance -> instance.status()
                        .filter(status -> !status.node().equals(node))
                        .isPresent())
                .filter(instance ->
                        InstanceMigration.active(resources.view(), resource).isEmpty())
                .map(instance -> MigrationEndpoints.checkedMigration(resources, instance, node, operation));
    }

    @Override
    public List<NamedResources> exposedBy(Resources resources, Resource<NodeSpec, NodeStatus> node) {
        return new GuestExposure(resources, node).all();
    }

    @Override
    public Stream<Resource<?, ?>> deletedWithCluster(Resources resources, int most) {
        return resources.stream(GuestKinds.INSTANCE).limit(most).map(instance -> instance);
    }

    @Override
    public List<String> clusterDeletionEffects(Resources resources) {
        int instances = resources.view().ids(GuestKinds.INSTANCE).size();
        return instances == 0
                ? List.of()
                : List.of(
                        "Instances (%d) stop. Containers keep their disks on the workers; the backup does not include them."
                                .formatted(instances));
    }
}
