package dev.covey.master.vpn.imported;

import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ActiveMasterForwarder;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandActor;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.model.Kind;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.cluster.access.AccessRole;
import dev.covey.model.json.Json;
import dev.covey.model.vpn.UserSpec;
import dev.covey.model.vpn.UserStatus;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.resource.TransactionBuilder;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records, on any master, that a user has fetched an imported subscription URL. If the write fails, the user's next
 * request tries again. Thread-safe.
 */
public final class LinkUseRecorder {
    private static final Logger LOG = LoggerFactory.getLogger(LinkUseRecorder.class);
    private static final String PATH = "/v1/subscription-relay/imported-url";
    private static final CommandActor ACTOR = new CommandActor("master", AccessRole.ADMIN);

    /** Keeps apps from filling the queue of commands. */
    private static final int MAX_WRITES = 64;

    private final CommandExecutor executor;
    private final ActiveMasterForwarder forwarder;
    private final Executor background;
    private final IdGenerator ids;
    private final Semaphore writes = new Semaphore(MAX_WRITES);

    private record RecordUse(String user) implements Command {
        @Override
        public Kind kind() {
            return VpnKinds.USER;
        }

        @Override
        public String verb() {
            return "record-imported-url";
        }

        @Override
        public boolean isAudited() {
            return false;
        }

        @Override
        public CommandPlan plan(CommandContext context) {
            Resource<UserSpec, UserStatus> found = context.resources().require(VpnKinds.USER, user);
            TransactionBuilder builder =
                    context.newTransaction().expect(found.key().specRow(), found.revision());
            ImportedUse.LINK
                    .record(context.resources().view(), found.spec(), context.now())
                    .ifPresent(builder::put);
            return CommandPlan.of(builder, found.key(), "");
        }
    }

    /** Creates a recorder that writes on {@code background}. */
    public LinkUseRecorder(
            CommandExecutor executor, ActiveMasterForwarder forwarder, Executor background, IdGenerator ids) {
        this.executor = executor;
        this.forwarder = forwarder;
        this.background = background;
        this.ids = ids;
    }

    /** Returns the endpoint that standbys call. */
    public ApiEndpoint endpoint() {
        var doc = new EndpointDoc(
                "subscription",
                "For masters: records the use of an imported subscription URL.",
                EndpointDoc.Payload.of("application/json"),
                204,
                EndpointDoc.Payload.NONE);
        return ApiEndpoint.writes(RequestMethod.POST, PATH, AccessLevel.ADMIN, doc.forNodes(), this::handle);
    }

    /** Starts a write unless a recent use is recorded. Never waits. */
    public void used(Resource<UserSpec, UserStatus> user) {
        boolean due = ImportedUse.LINK
                .record(
                        executor.reader().local().view(),
                        user.spec(),
                        executor.live().time().instant())
                .isPresent();
        if (due && writes.tryAcquire()) {
            background.execute(() -> write(user.id()));
        }
    }

    private ApiResponse handle(ApiCall call) {
        return executor.finish(
                call, new RecordUse(call.request().json().path("user").asString("")));
    }

    private void write(String user) {
        try {
            ApiCall call = ApiCall.internal(ACTOR, RequestMethod.POST, PATH, Json.bytes(Map.of("user", user)), ids);
            var _ = executor.live().leadership().leadershipState().isActive()
                    ? Optional.of(handle(call))
                    : forwarder.forward(call);
        } catch (ProblemException e) {
            LOG.debug("the use of the imported subscription URL of user {} was not recorded", user, e);
        } finally {
            writes.release();
        }
    }
}
