package dev.covey.master.elastic.projects;

import dev.covey.master.platform.health.ConditionType;
import dev.covey.master.platform.health.HealthContext;
import dev.covey.master.platform.health.HealthFinding;
import dev.covey.master.platform.health.HealthRule;
import dev.covey.master.platform.operations.OperationHistory;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.HealthCondition.Impact;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.elastic.ProjectSpec;
import dev.covey.runtime.resource.Resources;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;

/** What can be wrong with a project itself. Its services and volumes have conditions of their own. */
public final class ProjectHealthRule {
    private static final ConditionType SERVICE_MISSING = ConditionType.lasting("project_incomplete", Impact.WARNING);

    /** The end of the operation has an event already. */
    private static final ConditionType OPERATION_FAILED = ConditionType.of("project_operation_failed", Impact.ADVICE);

    private static final Duration FAILURE_SHOWN = Duration.ofDays(1);

    /** The rule for projects. */
    public static final HealthRule RULE = HealthRule.forEach(ElasticKinds.PROJECT, ProjectHealthRule::inspect);

    private ProjectHealthRule() {}

    private static Stream<HealthFinding> inspect(Resource<ProjectSpec, NoStatus> project, HealthContext context) {
        Resources resources = context.resources();
        OperationHistory history = OperationHistory.of(
                resources,
                each -> project.name().equals(each.spec().parameters().get(ProjectSpec.PARAMETER)));
        return Stream.concat(
                project.spec().services().entrySet().stream()
                        .filter(service -> !resources.exists(CoreKinds.CLUSTER, service.getValue()))
                        .map(Map.Entry::getKey)
                        .sorted()
                        .limit(1)
                        .filter(_ -> ProjectOperations.running(resources, project.name())
                                .findAny()
                                .isEmpty())
                        .map(service -> SERVICE_MISSING
                                .on(project, "Project '%s' lacks its service '%s'.".formatted(project.name(), service))
                                .because("The service was deleted.")
                                .withRemedy("Deploy the project again.")),
                history
                        .failure()
                        .filter(_ -> history.newest()
                                .orElseThrow()
                                .meta()
                                .createdAt()
                                .plus(FAILURE_SHOWN)
                                .isAfter(context.time()))
                        .stream()
                        .map(why -> OPERATION_FAILED
                                .on(project, "The last operation on project '%s' failed.".formatted(project.name()))
                                .because(why)));
    }
}
