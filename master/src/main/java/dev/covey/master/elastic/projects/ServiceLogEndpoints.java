package dev.covey.master.elastic.projects;

import dev.covey.master.cluster.settings.FleetEndpoints;
import dev.covey.master.elastic.clusters.ApplicationEndpoints;
import dev.covey.master.elastic.settings.ApplicationKind;
import dev.covey.master.guests.logs.LogFilter;
import dev.covey.master.guests.logs.LogScope;
import dev.covey.master.guests.logs.LogSearch;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.QueryParameter;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.trash.TrashRows;
import dev.covey.model.FieldChecks;
import dev.covey.model.Key;
import dev.covey.model.catalog.KindCatalog;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.runtime.resource.Resources;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Serves the logs of elastic clusters, services, jobs and projects. */
public record ServiceLogEndpoints(LogSearch search) {
    static final String OF_CLUSTER = FleetEndpoints.ONE + "/logs";
    static final String OF_PROJECT = ApiEndpoint.SELF + "/projects/{project}/logs";

    private static final QueryParameter SERVICES =
            QueryParameter.text("services", "The names of some of its services, separated by commas. Default: all.");

    /** Returns the endpoints. */
    public List<ApiEndpoint> endpoints() {
        return List.of(
                search.endpoint(
                        OF_CLUSTER,
                        LogFilter.doc("clusters", "an elastic cluster's present and earlier instances"),
                        ServiceLogEndpoints::ofCluster),
                search.endpoint(
                        OF_PROJECT,
                        LogFilter.doc("projects", "a project's services").with(SERVICES),
                        ServiceLogEndpoints::ofProject),
                ofApplication(ApplicationKind.SERVICE),
                ofApplication(ApplicationKind.JOB));
    }

    private ApiEndpoint ofApplication(ApplicationKind kind) {
        return search.endpoint(
                "%1$s/%2$ss/{%2$s}/logs".formatted(ApiEndpoint.SELF, kind.noun()),
                LogFilter.doc("clusters", "a %s's present and earlier instances".formatted(kind.noun())),
                (call, resources) -> scope(
                        resources,
                        List.of(inTrash(kind, call, resources)
                                .orElseGet(() -> ApplicationEndpoints.find(kind, call, resources)
                                        .id()))));
    }

    /** Returns the id of the last deleted service or job with a call's name, unless the name is in use again. */
    private static Optional<String> inTrash(ApplicationKind kind, ApiCall call, Resources resources) {
        String name = call.variable(kind.noun());
        return resources.named(CoreKinds.CLUSTER, name).isPresent()
                ? Optional.empty()
                : TrashRows.entriesWith(resources, CoreKinds.CLUSTER)
                        .filter(entry ->
                                entry.name().equals(name) && entry.spec().sort().equals(kind.noun()))
                        .max(Comparator.comparing(entry -> entry.meta().createdAt()))
                        .flatMap(entry -> KindCatalog.parseKey(entry.spec().subject()))
                        .map(Key::id);
    }

    private static LogScope ofCluster(ApiCall call, Resources resources) {
        var cluster = resources.require(CoreKinds.CLUSTER, FleetEndpoints.id(call));
        if (ElasticSpec.of(cluster.spec())
                .filter(spec -> !spec.shape().inCloud())
                .isEmpty()) {
            throw CommandPreconditions.conflict(
                    "no_logs", "Only an elastic cluster that runs on workers has logs that Covey can read.");
        }
        return scope(resources, List.of(cluster.id()));
    }

    private static LogScope ofProject(ApiCall call, Resources resources) {
        Map<String, String> services = new TreeMap<>(resources
                .find(ElasticKinds.PROJECT, call.variable("project"))
                .spec()
                .services());
        List<String> wanted =
                SERVICES.of(call).map(names -> List.of(names.split(","))).orElse(List.copyOf(services.keySet()));
        wanted.forEach(name -> FieldChecks.that(
                services.containsKey(name), SERVICES.name(), "one of " + String.join(", ", services.keySet()), name));
        return scope(resources, wanted.stream().map(services::get).toList());
    }

    private static LogScope scope(Resources resources, List<String> clusters) {
        Stream<LogScope.PlainLog> accessLogs = resources.list(ElasticKinds.LOAD_BALANCER).stream()
                .filter(balancer -> clusters.contains(balancer.spec().cluster())
                        && balancer.spec().drain().isEmpty()
                        && resources
                                .get(
                                        ElasticKinds.ELASTIC_CLUSTER,
                                        balancer.spec().cluster())
                                .filter(cluster -> cluster.spec()
                                        .definition()
                                        .listener()
                                        .backend()
                                        .accessLog())
                                .isPresent())
                .flatMap(balancer -> resources
                        .get(CoreKinds.NODE, balancer.spec().node())
                        .stream()
                        .map(node -> new LogScope.PlainLog("access@" + node.name(), node.id(), balancer.id(), true)));
        return LogScope.ofClusters(resources, clusters, accessLogs);
    }
}
