package dev.covey.master.guests.volumes;

import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.operations.JobCommandRunner;
import dev.covey.master.platform.operations.JobContext;
import dev.covey.master.platform.operations.OperationJob;
import dev.covey.master.platform.requests.JobRequest;
import dev.covey.master.platform.requests.NodeRequestBroker;
import dev.covey.model.Kind;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.storage.VolumeSpec;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.wire.v1.NodeRequest;
import dev.covey.wire.v1.VolumeRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Has a volume's worker take, restore or delete a snapshot, or update the replica. */
public record VolumeJob(VolumeAction action, NodeRequestBroker broker, JobCommandRunner commands)
        implements OperationJob {
    private static final String STEP = "volume";

    private interface Attach {
        JobRequest run() throws InterruptedException;
    }

    @Override
    public String type() {
        return action.type();
    }

    @Override
    public List<String> stages() {
        return List.of(action.stage());
    }

    @Override
    public boolean resumable() {
        return true;
    }

    @Override
    public String run(JobContext context) throws InterruptedException {
        context.stage(action.stage());
        Resources resources = context.resources();
        var asked = context.parameters(VolumeAction.Parameters.class);
        PlacedVolume volume = asked.instance()
                .map(instance -> PlacedVolume.attachedTo(
                        resources,
                        resources.require(GuestKinds.WORKER_INSTANCE, instance).spec()))
                .flatMap(attached -> attached.stream().findFirst())
                .orElseGet(() -> PlacedVolume.find(resources, asked.volume()));
        String name = asked.snapshot();
        String id = "s" + context.operation().substring(0, 8);
        if (action == VolumeAction.ROLL_BACK) {
            id += "r" + context.spec().attempt(); // another attempt replaces other data
        } else if (volume.hasSnapshot(id)) {
            return "snapshot " + name;
        }
        if (action == VolumeAction.ROLL_BACK && volume.hasSnapshot(id)) {
            // A rollback that is repeated later could discard new writes.
            awaitRollback(() -> broker.resume(context, STEP, volume.location().node(), 0));
            return rolledBack(context, volume, name);
        }
        if (context.isResumed()
                && action == VolumeAction.DELETE_SNAPSHOT
                && volume.snapshots().stream().noneMatch(each -> each.name().equals(name))) {
            return "snapshot " + name;
        }
        List<PlacedVolume> volumes = action.check(resources, asked, new TransactionBuilder(resources.view()));
        VolumeRequest.Builder request = VolumeRequest.newBuilder()
                .setVolume(volumes.getFirst().id())
                .addAllFurtherVolumes(
                        volumes.stream().skip(1).map(PlacedVolume::id).toList());
        switch (action) {
            case SNAPSHOT -> {
                start(context, volume, request.setTakeSnapshot(id)).awaitEnd();
                commands.run(context, "record", new RecordSnapshot(volumes, id, Optional.of(name)));
            }
            case ROLL_BACK -> {
                context.log("Rolling back %s. The present data goes to the trash."
                        .formatted(volumes.stream().map(PlacedVolume::name).collect(Collectors.joining(", "))));
                String target = VolumeAction.find(volumes.getFirst(), name).id();
                broker.start(
                                context,
                                "keep",
                                volume.location().node(),
                                NodeRequest.newBuilder().setVolume(request.setTakeSnapshot(id)))
                        .awaitEnd();
                commands.run(context, "keep", RollbackTrash.keep(volumes, id, asked));
                awaitRollback(() -> start(context, volume, request.setRollBack(target)));
                return rolledBack(context, volume, name);
            }
            case DELETE_SNAPSHOT -> {
                String old = VolumeAction.find(volumes.getFirst(), name).id();
                start(context, volume, request.setDeleteSnapshot(old)).awaitEnd();
                commands.run(context, "record", new RecordSnapshot(volumes, old, Optional.empty()));
            }
            case VERIFY -> start(context, volume, request.setVerify(true)).awaitEnd();
            case REPLICATE -> start(context, volume, request.setReplicate(true)).awaitEnd();
        }
        return name.isEmpty() ? "volume " + volume.name() : "snapshot " + name;
    }

    /** A rollback to what an earlier one has replaced is the restore of that entry. */
    private String rolledBack(JobContext context, PlacedVolume volume, String name) throws InterruptedException {
        Optional<String> restored = VolumeAction.find(volume, name).trash();
        if (restored.isPresent()) {
            commands.run(context, "restored", RollbackTrash.close(restored.get()));
        }
        return restored.isPresent() ? "the data from the trash" : "snapshot " + name;
    }

    private static void awaitRollback(Attach request) throws InterruptedException {
        try {
            request.run().awaitEnd();
        } catch (ProblemException e) {
            if (!List.of(NodeRequestBroker.DISCONNECTED, NodeRequestBroker.RESTARTED)
                    .contains(e.problem().code())) {
                throw e;
            }
            throw new ProblemException(new Problem.Failed(
                    "outcome_unknown",
                    "Its worker restarted or does not answer. If it had begun the rollback,"
                            + " it finishes it, and the newer data is in the trash."));
        }
    }

    private JobRequest start(JobContext context, PlacedVolume volume, VolumeRequest.Builder request)
            throws InterruptedException {
        return broker.start(
                context,
                STEP,
                volume.location().node(),
                NodeRequest.newBuilder().setVolume(request));
    }

    /**
     * Records that a snapshot was taken or, without a name, deleted.
     *
     * @param volumes as they were when their worker was asked
     */
    private record RecordSnapshot(List<PlacedVolume> volumes, String id, Optional<String> name) implements Command {

        @Override
        public Kind kind() {
            return GuestKinds.VOLUME;
        }

        @Override
        public String verb() {
            return name.isPresent() ? "snapshot" : "delete-snapshot";
        }

        @Override
        public CommandPlan plan(CommandContext context) {
            TransactionBuilder builder = context.newTransaction();
            volumes.forEach(before -> update(before, context, builder));
            return CommandPlan.of(
                    builder,
                    volumes.getFirst().resource().key(),
                    "name " + volumes.getFirst().name());
        }

        private void update(PlacedVolume before, CommandContext context, TransactionBuilder builder) {
            PlacedVolume volume = PlacedVolume.find(context.resources(), before.id());
            List<VolumeSpec.VolumeSnapshot> all = new ArrayList<>(volume.snapshots());
            all.removeIf(each -> each.id().equals(id));
            if (name.isPresent()) {
                VolumeAction.SNAPSHOT.check(context.resources(), volume, name.get(), builder);
                if (!volume.location().copy().equals(before.location().copy())) {
                    throw CommandPreconditions.conflict(
                            "volume_moved",
                            "The volume moved to another worker meanwhile. Take the snapshot" + " again.");
                }
                all.add(new VolumeSpec.VolumeSnapshot(
                        id,
                        name.get(),
                        context.now(),
                        volume.spec().bytes(),
                        volume.location().failovers()));
            }
            builder.update(volume.resource(), volume.spec().withSnapshots(all));
        }
    }
}
