package dev.covey.master.guests.instances;

import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.trash.TrashBin;
import dev.covey.master.platform.version.FeatureLevel;
import dev.covey.model.Key;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.TrashSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import java.util.Optional;

/**
 * Puts the own files of single containers into the trash. Their worker keeps them for as long as an entry names them.
 */
public final class TrashedRoots {
    private TrashedRoots() {}

    /**
     * Returns the id of the worker that has a container's own files; empty for a virtual machine, or without a worker.
     */
    public static Optional<String> workerOf(
            Resources resources, Resource<WorkerInstanceSpec, InstanceStatus> instance) {
        return instance.status()
                .map(InstanceStatus::node)
                .filter(node ->
                        instance.spec().options().machine().isEmpty() && resources.exists(CoreKinds.NODE, node));
    }

    /**
     * Adds a container's present files to an entry. Release 0.2.0 would erase them, so {@code what} needs the next
     * level.
     */
    static void hold(
            TrashBin bin, Resources resources, Resource<WorkerInstanceSpec, InstanceStatus> instance, String what) {
        workerOf(resources, instance).ifPresent(node -> {
            FeatureLevel.of(resources.view()).require(3, what);
            bin.hold(TrashSpec.DataForm.ROOT, instance.spec().options().rootOf(instance.id()), node);
        });
    }

    /**
     * Gives the present files of a container, which {@code root} is to replace, an entry. Returns the next
     * specification.
     */
    public static WorkerInstanceSpec replace(
            CommandContext context,
            TransactionBuilder builder,
            Resource<WorkerInstanceSpec, InstanceStatus> old,
            WorkerInstanceSpec next,
            String root) {
        TrashBin bin = TrashBin.of(context, builder, old, TrashSpec.TrashCause.NEW_IMAGE);
        keep(bin, context.resources(), old);
        bin.close();
        return next.with(next.options().withRoot(root));
    }

    /** Adds the present files of a container that gets others to an entry, with its image. */
    public static void keep(TrashBin bin, Resources resources, Resource<WorkerInstanceSpec, InstanceStatus> old) {
        bin.copy(old.key().specRow());
        bin.copy(new Key(GuestKinds.IMAGE, old.spec().image()).specRow());
        hold(bin, resources, old, "Keeping the files that a new image replaces in the trash");
    }

    /** Refuses to give a container files from the trash that are on another worker. */
    public static void requireNear(
            Resources resources, Resource<WorkerInstanceSpec, InstanceStatus> instance, TrashSpec.TrashedData root) {
        if (!workerOf(resources, instance).equals(Optional.of(root.node()))) {
            throw CommandPreconditions.conflict(
                    "root_elsewhere",
                    resources
                            .get(CoreKinds.NODE, root.node())
                            .map(node -> "These files are on worker '%s'. Migrate the container there first."
                                    .formatted(node.name()))
                            .orElse("These files were lost with their worker."));
        }
    }
}
