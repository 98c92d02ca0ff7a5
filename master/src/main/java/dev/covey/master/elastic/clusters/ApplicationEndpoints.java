package dev.covey.master.elastic.clusters;

import dev.covey.master.cluster.settings.ClusterView;
import dev.covey.master.elastic.settings.ApplicationKind;
import dev.covey.master.elastic.settings.RolloutOverride;
import dev.covey.master.guests.instances.InstanceView;
import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.api.EndpointHandler;
import dev.covey.master.platform.api.ListHandler;
import dev.covey.master.platform.api.ReadResult;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.HttpErrors;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.master.platform.kinds.SettingsPatcher;
import dev.covey.master.platform.operations.OperationView;
import dev.covey.model.DisplayNames;
import dev.covey.model.FieldChecks;
import dev.covey.model.FlattenedFields;
import dev.covey.model.Resource;
import dev.covey.model.cluster.ClusterSpec;
import dev.covey.model.cluster.ClusterStatus;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.elastic.RolloutPolicy;
import dev.covey.runtime.resource.Resources;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * REST endpoints for the services or the jobs. They find an elastic cluster by its name, refuse the fields that do not
 * apply to its kind, and leave the rest to the handler of {@code /v1/clusters}. Thread-safe.
 */
public final class ApplicationEndpoints {

    /** The rows are those of clusters, so the same scope of a token covers them. */
    private static final String TAG = "clusters";

    private static final List<String> COMMON_FIELDS = List.of("name", "labels", "login");

    private final ApplicationKind kind;
    private final CommandExecutor executor;
    private final ListHandler lists;
    private final ElasticClusterHandler handler;
    private final SettingsPatcher<?> settings;
    private final String all;
    private final String one;

    /** Creates the endpoints of one kind. */
    public ApplicationEndpoints(
            ApplicationKind kind, CommandExecutor executor, ListHandler lists, ElasticClusterHandler handler) {
        this.kind = kind;
        this.executor = executor;
        this.lists = lists;
        this.handler = handler;
        settings = new SettingsPatcher<>(kind.settings());
        all = "%s/%ss".formatted(ApiEndpoint.SELF, kind.noun());
        one = "%s/{%s}".formatted(all, kind.noun());
    }

    /** Returns the endpoints. */
    public List<ApiEndpoint> endpoints() {
        boolean job = kind == ApplicationKind.JOB;
        return List.of(
                ApiEndpoint.live(
                        all,
                        AccessLevel.VIEWER,
                        EndpointDoc.pages(TAG, summary("Lists %ss."), ClusterView.class),
                        call -> lists.of(
                                call,
                                new ListHandler.ListedKind(CoreKinds.CLUSTER, ClusterView.class, kind::includes))),
                ApiEndpoint.live(
                        one,
                        AccessLevel.VIEWER,
                        EndpointDoc.reads(
                                TAG,
                                summary("Returns a %s, with its versions, its runs and its rollout."),
                                ClusterView.class),
                        this::get),
                write(
                        RequestMethod.POST,
                        all,
                        new EndpointDoc(
                                        TAG,
                                        summary("Creates a %s."),
                                        EndpointDoc.Payload.of(
                                                job ? CreateJobRequest.class : CreateServiceRequest.class),
                                        202,
                                        EndpointDoc.Payload.of(OperationView.class))
                                .creating(),
                        this::create),
                write(
                        RequestMethod.PATCH,
                        one,
                        EndpointDoc.takes(
                                        TAG,
                                        summary(
                                                "Updates a %s. Returns 202 and an operation if the change starts a rollout or a pull."),
                                        job ? UpdateJobRequest.class : UpdateServiceRequest.class,
                                        ClusterView.class)
                                .conditional()
                                .orOperation(),
                        this::change),
                write(
                        RequestMethod.DELETE,
                        one,
                        EndpointDoc.noContent(TAG, summary("Deletes a %s. Its volumes are kept."))
                                .conditional(),
                        call -> handler.delete(call, find(call))),
                write(
                        RequestMethod.POST,
                        one + ":rollback",
                        EndpointDoc.takes(
                                        TAG,
                                        summary(
                                                "Returns a %s to an earlier version. Answers 202 and an operation unless nothing changes."),
                                        ElasticClusterHandler.RollbackRequest.class,
                                        ClusterView.class)
                                .conditional()
                                .orOperation(),
                        call -> handler.rollBack(call, find(call).id())),
                write(
                        RequestMethod.POST,
                        one + ":run",
                        EndpointDoc.creates(
                                TAG,
                                summary("Runs a command once in a new container of a %s. Its runs show the outcome."),
                                ElasticClusterHandler.StartRunRequest.class,
                                InstanceView.class),
                        call -> handler.run(call, find(call).id())));
    }

