package dev.covey.master.guests.volumes;

import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.api.ListHandler;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.master.platform.http.ResourceList;
import dev.covey.master.platform.kinds.KindEndpoints;
import dev.covey.master.platform.kinds.ResourceKind;
import dev.covey.master.platform.operations.OperationView;
import dev.covey.model.FieldChecks;
import dev.covey.model.KindDescription.Column;
import dev.covey.model.KindDescription.Verb;
import dev.covey.model.NoStatus;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.storage.PoolSpec;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.resource.Resources;
import java.util.List;
import java.util.Optional;

/** REST endpoints for storage pools. */
public record PoolEndpoints(CommandExecutor executor, KindEndpoints kinds, IdGenerator ids) {

    private static final String TAG = "pools";
    private static final String ALL = ApiEndpoint.SELF + "/pools";
    private static final String ONE = ALL + "/{pool}";

    /** Returns the endpoints. */
    public List<ApiEndpoint> endpoints() {
        return kinds.of(
                ResourceKind.of(GuestKinds.POOL, PoolView.class, PoolView::of)
                        .delete(
                                new Verb(
                                        "delete",
                                        "Deletes a pool that has no volumes.",
                                        "deleted",
                                        "The storage itself stays.",
                                        false),
                                (pool, change) -> change.delete(pool))
                        .columns(
                                "Manages storage pools for volumes.",
                                Column.of("Driver", "driver"),
                                Column.of("Source", "source"),
                                Column.of("Workers", "nodes")),
                ApiEndpoint.reads(
                        ApiEndpoint.SELF + "/pool-usage",
                        AccessLevel.VIEWER,
                        EndpointDoc.lists(TAG, "Lists how full each pool is on each worker.", PoolUsageView.class),
                        this::usage),
                ApiEndpoint.writes(
                        RequestMethod.POST,
                        ALL,
                        AccessLevel.ADMIN,
                        starts("Creates a pool on the workers that can use it.", CreatePoolRequest.class),
                        this::create),
                ApiEndpoint.writes(
                        RequestMethod.POST,
                        ONE + ":extend",
                        AccessLevel.ADMIN,
                        starts("Adds workers to a pool.", ExtendPoolRequest.class),
                        this::extend));
    }

    private static EndpointDoc starts(String summary, Class<?> request) {
        return new EndpointDoc(
                TAG, summary, EndpointDoc.Payload.of(request), 202, EndpointDoc.Payload.of(OperationView.class));
    }

    private ApiResponse usage(ApiCall call) {
        Resources resources = executor.reading(call).resources();
        return ApiResponse.json(new ResourceList<>(
                ListHandler.select(call, PoolUsageView.list(resources)),
                resources.view().revision()));
    }

    private ApiResponse create(ApiCall call) {
        var body = call.body(CreatePoolRequest.class);
        FieldChecks.name("name", body.name());
        if (executor.reader().local().named(GuestKinds.POOL, body.name()).isPresent()) {
            throw new ProblemException(new Problem.AlreadyExists(GuestKinds.POOL, body.name()));
        }
        return start(call, ids.id(), body.name(), new PoolSpec(body.driver(), body.source(), List.of()), body.nodes());
    }

    private ApiResponse extend(ApiCall call) {
        Resource<PoolSpec, NoStatus> pool = executor.reader().local().find(GuestKinds.POOL, call.variable("pool"));
        return start(
                call,
                pool.id(),
                pool.name(),
                pool.spec(),
                call.body(ExtendPoolRequest.class).nodes());
    }

    private ApiResponse start(ApiCall call, String pool, String name, PoolSpec spec, Optional<List<String>> nodes) {
        List<String> workers = nodes.orElse(List.of()).stream()
                .map(node -> VolumeMapping.workerWith(executor.reader().local(), Optional.empty(), node))
                .toList();
        return executor.accept(
                call, PoolJob.start(ids.id(), pool, name, new PoolSpec(spec.driver(), spec.source(), workers)));
    }

    /**
     * The request to create a storage pool.
     *
     * @param name Its name: up to 128 printable characters.
     * @param driver The kind of storage.
     * @param source An absolute path, VG/THINPOOL for LVM, or a ZFS dataset.
     * @param nodes The workers that must have it. Default: all that can use it.
     */
    record CreatePoolRequest(String name, PoolSpec.Driver driver, String source, Optional<List<String>> nodes) {}

    /**
     * The request to add workers to a pool.
     *
     * @param nodes The workers to add. Default: all that can use it.
     */
    record ExtendPoolRequest(Optional<List<String>> nodes) {}
}
