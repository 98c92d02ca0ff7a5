package dev.covey.master.guests.instances;

import dev.covey.master.guests.images.ImageChecks;
import dev.covey.master.guests.scheduler.InstanceShape;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.kinds.SettingsWrite;
import dev.covey.model.DisplayNames;
import dev.covey.model.FieldChecks;
import dev.covey.model.Key;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.model.ResourceMeta;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceClass;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.model.guests.storage.ImageSpec;
import dev.covey.model.guests.storage.PoolSpec;
import dev.covey.model.guests.storage.VolumeMount;
import dev.covey.model.guests.storage.VolumeSpec;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Creates a standalone instance, which is then scheduled on a worker. Its image decides whether it is a container or a
 * virtual machine, and a virtual machine gets a root volume unless an existing one is named.
 */
record CreateInstance(InstanceSettings settings, StoreSealer seals) {

    /** The size of a root disk for which neither the request nor the flavor names one. */
    private static final long DEFAULT_ROOT_BYTES = 10L << 30;

    WorkerInstanceSpec spec(SettingsWrite write) {
        CommandContext context = write.change().context();
        Resources resources = context.resources();
        InstanceEditor.requireAdminForBridges(settings, Optional.empty(), context.actor());
        List<InstanceSettings.MountRequest> mounts = settings.disks().volumes().orElse(List.of()).stream()
                .sorted(Comparator.comparing(mount -> !mount.isRoot()))
                .toList();
        // Without an image, a specification must name its root disk from the start.
        List<VolumeMount> root = mounts.stream()
                .filter(InstanceSettings.MountRequest::isRoot)
                .map(mount -> new VolumeMount(
                        resources.find(GuestKinds.VOLUME, mount.volume()).id(), VolumeMount.ROOT))
                .toList();
        boolean hasRoot = !root.isEmpty();
        FieldChecks.require(
                hasRoot || !settings.image().isEmpty(),
                "image",
                "is required, unless a volume is the root disk (--volume VOLUME:/).");
        Optional<Resource<ImageSpec, NoStatus>> image = Optional.of(settings.image())
                .filter(name -> !name.isEmpty())
                .map(name -> ImageChecks.requireComplete(resources, name));
        Optional<ImageSpec.Layout> layout = image.map(each -> each.spec().layout());
        FieldChecks.require(
                !hasRoot || layout.filter(each -> each != ImageSpec.Layout.ISO).isEmpty(),
                "path",
                "can be / only for the root disk of a virtual machine, which then needs no image but an ISO.");
        boolean machine = layout.map(ImageSpec.Layout::isMachine).orElse(true);
        FieldChecks.require(
                settings.disks().vm().orElse(machine) == machine,
                "image",
                machine ? "must be a container image." : "must be a qcow2, raw or ISO image for a virtual machine.");
        ResourceMeta meta = write.meta();
        TransactionBuilder builder = write.builder();
        WorkerInstanceSpec spec = new InstanceEditor(resources, write.change().key(), settings, seals)
                .apply(
                        InstanceEditor.defaults(
                                resources,
                                image.map(Resource::id).orElse(""),
                                machine,
                                root,
                                placement(resources, builder)),
                        builder);
        if (hasRoot) {
            String taken = "cannot be set, because the root disk is an existing volume.";
            FieldChecks.require(settings.disks().pool().isEmpty(), "pool", taken);
            FieldChecks.require(settings.size().diskBytes().isEmpty(), "diskBytes", taken);
        } else if (machine && spec.kind() != InstanceClass.REPLICA) {
            spec = withRootVolume(context, meta, spec, image.orElseThrow(), builder);
        } else {
            FieldChecks.require(
                    settings.disks().pool().isEmpty(), "pool", "cannot be set for an instance without a root volume.");
            FieldChecks.require(
                    !layout.equals(Optional.of(ImageSpec.Layout.ISO)),
                    "class",
                    "must be keep or singleton to install from an ISO.");
        }
        for (InstanceSettings.MountRequest mount : mounts) {
            spec = VolumeAttachments.attach(resources, meta.id(), spec, mount, builder);
        }
        return spec;
    }

    private InstanceSpec.Placement placement(Resources resources, TransactionBuilder builder) {
        if (!settings.placement().together().isEmpty()) {
            builder.expectUnchanged(Key.specPrefix(GuestKinds.INSTANCE)); // against conflicting constraints
        }
        return settings.placement().feasible(resources);
    }

    private WorkerInstanceSpec withRootVolume(
            CommandContext context,
            ResourceMeta instance,
            WorkerInstanceSpec spec,
            Resource<ImageSpec, NoStatus> image,
            TransactionBuilder builder) {
        long bytes = InstanceShape.size(context.resources(), spec).diskBytes();
        Optional<Resource<PoolSpec, NoStatus>> pool =
                settings.disks().pool().map(name -> context.resources().find(GuestKinds.POOL, name));
        var origin = new VolumeSpec.Origin("", image.spec().layout().isDisk() ? image.id() : "", "");
        String id = context.ids().id();
        String name = DisplayNames.prefix(instance.name(), 49) + "-root";
        // A renamed instance keeps the name of its root volume.
        String free =
                context.resources().named(GuestKinds.VOLUME, name).isEmpty() ? name : "%s-%.8s".formatted(name, id);
        builder.create(
                ResourceMeta.first(id, free, context.now()),
                VolumeSpec.of(
                                bytes > 0 ? bytes : DEFAULT_ROOT_BYTES,
                                pool.map(Resource::id).orElse(""),
                                origin)
                        .attachedTo(instance.id()));
        return spec.with(spec.options().withVolumes(List.of(new VolumeMount(id, VolumeMount.ROOT))));
    }
}
