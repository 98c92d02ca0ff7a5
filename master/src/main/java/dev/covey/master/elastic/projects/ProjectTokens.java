package dev.covey.master.elastic.projects;

import dev.covey.master.cluster.ApiBuilder;
import dev.covey.master.cluster.settings.FleetEndpoints;
import dev.covey.master.guests.groups.JobRun;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.StoreReader;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.model.Resource;
import dev.covey.model.ResourceSpec;
import dev.covey.model.ResourceStatus;
import dev.covey.model.Type;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.elastic.ProjectSpec;
import dev.covey.model.guests.GuestKinds;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Says what a token that is limited to a project may do besides the project's own requests. Thread-safe. */
record ProjectTokens(StoreReader reader) {

    /** Opens the endpoints to such tokens, given the path of all projects. */
    void admit(ApiBuilder api, String projects) {
        // The declaration of projects hides the others.
        api.admitProjectTokens(RequestMethod.GET, projects, (_, _) -> true);
        api.admitProjectTokens(RequestMethod.GET, projects + "/{project}", (_, _) -> true);
        String operation = ApiEndpoint.SELF + "/operations/{operation}";
        api.admitProjectTokens(RequestMethod.GET, operation, this::isOwnOperation);
        api.admitProjectTokens(RequestMethod.POST, operation + ":cancel", this::isOwnOperation);
        String instance = ApiEndpoint.SELF + "/instances/{instance}";
        api.admitProjectTokens(RequestMethod.GET, instance, this::isOwnInstance);
        api.admitProjectTokens(RequestMethod.GET, instance + "/log", this::isOwnInstance);
        api.admitProjectTokens(RequestMethod.GET, instance + "/logs", this::isOwnInstance);
        // A run reaches as much, and needs these for its input.
        api.admitProjectTokens(RequestMethod.POST, instance + "/connections", this::isOwnInstance);
        api.admitProjectTokens(RequestMethod.POST, instance + "/commands/{command}", this::isOwnInstance);
        api.admitProjectTokens(RequestMethod.GET, ServiceLogEndpoints.OF_CLUSTER, this::isOwnService);
        api.admitProjectTokens(
                RequestMethod.GET,
                ServiceLogEndpoints.OF_PROJECT,
                (call, project) -> find(ElasticKinds.PROJECT, call.variable("project"))
                        .filter(found -> found.name().equals(project))
                        .isPresent());
        api.admitProjectTokens(RequestMethod.GET, FleetEndpoints.ONE, this::isOwnService);
        api.admitProjectTokens(RequestMethod.POST, FleetEndpoints.ONE + ":run", this::isOwnService);
    }

    private boolean isOwnOperation(ApiCall call, String project) {
        return find(CoreKinds.OPERATION, call.variable("operation"))
                .filter(operation ->
                        project.equals(operation.spec().parameters().get(ProjectSpec.PARAMETER)))
                .isPresent();
    }

    private boolean isOwnService(ApiCall call, String project) {
        return services(project).contains(FleetEndpoints.id(call));
    }

    /** The container of a run is deleted when it has ended, but its log stays. */
    private boolean isOwnInstance(ApiCall call, String project) {
        String wanted = call.variable("instance");
        return find(GuestKinds.INSTANCE, wanted)
                .map(instance -> instance.spec()
                        .owner()
                        .filter(owner -> services(project).contains(owner.cluster()))
                        .isPresent())
                .orElseGet(() -> services(project).stream()
                        .flatMap(id -> JobRun.list(reader.local().view(), id).stream())
                        .anyMatch(run -> run.instance().equals(wanted)));
    }

    private Collection<String> services(String project) {
        return reader.local()
                .named(ElasticKinds.PROJECT, project)
                .map(found -> found.spec().services().values())
                .orElse(List.of());
    }

    private <S extends ResourceSpec, T extends ResourceStatus> Optional<Resource<S, T>> find(
            Type<S, T> type, String idOrName) {
        return reader.local().get(type, idOrName).or(() -> reader.local().named(type, idOrName));
    }
}
