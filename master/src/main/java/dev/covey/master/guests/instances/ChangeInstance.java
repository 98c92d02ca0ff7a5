package dev.covey.master.guests.instances;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.covey.master.guests.placement.InstanceMigration;
import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.master.guests.scheduler.InstanceShape;
import dev.covey.master.guests.scheduler.VolumeRoom;
import dev.covey.master.guests.scheduler.WorkerInventory;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.command.LabelPatch;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.http.RequestBinder;
import dev.covey.master.platform.kinds.RequestOption;
import dev.covey.model.DisplayNames;
import dev.covey.model.FieldChecks;
import dev.covey.model.Kind;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.ResourceMeta;
import dev.covey.model.guests.CloudServerSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.model.json.Json;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import java.util.Map;
import java.util.Optional;

/**
 * Changes an instance. Its worker applies what it can at once, and the rest at the next start.
 *
 * @param instance id or name
 */
public record ChangeInstance(String instance, UpdateInstanceRequest request, StoreSealer seals) implements Command {

    /**
     * The request to update an instance. Absent fields keep their value.
     *
     * @param name A new name.
     * @param labels Labels to set; null removes one.
     * @param node The worker that it is pinned to, which must be its current one; empty to unpin it.
     */
    public record UpdateInstanceRequest(
            Optional<String> name,
            Map<String, Optional<String>> labels,
            @RequestOption(label = "NODE") Optional<String> node,
            @JsonUnwrapped InstanceChanges settings) {}

    @Override
    public Kind kind() {
        return GuestKinds.INSTANCE;
    }

    @Override
    public String verb() {
        return "update";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        var old = context.resources().find(GuestKinds.INSTANCE, instance);
        MemberRequests.requireAdminForNode(context.resources(), old.spec(), context.actor());
        TransactionBuilder builder = context.newTransaction();
        if (request.settings().running().isPresent()) {
            WorkerInstanceCheck.expect(old);
            MemberRequests.requireNoRelease(old);
        }
        InstanceSpec spec = switch (old.spec()) {
            case WorkerInstanceSpec onWorker -> {
                InstanceEditor.requireAdminForBridges(
                        request.settings(), onWorker.options().bridges(), context.actor());
                yield changed(context.resources(), old.narrowedTo(onWorker), builder);
            }
            case CloudServerSpec server -> unchanged(old, server);
        };
        if (request.settings().running().isPresent() && MemberRequests.isBalanced(context.resources(), spec)) {
            spec = MemberRequests.running(old, spec.running(), context);
        }
        ResourceMeta meta = new LabelPatch(request.labels())
                .of(old.meta().named(request.name().orElse(old.name())));
        if (!spec.equals(old.spec()) || !meta.equals(old.meta())) {
            InstanceMigration.requireNone(context.resources(), old, builder);
            builder.update(old, meta.next(), spec);
        }
        return CommandPlan.of(builder, old.key(), "name %s, running %s".formatted(meta.name(), spec.wantsToRun()));
    }

    private CloudServerSpec unchanged(Resource<?, ?> old, CloudServerSpec server) {
        if (!request.settings().equals(RequestBinder.read(Json.object(), InstanceChanges.class))) {
            throw owned(old);
        }
        return server;
    }

    private static ProblemException owned(Resource<?, ?> instance) {
        return CommandPreconditions.conflict(
                "owned",
                "Instance '%s' belongs to an elastic cluster. Use 'covey cluster update'.".formatted(instance.name()));
    }

    private WorkerInstanceSpec changed(
            Resources resources, Resource<WorkerInstanceSpec, InstanceStatus> old, TransactionBuilder builder) {
        WorkerInstanceSpec next = pinned(
                resources,
                old,
                new InstanceEditor(resources, old.key(), request.settings(), seals).apply(old.spec(), builder));
        changeRootVolume(resources, old.name(), next, builder);
        if (next.running(true).equals(old.spec().running(true))) {
            return next;
        }
        if (next.owner().isPresent()) {
            throw owned(old);
        }
        if (next.kind() != old.spec().kind()
                && old.status()
                        .filter(status -> status.state() == InstanceStatus.State.STOPPED
                                || status.node().isEmpty())
                        .isEmpty()) {
            throw CommandPreconditions.conflict(
                    "not_stopped",
                    "Cannot change the class of instance '%s' while it runs, because the class decides how it is fenced. Stop it first."
                            .formatted(old.name()));
        }
        requireRoom(resources, old, next);
        return next;
    }

    private WorkerInstanceSpec pinned(
            Resources resources, Resource<WorkerInstanceSpec, InstanceStatus> old, WorkerInstanceSpec next) {
        if (request.node().isEmpty()) {
            return next;
        }
        InstanceSpec.Placement before = next.placement();
        var placement = AffinityValidator.feasible(
                resources,
                new InstanceSpec.Placement(
                        request.node().get(), before.zone(), before.apart(), before.together(), before.prefer()));
        String current = old.status().map(InstanceStatus::node).orElse("");
        FieldChecks.require(
                placement.node().isEmpty()
                        || current.isEmpty()
                        || placement.node().equals(current),
                "node",
                "cannot be changed here. Move the instance with 'covey instance migrate'.");
        return next.with(placement);
    }

    /** Grows the root volume, and renames it so that it cannot be confused with a new instance's. */
    private void changeRootVolume(
            Resources resources, String oldName, WorkerInstanceSpec next, TransactionBuilder builder) {
        if (next.options().rootVolume().isEmpty()) {
            return;
        }
        PlacedVolume root =
                PlacedVolume.find(resources, next.options().rootVolume().get());
        long bytes = InstanceShape.size(resources, next).diskBytes();
        boolean grows = request.settings().diskBytes().isPresent()
                || (request.settings().flavor().isPresent()
                        && bytes > root.spec().bytes());
        Optional<String> name = request.name()
                .map(each -> DisplayNames.prefix(each, 45) + "-root")
                .filter(other -> root.name().startsWith(DisplayNames.prefix(oldName, 45))
                        && resources.named(GuestKinds.VOLUME, other).isEmpty());
        if (grows || name.isPresent()) {
            builder.update(
                    root.resource(),
                    root.resource().meta().named(name.orElse(root.name())).next(),
                    grows ? VolumeRoom.grown(resources, root, bytes) : root.spec());
        }
    }

    /** Refuses a change that the instance's worker cannot honour. */
    private static void requireRoom(
            Resources resources, Resource<WorkerInstanceSpec, InstanceStatus> old, WorkerInstanceSpec next) {
        old.status().map(InstanceStatus::node).filter(node -> !node.isEmpty()).ifPresent(node -> {
            WorkerInventory workers = WorkerInventory.without(resources, old.id());
            workers.scheduler()
                    .whyNotChanged(node, workers.need(old.spec()), workers.need(next))
                    .ifPresent(why -> {
                        throw CommandPreconditions.conflict(
                                "no_room",
                                "The change does not fit: the instance is on a worker %s. Choose another value, or migrate the instance first."
                                        .formatted(why));
                    });
        });
    }
}
