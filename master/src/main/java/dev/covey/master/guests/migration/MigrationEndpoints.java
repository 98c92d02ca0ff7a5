package dev.covey.master.guests.migration;

import dev.covey.master.guests.instances.WorkerInstanceCheck;
import dev.covey.master.guests.placement.InstanceMigration;
import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.http.IntRange;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.master.platform.operations.OperationView;
import dev.covey.master.platform.operations.StartOperation;
import dev.covey.model.FieldChecks;
import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.resource.Resources;
import java.util.List;
import java.util.Optional;

/** The REST endpoint that migrates an instance. */
public record MigrationEndpoints(CommandExecutor executor, IdGenerator ids) {

    private static final long MIN_BYTES_PER_SECOND = 100_000;

    /** Returns the endpoints. */
    public List<ApiEndpoint> endpoints() {
        return List.of(ApiEndpoint.writes(
                RequestMethod.POST,
                ApiEndpoint.SELF + "/instances/{instance}:migrate",
                AccessLevel.OPERATOR,
                new EndpointDoc(
                        "instances",
                        "Moves an instance and its volumes to another worker.",
                        EndpointDoc.Payload.of(MigrateInstanceRequest.class),
                        202,
                        EndpointDoc.Payload.of(OperationView.class)),
                call -> executor.accept(
                        call,
                        new StartMigration(
                                ids.id(), call.variable("instance"), call.body(MigrateInstanceRequest.class)))));
    }

    /**
     * Returns the command that starts a migration to the node with this id.
     *
     * @throws ProblemException if the instance cannot go there now
     */
    public static Command checkedMigration(
            Resources resources, Resource<WorkerInstanceSpec, InstanceStatus> instance, String node, String operation) {
        String target = new MigrationChecks(resources, instance).target(node);
        return new StartMigration(
                operation,
                instance.id(),
                new MigrateInstanceRequest(Optional.of(target), Optional.empty(), Optional.empty()));
    }

    /**
     * The request to migrate an instance.
     *
     * @param node The target. Default: the scheduler chooses.
     * @param maxBytesPerSecond Limits the copy of each disk, and that of the memory.
     * @param maxPauseSeconds The migration of a container fails instead of stopping it for longer.
     */
    record MigrateInstanceRequest(
            Optional<String> node,
            Optional<Long> maxBytesPerSecond,
            @IntRange(min = 1, max = 86_400) Optional<Integer> maxPauseSeconds) {}

    private record StartMigration(String id, String instance, MigrateInstanceRequest request) implements Command {

        @Override
        public Kind kind() {
            return CoreKinds.OPERATION;
        }

        @Override
        public String verb() {
            return "migrate";
        }

        @Override
        public CommandPlan plan(CommandContext context) {
            Resources resources = context.resources();
            WorkerInstanceCheck.expect(resources.find(GuestKinds.INSTANCE, instance));
            var found = resources.find(GuestKinds.WORKER_INSTANCE, instance);
            request.maxBytesPerSecond()
                    .ifPresent(rate -> FieldChecks.range("maxBytesPerSecond", rate, MIN_BYTES_PER_SECOND, 1L << 40));
            InstanceMigration.requireNone(resources, found, context.newTransaction());
            String target =
                    new MigrationChecks(resources, found).target(request.node().orElse(""));
            return new StartOperation(
                            id,
                            MigrationJob.TYPE,
                            found.name(),
                            new MigrationJob.Parameters(
                                    found.id(),
                                    Optional.of(target),
                                    request.maxBytesPerSecond(),
                                    request.maxPauseSeconds()))
                    .plan(context);
        }
    }
}
