package dev.covey.master.vpn.devices;

import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.api.ListHandler;
import dev.covey.master.platform.api.ReadResult;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.master.platform.http.ResourceList;
import dev.covey.master.platform.kinds.KindCommand;
import dev.covey.model.Resource;
import dev.covey.model.vpn.UserSpec;
import dev.covey.model.vpn.UserStatus;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.StoreView;
import java.time.Instant;
import java.util.List;

/** REST endpoints that list and forget a user's devices. */
public record DeviceEndpoints(CommandExecutor executor) {
    private static final String TAG = "users";
    private static final String USER = ApiEndpoint.SELF + "/users/{user}";

    /**
     * A device that has fetched a user's subscription.
     *
     * @param lastSeenAt Updated at most once a day.
     * @param allowed False for the newest devices after the limit was lowered.
     */
    public record DeviceView(
            String id, String system, String model, Instant firstSeenAt, Instant lastSeenAt, boolean allowed) {}

    /** Returns the endpoints. */
    public List<ApiEndpoint> endpoints() {
        return List.of(
                ApiEndpoint.reads(
                        USER + "/devices",
                        AccessLevel.VIEWER,
                        EndpointDoc.lists(TAG, "Lists a user's devices, oldest first.", DeviceView.class),
                        this::list),
                ApiEndpoint.writes(
                        RequestMethod.POST,
                        USER + "/devices/{device}:forget",
                        AccessLevel.SUPPORT,
                        EndpointDoc.noContent(TAG, "Forgets a device, which makes room for another."),
                        this::forget));
    }

    private ApiResponse list(ApiCall call) {
        ReadResult result = executor.reading(call);
        StoreView view = result.resources().view();
        Resource<UserSpec, UserStatus> user = result.resources().find(VpnKinds.USER, call.variable("user"));
        UserDevices all = UserDevices.of(view, user.id());
        List<String> allowed = all.allowed(user.spec().settings().deviceLimit().orElse(Integer.MAX_VALUE));
        List<DeviceView> views = all.devices().stream()
                .map(each -> new DeviceView(
                        each.info().id(),
                        each.info().system(),
                        each.info().model(),
                        each.firstSeenAt(),
                        each.lastSeenAt(),
                        allowed.contains(each.info().id())))
                .toList();
        return result.mark(ApiResponse.json(new ResourceList<>(ListHandler.select(call, views), view.revision())));
    }

    private ApiResponse forget(ApiCall call) {
        return executor.finish(call, forget(call.variable("user"), call.variable("device")));
    }

    /** Returns the command that forgets one of a user's devices. */
    public static Command forget(String idOrName, String deviceId) {
        return new KindCommand(VpnKinds.USER, "forget-device", context -> {
            StoreView view = context.resources().view();
            Resource<UserSpec, UserStatus> user = context.actor().find(context.resources(), VpnKinds.USER, idOrName);
            UserDevices all = UserDevices.of(view, user.id());
            UserDevices.KnownDevice device = all.find(deviceId)
                    .orElseThrow(() -> CommandPreconditions.conflict(
                            "unknown_device",
                            "User '%s' has no device with this id. List their devices again.".formatted(user.name())));
            TransactionBuilder builder = context.newTransaction();
            all.without(device).write(builder, view, user.id());
            return CommandPlan.of(
                    builder,
                    user.key(),
                    "device %s of %s".formatted(device.info().id(), user.name()));
        });
    }
}
