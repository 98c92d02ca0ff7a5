package dev.covey.master.elastic.projects;

import dev.covey.master.elastic.control.ProjectVersion;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.operations.JobContext;
import dev.covey.master.platform.operations.StartOperation;
import dev.covey.model.Key;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.OperationSpec;
import dev.covey.model.cluster.OperationStatus;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.elastic.ProjectSpec;
import dev.covey.runtime.resource.Resources;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/** What the operations on a project share. Only one of them runs at a time. */
final class ProjectOperations {

    private ProjectOperations() {}

    /** Returns the unfinished operations on the project with this name. */
    static Stream<Resource<OperationSpec, OperationStatus>> running(Resources resources, String project) {
        return resources.list(CoreKinds.OPERATION).stream()
                .filter(operation ->
                        project.equals(operation.spec().parameters().get(ProjectSpec.PARAMETER)))
                .filter(operation -> operation
                        .status()
                        .filter(status -> status.attempt() == operation.spec().attempt()
                                && status.state().ended())
                        .isEmpty());
    }

    /** Refuses while another operation than the one with this id works on a project. */
    static void requireIdle(Resources resources, String project, String self) {
        running(resources, project)
                .filter(operation -> !operation.id().equals(self))
                .findFirst()
                .ifPresent(operation -> {
                    throw CommandPreconditions.conflict(
                            "project_busy",
                            "Project '%s' is busy. Wait, or run 'covey operation cancel %s'."
                                    .formatted(project, operation.name()));
                });
    }

    /** Refuses a command with these losses, unless its caller has confirmed them. */
    static void requireConfirmed(CommandContext context, List<String> losses) {
        if (!losses.isEmpty() && !context.dataLoss().confirmed()) {
            throw new ProblemException(new Problem.DestroysData(losses));
        }
    }

    /** Plans the start of an operation. Its parameters must name the project in {@link ProjectSpec#PARAMETER}. */
    static CommandPlan start(CommandContext context, String id, String type, String project, Record parameters) {
        requireIdle(context.resources(), project, id);
        CommandPlan plan = new StartOperation(id, type, project, parameters).plan(context);
        plan.builder().expectUnchanged(Key.specPrefix(CoreKinds.OPERATION));
        return plan;
    }

    /** Refuses to retry an operation if its project has been deployed since it was started. */
    static void requireNewest(JobContext job, Resources resources, String project) {
        requireIdle(resources, project, job.operation());
        Instant started =
                resources.require(CoreKinds.OPERATION, job.operation()).meta().createdAt();
        boolean superseded = job.spec().attempt() > 1
                && resources.named(ElasticKinds.PROJECT, project).stream()
                        .flatMap(found -> ProjectVersion.list(resources.view(), found.id()).stream())
                        .anyMatch(version -> version.createdAt().isAfter(started)
                                && !version.attempt().isEmpty()
                                && !version.attempt().startsWith(job.operation()));
        if (superseded) {
            throw failed("superseded", "The project has been deployed since. Repeat the command instead.");
        }
    }

    static ProblemException failed(String code, String why) {
        return new ProblemException(new Problem.Failed(code, why.strip()));
    }
}
