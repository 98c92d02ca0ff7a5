package dev.covey.master.instances;

import static dev.covey.master.platform.api.ApiEndpoint.SELF;

import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.api.ListHandler;
import dev.covey.master.platform.api.ReadResult;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.master.platform.http.ResourceList;
import dev.covey.model.Kind;
import dev.covey.model.Type;
import dev.covey.runtime.store.StoreView;
import java.util.List;

/** REST endpoints for listing instances and managing standalone ones. */
public final class InstanceEndpoints {

    private static final String TAG = "instances";
    private static final String ALL = SELF + "/instances";
    private static final String ONE = ALL + "/{instance}";

    private final CommandExecutor executor;
    private final ListHandler lists;
    private final StoreSealer seals;

    /** Creates the endpoints. */
    public InstanceEndpoints(CommandExecutor executor, ListHandler lists, StoreSealer seals) {
        this.executor = executor;
        this.lists = lists;
        this.seals = seals;
    }

    /** Returns the endpoints. */
    public List<ApiEndpoint> endpoints() {
        return List.of(
                ApiEndpoint.reads(
                        ALL,
                        AccessLevel.VIEWER,
                        EndpointDoc.pages(TAG, "Lists instances, by name.", InstanceView.class),
                        call -> lists.of(call, Kind.INSTANCE)),
                ApiEndpoint.reads(
                        SELF + "/instance-failures",
                        AccessLevel.VIEWER,
                        EndpointDoc.lists(
                                TAG, "Lists instances that failed within a day, newest first.", InstanceFailure.class),
                        this::failures),
                ApiEndpoint.writes(
                        RequestMethod.POST,
                        ALL,
                        AccessLevel.ADMIN,
                        EndpointDoc.creates(
                                TAG,
                                "Creates an instance.",
                                CreateInstance.CreateInstanceRequest.class,
                                InstanceView.class),
                        this::create),
                ApiEndpoint.reads(
                        ONE,
                        AccessLevel.VIEWER,
                        EndpointDoc.reads(TAG, "Returns an instance.", InstanceView.class),
                        this::get),
                ApiEndpoint.writes(
                        RequestMethod.PATCH,
                        ONE,
                        AccessLevel.ADMIN,
                        EndpointDoc.takes(
                                        TAG,
                                        "Changes an instance. status.applied lists what waits for a" + " restart.",
                                        ChangeInstance.UpdateInstanceRequest.class,
                                        InstanceView.class)
                                .conditional(),
                        this::change),
                ApiEndpoint.writes(
                        RequestMethod.DELETE,
                        ONE,
                        AccessLevel.ADMIN,
                        EndpointDoc.noContent(TAG, "Deletes an instance and its own disk, and detaches its volumes.")
                                .conditional(),
                        call -> executor.finish(call, new DeleteInstance(call.variable("instance"), call.ifMatch()))));
    }

    private ApiResponse failures(ApiCall call) {
        StoreView view = executor.reading(call).resources().view();
        return ApiResponse.json(new ResourceList<>(InstanceFailure.list(view), view.revision()));
    }

    private ApiResponse get(ApiCall call) {
        ReadResult result = executor.reading(call);
        return executor.show(result, result.resources().find(Type.INSTANCE, call.variable("instance")));
    }

    private ApiResponse create(ApiCall call) {
        return executor.create(call, new CreateInstance(call.body(CreateInstance.CreateInstanceRequest.class), seals));
    }

    private ApiResponse change(ApiCall call) {
        var body = call.body(ChangeInstance.UpdateInstanceRequest.class);
        return executor.change(call, new ChangeInstance(call.variable("instance"), call.ifMatch(), body, seals));
    }
}
