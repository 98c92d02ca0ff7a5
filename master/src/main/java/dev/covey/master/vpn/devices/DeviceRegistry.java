package dev.covey.master.vpn.devices;

import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ActiveMasterForwarder;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.command.CommandActor;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.cluster.access.AccessRole;
import dev.covey.model.json.Json;
import dev.covey.model.vpn.UserSpec;
import dev.covey.model.vpn.UserStatus;
import dev.covey.runtime.ids.IdGenerator;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records the devices that fetch subscriptions, on any master. A request from a known device does not wait. The active
 * master decides whether to admit a new device, so two devices cannot both take a user's last free slot. Thread-safe;
 * blocks for a bounded time.
 */
public final class DeviceRegistry {
    private static final Logger LOG = LoggerFactory.getLogger(DeviceRegistry.class);
    private static final String PATH = "/v1/subscription-relay/device";
    private static final String JSON = "application/json";
    private static final CommandActor ACTOR = new CommandActor("master", AccessRole.ADMIN);

    /** Keeps apps from filling the queue of commands. */
    private static final int MAX_WRITES = 64;

    private final CommandExecutor executor;
    private final ActiveMasterForwarder forwarder;
    private final Executor background;
    private final InstantSource time;
    private final IdGenerator ids;
    private final Semaphore writes = new Semaphore(MAX_WRITES);

    /**
     * Creates a registry.
     *
     * @param time cluster time
     */
    public DeviceRegistry(
            CommandExecutor executor,
            ActiveMasterForwarder forwarder,
            Executor background,
            InstantSource time,
            IdGenerator ids) {
        this.executor = executor;
        this.forwarder = forwarder;
        this.background = background;
        this.time = time;
        this.ids = ids;
    }

    /** Returns the endpoint that standbys call. */
    public ApiEndpoint endpoint() {
        var doc = new EndpointDoc(
                "subscription",
                "For masters: records a device.",
                EndpointDoc.Payload.of(JSON),
                204,
                EndpointDoc.Payload.NONE);
        return ApiEndpoint.writes(RequestMethod.POST, PATH, AccessLevel.ADMIN, doc.forNodes(), this::handle);
    }

    private ApiResponse handle(ApiCall call) {
        return executor.finish(
                call, Json.read(call.request().json(), RecordDevice.class).command());
    }

    /**
     * Returns a user's devices, with this one if there was room.
     *
     * @throws ProblemException if the device is new and the masters cannot decide now
     */
    public UserDevices register(Resource<UserSpec, UserStatus> user, DeviceInfo device) {
        RecordDevice request = new RecordDevice(user.id(), user.spec().subscriptionHash(), device);
        UserDevices local = UserDevices.of(executor.reader().local().view(), user.id());
        Optional<UserDevices.KnownDevice> known = local.find(device.id());
        if (known.isPresent()) {
            if (known.get().isOutdated(time.instant())) {
                background.execute(() -> write(request));
            }
            return local;
        }
        UserDevices confirmed = confirmed(user.id());
        if (confirmed.devices().size() >= user.spec().settings().deviceLimit().orElse(0)) {
            return confirmed;
        }
        if (!write(request)) {
            throw new ProblemException(new Problem.Unavailable("Cannot add a device now.", Duration.ofSeconds(1)));
        }
        return confirmed(user.id());
    }

    private UserDevices confirmed(String user) {
        return UserDevices.of(executor.reader().requireFresh().view(), user);
    }

    private boolean write(RecordDevice request) {
        if (!writes.tryAcquire()) {
            return false;
        }
        try {
            ApiCall call = ApiCall.internal(ACTOR, RequestMethod.POST, PATH, Json.bytes(request), ids);
            Optional<ApiResponse> response =
                    executor.live().leadership().leadershipState().isActive()
                            ? Optional.of(handle(call))
                            : forwarder.forward(call);
            return response.filter(answer -> answer.status() == 204).isPresent();
        } catch (ProblemException e) {
            LOG.debug("a device of user {} was not recorded", request.user(), e);
            return false;
        } finally {
            writes.release();
        }
    }
}
