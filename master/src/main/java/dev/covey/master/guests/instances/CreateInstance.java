package dev.covey.master.guests.instances;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.covey.master.guests.images.ImageChecks;
import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.master.guests.scheduler.InstanceShape;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.kinds.RequestOption;
import dev.covey.model.DisplayNames;
import dev.covey.model.FieldChecks;
import dev.covey.model.Key;
import dev.covey.model.Kind;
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
public record CreateInstance(CreateInstanceRequest request, StoreSealer seals) implements Command {

    /** The size of a root disk for which neither the request nor the flavor names one. */
    private static final long DEFAULT_ROOT_BYTES = 10L << 30;

    /**
     * The request to create an instance.
     *
     * @param name Its name.
     * @param vm Whether it must be a virtual machine. Default: its image decides.
     * @param pool The pool of a virtual machine's root volume. Default: the worker's data directory.
     * @param volumes Existing volumes to attach.
     * @param node The worker to pin it to.
     * @param zone Only workers of this zone.
     * @param apart Anti-affinity group: its instances run on different workers.
     * @param together Affinity group: its instances share a worker.
     * @param prefer The preferred worker.
     */
    public record CreateInstanceRequest(
            String name,
            @JsonUnwrapped InstanceChanges settings,
            @RequestOption Optional<Boolean> vm,
            @RequestOption(label = "POOL") Optional<String> pool,
            Optional<List<MountRequest>> volumes,
            @RequestOption(label = "NODE") Optional<String> node,
            @RequestOption(label = "ZONE") Optional<String> zone,
            @RequestOption(label = "WORD") Optional<String> apart,
            @RequestOption(label = "WORD") Optional<String> together,
            @RequestOption(label = "NODE") Optional<String> prefer) {}

    /**
     * An existing volume to attach.
     *
     * @param volume Name or id of the volume.
     * @param path The mount point in a container.
     */
    public record MountRequest(String volume, Optional<String> path) {}

    @Override
    public Kind kind() {
        return GuestKinds.INSTANCE;
    }

    @Override
    public String verb() {
        return "create";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        Resources resources = context.resources();
        InstanceEditor.requireAdminForBridges(request.settings(), List.of(), context.actor());
        FieldChecks.require(request.settings().image().isPresent(), "image", "is required.");
        Resource<ImageSpec, NoStatus> image = ImageChecks.requireComplete(
                resources, request.settings().image().orElseThrow());
        boolean machine = image.spec().layout().isMachine();
        FieldChecks.require(
                request.vm().orElse(machine) == machine,
                "image",
                machine ? "must be a container image." : "must be a qcow2, raw or ISO image for a virtual machine.");
        ResourceMeta meta = context.newMeta(request.name());
        Key key = new Key(GuestKinds.INSTANCE, meta.id());
        TransactionBuilder builder = context.newTransaction();
        WorkerInstanceSpec spec = new InstanceEditor(resources, key, request.settings(), seals)
                .apply(InstanceEditor.defaults(resources, image, placement(resources, builder)), builder);
        if (machine && spec.kind() != InstanceClass.REPLICA) {
            spec = withRootVolume(context, meta, spec, image, builder);
        } else {
            FieldChecks.require(
                    request.pool().isEmpty(), "pool", "cannot be set for an instance without a root volume.");
            FieldChecks.require(
                    image.spec().layout() != ImageSpec.Layout.ISO,
                    "class",
                    "must be keep or singleton to install from an ISO.");
        }
        for (MountRequest mount : request.volumes().orElse(List.of())) {
            spec = VolumeAttachments.attach(
                    resources,
                    meta.id(),
                    spec,
                    PlacedVolume.find(resources, mount.volume()),
                    mount.path().orElse(""),
                    builder);
        }
        return CommandPlan.of(
                builder.create(meta, spec), key, "name %s, image %s".formatted(request.name(), image.name()));
    }

    private InstanceSpec.Placement placement(Resources resources, TransactionBuilder builder) {
        var wanted = new InstanceSpec.Placement(
                request.node().orElse(""),
                request.zone().orElse(""),
                request.apart().orElse(""),
                request.together().orElse(""),
                request.prefer().orElse(""));
        if (!wanted.together().isEmpty()) {
            builder.expectUnchanged(Key.specPrefix(GuestKinds.INSTANCE)); // against conflicting constraints
        }
        return AffinityValidator.feasible(resources, wanted);
    }

    private WorkerInstanceSpec withRootVolume(
            CommandContext context,
            ResourceMeta instance,
            WorkerInstanceSpec spec,
            Resource<ImageSpec, NoStatus> image,
            TransactionBuilder builder) {
        long bytes = InstanceShape.size(context.resources(), spec).diskBytes();
        Optional<Resource<PoolSpec, NoStatus>> pool =
                request.pool().map(name -> context.resources().find(GuestKinds.POOL, name));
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
