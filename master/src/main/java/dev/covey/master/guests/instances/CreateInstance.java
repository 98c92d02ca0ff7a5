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
import java.util.List;
import java.util.Optional;

/**
 * Creates a standalone instance, which is then scheduled on a worker. Its image decides whether it is a container or a
 * virtual machine, and a virtual machine gets a root volume.
 */
record CreateInstance(InstanceSettings settings, StoreSealer seals) {

    /** The size of a root disk for which neither the request nor the flavor names one. */
    private static final long DEFAULT_ROOT_BYTES = 10L << 30;

    WorkerInstanceSpec spec(SettingsWrite write) {
        CommandContext context = write.change().context();
        Resources resources = context.resources();
        InstanceEditor.requireAdminForBridges(settings, List.of(), context.actor());

        Resource<ImageSpec, NoStatus> image = ImageChecks.requireComplete(resources, settings.image());
        boolean machine = image.spec().layout().isMachine();
        FieldChecks.require(
                settings.disks().vm().orElse(machine) == machine,
                "image",
                machine ? "must be a container image." : "must be a qcow2, raw or ISO image for a virtual machine.");
        ResourceMeta meta = write.meta();
        TransactionBuilder builder = write.builder();
        WorkerInstanceSpec spec = new InstanceEditor(resources, write.change().key(), settings, seals)
                .apply(InstanceEditor.defaults(resources, image, placement(resources, builder)), builder);
        if (machine && spec.kind() != InstanceClass.REPLICA) {
            spec = withRootVolume(context, meta, spec, image, builder);
        } else {
            FieldChecks.require(
                    settings.disks().pool().isEmpty(), "pool", "cannot be set for an instance without a root volume.");
            FieldChecks.require(
                    image.spec().layout() != ImageSpec.Layout.ISO,
                    "class",
                    "must be keep or singleton to install from an ISO.");
        }
        for (InstanceSettings.MountRequest mount : settings.disks().volumes().orElse(List.of())) {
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
