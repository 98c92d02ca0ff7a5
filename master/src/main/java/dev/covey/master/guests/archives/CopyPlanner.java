package dev.covey.master.guests.archives;

import dev.covey.master.guests.images.ImageChecks;
import dev.covey.master.guests.networks.IpAddressAllocator;
import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.master.guests.scheduler.VolumeRoom;
import dev.covey.master.guests.secrets.SealedEnvironment;
import dev.covey.master.guests.secrets.SecretBindings;
import dev.covey.master.platform.claims.ClaimRegistry;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.model.DisplayNames;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.ResourceMeta;
import dev.covey.model.claims.Claim;
import dev.covey.model.claims.ClaimUse;
import dev.covey.model.claims.ClaimedItem;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodePurpose;
import dev.covey.model.guests.ContainerProcess;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.HealthCommand;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.LaunchSettings;
import dev.covey.model.guests.MachineSettings;
import dev.covey.model.guests.PublishedPort;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.model.guests.storage.CopiedGrowth;
import dev.covey.model.guests.storage.VolumeMount;
import dev.covey.model.guests.storage.VolumeSpec;
import dev.covey.model.json.Json;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Plans the steps that turn a manifest into an instance: its volumes before they are filled, the instance afterwards,
 * and the removal of both if the copy fails.
 *
 * @param operation id of the operation that fills the volumes
 * @param node id of their worker
 * @param volumes the ids for them, in the order of the manifest
 */
record CopyPlanner(CopyInstanceRequest target, String operation, String node, List<String> volumes) {

    private record Step(Kind kind, String verb, Function<CommandContext, CommandPlan> planner) implements Command {
        @Override
        public CommandPlan plan(CommandContext context) {
            return planner.apply(context);
        }
    }

    /** Returns the id of an operation's instance, by which a resumed job knows that it is done. */
    static String instanceId(String operation) {
        return UUID.nameUUIDFromBytes(Json.utf8(operation + " instance")).toString();
    }

    /** Returns the name of the image that a container's own files become. */
    String image() {
        return "%s-%.8s".formatted(DisplayNames.prefix(target.name(), 50), volumes.getFirst());
    }

    Command createVolumes(InstanceManifest manifest) {
        return new Step(GuestKinds.VOLUME, "create", context -> {
            TransactionBuilder builder = context.newTransaction();
            NodePurpose.INSTANCES.require("node", context.resources().require(CoreKinds.NODE, node));
            long reserved = 0;
            Set<String> names = new HashSet<>();
            for (int i = 0; i < manifest.disks().size(); i++) {
                InstanceManifest.Disk disk = manifest.disks().get(i);
                VolumeSpec spec = VolumeSpec.of(
                                disk.bytes(),
                                pool(context.resources(), disk, builder),
                                new VolumeSpec.Origin(node, "", ""))
                        .withGrowth(disk.growth().map(CopiedGrowth::growth));
                reserved += spec.pool().isEmpty()
                        ? spec.reservedBytes(
                                disk.growth().map(CopiedGrowth::usedBytes).orElse(0L))
                        : 0;
                VolumeRoom.require(context.resources(), spec, node, reserved);
                String name = volumeName(context.resources(), disk, volumes.get(i), names);
                builder.create(ResourceMeta.first(volumes.get(i), name, context.now()), spec.filledBy(operation));
            }
            return plan(builder);
        });
    }

    /** A data volume keeps its name if that is free. The new name is added to {@code taken}. */
    private String volumeName(Resources resources, InstanceManifest.Disk disk, String id, Set<String> taken) {
        boolean root = disk.path().equals(VolumeMount.ROOT);
        String prefixed = root
                ? DisplayNames.prefix(target.name(), 45) + "-root"
                : DisplayNames.prefix(target.name(), 25) + "-" + DisplayNames.prefix(disk.name(), 25);
        String name = Stream.of(root ? prefixed : disk.name(), prefixed)
                .filter(each -> resources.named(GuestKinds.VOLUME, each).isEmpty() && !taken.contains(each))
                .findFirst()
                .orElse("%s-%.8s".formatted(prefixed, id));
        taken.add(name);
        return name;
    }

    private String pool(Resources resources, InstanceManifest.Disk disk, TransactionBuilder builder) {
        return target.pool()
                .map(name -> resources.find(GuestKinds.POOL, name))
                .or(() -> resources
                        .named(GuestKinds.POOL, disk.pool())
                        .filter(pool -> pool.spec().nodes().contains(node)))
                .map(pool -> expected(pool, builder))
                .orElse("");
    }

    /** Returns the ports of a manifest that a new instance on the worker cannot have for a use. */
    List<ClaimedItem.Port> takenPorts(Resources resources, InstanceManifest manifest, ClaimUse use) {
        ClaimRegistry claims = ClaimRegistry.of(resources);
        var copy = new Claim.Owner(new Key(GuestKinds.INSTANCE, ""), "the copy");
        return manifest.ports().stream()
                .map(PublishedPort::onWorker)
                .filter(port -> !claims.isFree(copy.port(node, port, use).waiting(use == ClaimUse.STOPPED_INSTANCE)))
                .toList();
    }

