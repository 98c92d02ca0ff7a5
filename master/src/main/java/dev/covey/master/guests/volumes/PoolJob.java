package dev.covey.master.guests.volumes;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.operations.JobCommandRunner;
import dev.covey.master.platform.operations.JobContext;
import dev.covey.master.platform.operations.OperationJob;
import dev.covey.master.platform.operations.StartOperation;
import dev.covey.master.platform.requests.NodeRequestBroker;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.PluralForms;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.ResourceMeta;
import dev.covey.model.StoredAt;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodePurpose;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.storage.PoolSpec;
import dev.covey.model.json.EnumNames;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.wire.v1.InspectPool;
import dev.covey.wire.v1.NodeRequest;
import dev.covey.wire.v1.PoolItem;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Tries a storage pool on workers, and records those that can use it. */
public record PoolJob(NodeRequestBroker broker, JobCommandRunner commands) implements OperationJob {

    private static final String TYPE = "pool-setup";
    private static final String CHECK = "Check the pool on the workers";

    /** The pool's id, and the spec that it is to have. */
    @StoredAt("parameters/pool")
    record Parameters(String pool, PoolSpec spec) {}

    /** Returns the command that starts the job. Without nodes in {@code wanted}, it tries all. */
    static Command start(String operation, String pool, String name, PoolSpec wanted) {
        return new StartOperation(operation, TYPE, name, new Parameters(pool, wanted));
    }

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public List<String> stages() {
        return List.of(CHECK);
    }

    @Override
    public boolean resumable() {
        return true;
    }

    @Override
    public String run(JobContext context) throws InterruptedException {
        context.stage(CHECK);
        Parameters asked = context.parameters(Parameters.class);
        String id = asked.pool();
        PoolSpec wanted = asked.spec();
        List<String> usable = new ArrayList<>(context.resources()
                .get(GuestKinds.POOL, id)
                .map(pool -> pool.spec().nodes())
                .orElse(List.of()));
        String lastFailure = "There is no ready worker.";
        for (Resource<NodeSpec, NodeStatus> node : candidates(context.resources(), wanted, usable)) {
            // Later workers must find the directory that the first one made, or nothing is shared.
            var inspect = InspectPool.newBuilder()
                    .setCreate(!wanted.isShared() || usable.isEmpty())
                    .setPool(PoolItem.newBuilder()
                            .setId(id)
                            .setDriver(EnumNames.of(wanted.driver()))
                            .setSource(wanted.source()));
            try {
                broker.start(
                                context,
                                "inspect",
                                node.id(),
                                NodeRequest.newBuilder().setInspectPool(inspect))
                        .awaitEnd();
                usable.add(node.id());
            } catch (ProblemException e) {
                context.step();
                lastFailure = "Worker '%s' cannot use the pool. %s"
                        .formatted(node.name(), e.problem().message());
                if (!wanted.nodes().isEmpty()) {
                    throw CommandPreconditions.conflict("pool_unusable", lastFailure);
                }
                context.log(lastFailure);
            }
        }
        if (usable.isEmpty()) {
            throw CommandPreconditions.conflict("pool_unusable", lastFailure);
        }
        commands.run(
                context,
                "save",
                new SavePool(id, context.spec().subject(), new PoolSpec(wanted.driver(), wanted.source(), usable)));
        return "pool %s on %s".formatted(context.spec().subject(), PluralForms.count(usable.size(), "worker"));
    }

    private static List<Resource<NodeSpec, NodeStatus>> candidates(
            Resources resources, PoolSpec wanted, List<String> known) {
        return resources.list(CoreKinds.NODE).stream()
                .filter(node -> node.spec().serves(NodePurpose.INSTANCES) && !known.contains(node.id()))
                .filter(node -> wanted.nodes().isEmpty()
                        ? node.status()
                                .filter(status -> status.state() == NodeStatus.State.READY)
                                .isPresent()
                        : wanted.nodes().contains(node.id()))
                .sorted(Comparator.comparing(Resource::name))
                .toList();
    }

    private record SavePool(String id, String name, PoolSpec spec) implements Command {

        @Override
        public Kind kind() {
            return GuestKinds.POOL;
        }

        @Override
        public String verb() {
            return "set";
        }

        @Override
        public CommandPlan plan(CommandContext context) {
            TransactionBuilder builder = context.newTransaction();
            context.resources()
                    .get(GuestKinds.POOL, id)
                    .ifPresentOrElse(
                            old -> builder.update(
                                    old,
                                    new PoolSpec(
                                            spec.driver(),
                                            spec.source(),
                                            Stream.concat(old.spec().nodes().stream(), spec.nodes().stream())
                                                    .toList())),
                            () -> builder.create(ResourceMeta.first(id, name, context.now()), spec));
            return CommandPlan.of(builder, new Key(GuestKinds.POOL, id), "name " + name);
        }
    }
}
