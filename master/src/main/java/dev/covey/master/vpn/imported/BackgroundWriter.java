package dev.covey.master.vpn.imported;

import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ActiveMasterForwarder;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandActor;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.model.ProblemException;
import dev.covey.model.cluster.access.AccessRole;
import dev.covey.model.json.Json;
import dev.covey.runtime.ids.IdGenerator;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/**
 * Writes down what a master has noticed while it served a subscription, without delaying the answer. A standby forwards
 * the write. One that fails is dropped, because the user's next request tries again. Thread-safe.
 */
public final class BackgroundWriter {

    private static final Logger LOG = LoggerFactory.getLogger(BackgroundWriter.class);
    private static final CommandActor ACTOR = new CommandActor("master", AccessRole.ADMIN);

    /** Keeps apps from filling the queue of commands. */
    private static final int MAX_WRITES = 64;

    private final CommandExecutor executor;
    private final ActiveMasterForwarder forwarder;
    private final Executor background;
    private final IdGenerator ids;
    private final Semaphore writes = new Semaphore(MAX_WRITES);

    /**
     * One kind of write.
     *
     * @param path of the endpoint that standbys call
     * @param command reads the body of that call
     */
    public record Note(String path, String summary, Function<JsonNode, Command> command) {}

    /** Creates a writer that works on {@code background}. */
    public BackgroundWriter(
            CommandExecutor executor, ActiveMasterForwarder forwarder, Executor background, IdGenerator ids) {
        this.executor = executor;
        this.forwarder = forwarder;
        this.background = background;
        this.ids = ids;
    }

    /** Returns the endpoint that standbys call. */
    public ApiEndpoint endpoint(Note note) {
        var doc = new EndpointDoc(
                "subscription",
                note.summary(),
                EndpointDoc.Payload.of("application/json"),
                204,
                EndpointDoc.Payload.NONE);
        return ApiEndpoint.writes(
                RequestMethod.POST, note.path(), AccessLevel.ADMIN, doc.forNodes(), call -> handle(note, call));
    }

    /** Starts a write, unless too many are under way. Never waits. */
    public void start(Note note, Object body) {
        if (writes.tryAcquire()) {
            background.execute(() -> write(note, body));
        }
    }

    /** Writes and waits, if this master is the active one and not too many writes are under way. */
    public void writeIfActive(Note note, Object body) {
        if (executor.live().leadership().leadershipState().isActive() && writes.tryAcquire()) {
            write(note, body);
        }
    }

    private ApiResponse handle(Note note, ApiCall call) {
        return executor.finish(call, note.command().apply(call.request().json()));
    }

    private void write(Note note, Object body) {
        try {
            ApiCall call = ApiCall.internal(ACTOR, RequestMethod.POST, note.path(), Json.bytes(body), ids);
            var _ = executor.live().leadership().leadershipState().isActive()
                    ? Optional.of(handle(note, call))
                    : forwarder.forward(call);
        } catch (ProblemException e) {
            LOG.debug("a write to {} was dropped", note.path(), e);
        } finally {
            writes.release();
        }
    }
}