    private static ApiEndpoint write(RequestMethod method, String path, EndpointDoc doc, EndpointHandler handler) {
        return ApiEndpoint.writes(method, path, AccessLevel.OPERATOR, doc, handler);
    }

    private String summary(String text) {
        return text.replace("%s", kind.noun());
    }

    private ApiResponse get(ApiCall call) {
        ReadResult result = executor.reading(call);
        return executor.show(result, find(kind, call, result.resources()));
    }

    private ApiResponse create(ApiCall call) {
        ObjectNode json = call.request().json();
        settings.rejectUnknownFields(json, COMMON_FIELDS);
        FieldChecks.require(json.hasNonNull("image"), "image", "is required.");
        return handler.create(call, json.put("job", kind == ApplicationKind.JOB));
    }

    private ApiResponse change(ApiCall call) {
        List<String> others = new ArrayList<>(COMMON_FIELDS);
        if (kind == ApplicationKind.SERVICE) {
            others.add(RolloutOverride.FIELD);
        }
        settings.rejectUnknownFields(call.request().json(), others);
        return handler.change(call, find(call).id());
    }

    private Resource<ClusterSpec, ClusterStatus> find(ApiCall call) {
        return find(kind, call, executor.reader().local());
    }

    /** Returns the service or job that a call's path names, or refuses the call. */
    public static Resource<ClusterSpec, ClusterStatus> find(ApplicationKind kind, ApiCall call, Resources resources) {
        String name = call.variable(kind.noun());
        var found = resources.get(CoreKinds.CLUSTER, name).or(() -> resources.named(CoreKinds.CLUSTER, name));
        return found.filter(kind::includes).orElseThrow(() -> {
            String other = found.flatMap(each -> ElasticSpec.of(each.spec()))
                    .map(spec ->
                            " That is the name of a %s.".formatted(spec.shape().noun()))
                    .orElse("");
            return HttpErrors.noSuchResource("There is no %s '%s'.%s"
                    .formatted(kind.noun(), DisplayNames.abbreviated(name, DisplayNames.MAX_LENGTH), other));
        });
    }

    /**
     * The request fields that are not settings.
     *
     * @param labels Labels to set; null removes one.
     * @param login The secret with the user name and password for the image's registry; empty for anonymous access.
     *     Default: the login of the present image, if that is from the same registry.
     */
    record ApplicationFields(Map<String, Optional<String>> labels, Optional<String> login) {}

    /**
     * Documents the request to create a service.
     *
     * @param name A name that no other service, job or cluster has.
     */
    record CreateServiceRequest(
            String name,
            @FlattenedFields ApplicationFields fields,
            @FlattenedFields ApplicationKind.ServiceSettings settings) {}

    /**
     * Documents the request to update a service.
     *
     * @param name A new name.
     * @param rolloutOverride Changes to rollout that hold only for the roll-out of this version.
     */
    record UpdateServiceRequest(
            Optional<String> name,
            @FlattenedFields ApplicationFields fields,
            @FlattenedFields ApplicationKind.ServiceSettings settings,
            Optional<RolloutPolicy> rolloutOverride) {}

    /**
     * Documents the request to create a job.
     *
     * @param name A name that no other service, job or cluster has.
     */
    record CreateJobRequest(
            String name,
            @FlattenedFields ApplicationFields fields,
            @FlattenedFields ApplicationKind.JobSettings settings) {}

    /**
     * Documents the request to update a job.
     *
     * @param name A new name.
     */
    record UpdateJobRequest(
            Optional<String> name,
            @FlattenedFields ApplicationFields fields,
            @FlattenedFields ApplicationKind.JobSettings settings) {}
}
