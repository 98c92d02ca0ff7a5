package dev.covey.master.guests.volumes;

import dev.covey.master.guests.images.ImageChecks;
import dev.covey.master.guests.scheduler.VolumeRoom;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.kinds.RequestOption;
import dev.covey.model.FieldChecks;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.model.ResourceMeta;
import dev.covey.model.ValueFormat;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodePurpose;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.storage.ImageSpec;
import dev.covey.model.guests.storage.PoolSpec;
import dev.covey.model.guests.storage.VolumeSpec;
import dev.covey.runtime.resource.Resources;
import java.util.Optional;

/** Creates a volume, on a given worker or on that of the first instance that uses it. */
public record CreateVolume(CreateVolumeRequest request) implements Command {

    /**
     * The request to create a volume.
     *
     * @param name Its name: up to 128 printable characters.
     * @param bytes Its size, rounded up to a multiple of 4 MiB.
     * @param pool Default: the worker's data directory.
     * @param node Its worker. Default: that of the first instance that uses it.
     * @param image A qcow2 or raw image with its initial content.
     */
    public record CreateVolumeRequest(
            String name,

            @RequestOption(
                    name = "--size",
                    format = ValueFormat.CAPACITY,
                    required = true,
                    description = "Size, such as 20G. A container needs at least 300M.")
            long bytes,

            @RequestOption(label = "POOL", description = "Storage pool. Defaults to the worker's data directory.")
            Optional<String> pool,

            @RequestOption(name = "--on", label = "NODE") Optional<String> node,
            @RequestOption(label = "IMAGE") Optional<String> image) {}

    @Override
    public Kind kind() {
        return GuestKinds.VOLUME;
    }

    @Override
    public String verb() {
        return "create";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        Resources resources = context.resources();
        Optional<Resource<PoolSpec, NoStatus>> pool = request.pool().map(name -> resources.find(GuestKinds.POOL, name));
        Optional<Resource<ImageSpec, NoStatus>> image =
                request.image().map(name -> ImageChecks.requireComplete(resources, name));
        image.ifPresent(found ->
                FieldChecks.that(found.spec().layout().isDisk(), "image", "a qcow2 or raw image", found.name()));
        String node = request.node()
                .map(name -> workerWith(resources, pool.map(Resource::spec), name))
                .orElse("");
        VolumeSpec spec = VolumeSpec.of(
                request.bytes(),
                pool.map(Resource::id).orElse(""),
                new VolumeSpec.Origin(node, image.map(Resource::id).orElse(""), ""));
        VolumeRoom.require(resources, spec, node, spec.bytes());
        ResourceMeta meta = context.newMeta(request.name());
        return CommandPlan.of(
                context.newTransaction().create(meta, spec),
                new Key(GuestKinds.VOLUME, meta.id()),
                "name %s, %d bytes".formatted(request.name(), spec.bytes()));
    }

    /** Returns the id of a worker; refuses one that lacks the pool. */
    static String workerWith(Resources resources, Optional<PoolSpec> pool, String name) {
        Resource<NodeSpec, NodeStatus> node = resources.find(CoreKinds.NODE, name);
        NodePurpose.INSTANCES.require("node", node);
        FieldChecks.that(
                pool.map(spec -> spec.nodes().contains(node.id())).orElse(true),
                "node",
                "a worker that has the volume's pool",
                node.name());
        return node.id();
    }
}