    /** A virtual machine keeps its UUID and MAC addresses, unless another has them or this is a clone. */
    private static MachineSettings identified(
            MachineSettings machine,
            InstanceManifest manifest,
            boolean clone,
            String id,
            CommandContext context,
            TransactionBuilder builder) {
        builder.expectUnchanged(Key.specPrefix(GuestKinds.INSTANCE));
        if (clone || manifest.twinIn(context.resources()).isPresent()) {
            return machine.withNewIdentity(id);
        }
        return machine.withRestoredFrom(machine.identityFor(manifest.instance().orElse("")));
    }

    Command createInstance(InstanceManifest manifest, boolean clone, boolean running, StoreSealer seals) {
        return new Step(GuestKinds.INSTANCE, "create", context -> {
            Resources resources = context.resources();
            TransactionBuilder builder = context.newTransaction();
            ResourceMeta meta = ResourceMeta.first(instanceId(operation), target.name(), context.now())
                    .labelled(manifest.labels());
            Key key = new Key(GuestKinds.INSTANCE, meta.id());
            List<VolumeMount> mounts = new ArrayList<>();
            for (InstanceManifest.Disk disk : manifest.disks()) {
                var volume = resources.require(GuestKinds.VOLUME, volumes.get(mounts.size()));
                builder.update(volume, volume.spec().filledBy("").attachedTo(meta.id()));
                mounts.add(new VolumeMount(volume.id(), disk.path(), disk.serial(), false, disk.bus()));
            }
            Map<String, Optional<String>> variables = new HashMap<>();
            manifest.environment().forEach((name, value) -> variables.put(name, Optional.of(value)));
            String image = manifest.options().machine().isPresent()
                    ? ""
                    : expected(ImageChecks.requireComplete(resources, image()), builder);
            // Volumes decide where an instance runs. Without any, only a preference can.
            String prefer = mounts.isEmpty() && target.node().isPresent() ? node : "";
            var spec = new WorkerInstanceSpec(
                    image,
                    "",
                    running,
                    manifest.command(),
                    SealedEnvironment.changed(Map.of(), variables, key.specRow(), seals),
                    manifest.ports(),
                    new InstanceSpec.Placement("", "", "", "", prefer),
                    manifest.kind(),
                    Optional.empty(),
                    setting(resources, manifest.access(), meta.id(), builder),
                    manifest.options()
                            .withMachine(manifest.options()
                                    .machine()
                                    .map(machine -> identified(machine, manifest, clone, meta.id(), context, builder)))
                            .withVolumes(mounts)
                            .withFiles(List.of()));
            return CommandPlan.of(builder.create(meta, spec), key, "name " + target.name());
        });
    }

    private static LaunchSettings setting(
            Resources resources, InstanceManifest.Access access, String instance, TransactionBuilder builder) {
        String network = resources
                .named(GuestKinds.NETWORK, access.network())
                .map(found -> expected(found, builder))
                .orElse("");
        String address = "";
        if (!network.isEmpty()) {
            address = IpAddressAllocator.of(resources, network).next(instance);
            builder.expectUnchanged(Key.specPrefix(GuestKinds.INSTANCE)); // nobody else gets the address
        }
        String keypair = resources
                .named(GuestKinds.KEYPAIR, access.keypair())
                .map(found -> expected(found, builder))
                .orElse("");
        Map<String, Optional<String>> secrets = new HashMap<>();
        access.secrets()
                .forEach((target, id) -> secrets.put(
                        target, resources.get(GuestKinds.SECRET, id).map(found -> expected(found, builder))));
        return new LaunchSettings(
                "",
                network,
                address,
                keypair,
                Optional.empty(),
                access.privileges(),
                LaunchSettings.CpuReporting.NONE,
                SecretBindings.changed(resources, List.of(), secrets),
                access.process().orElse(ContainerProcess.DEFAULT),
                HealthCommand.DEFAULT);
    }

    /** Removes what no instance has taken over. */
    Command discard() {
        return new Step(GuestKinds.VOLUME, "delete", context -> {
            Resources resources = context.resources();
            TransactionBuilder builder = context.newTransaction().expectUnchanged(Key.specPrefix(GuestKinds.INSTANCE));
            volumes.stream()
                    .flatMap(id -> resources.get(GuestKinds.VOLUME, id).stream())
                    .filter(volume -> !volume.spec().filling().isEmpty())
                    .forEach(volume -> PlacedVolume.of(resources, volume).delete(builder));
            resources
                    .named(GuestKinds.IMAGE, image())
                    .filter(image -> resources.list(GuestKinds.INSTANCE).stream()
                            .noneMatch(user -> user.spec().image().equals(image.id())))
                    .ifPresent(builder::delete);
            return plan(builder);
        });
    }

    private CommandPlan plan(TransactionBuilder builder) {
        return CommandPlan.of(builder, new Key(CoreKinds.OPERATION, operation), "for instance " + target.name());
    }

    private static String expected(Resource<?, ?> resource, TransactionBuilder builder) {
        builder.expect(resource.key().specRow(), resource.revision());
        return resource.id();
    }
}
