package dev.covey.master.api.resource;

import dev.covey.master.api.door.Call;
import dev.covey.master.api.door.Endpoint;
import dev.covey.master.api.http.Response;
import dev.covey.master.api.live.Kinds;
import dev.covey.master.api.read.Reader;
import dev.covey.master.api.read.Reading;
import dev.covey.master.api.shape.Live;
import dev.covey.master.api.shape.ViewContext;
import dev.covey.master.command.Actor;
import dev.covey.master.command.Command;
import dev.covey.master.command.Commands;
import dev.covey.master.command.Done;
import dev.covey.master.command.Moment;
import dev.covey.model.Key;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.json.Json;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** Runs commands and reads for API endpoints and renders the results as responses. Thread-safe. */
public final class Desk {

    private static final long LONGEST_SECONDS = 15;

    private final Reader reader;
    private final Live live;
    private final Commands commands;

    /** Creates an executor on top of a store reader and a command runner. */
    public Desk(Reader reader, Live live, Commands commands) {
        this.reader = reader;
        this.live = live;
        this.commands = commands;
    }

    /** Returns the view to answer a call from. */
    Reading reading(Call call) {
        return reader.reading(call.request());
    }

    Reader reader() {
        return reader;
    }

    /** Returns the runtime state that is not in the store. */
    Live live() {
        return live;
    }

    /** Returns a response with one resource and its ETag. */
    Response show(Reading reading, Resource<?, ?> resource) {
        Record shape = new ViewContext(reading, live).of(resource);
        return reading.mark(Response.json(shape)).with("ETag", etag(resource.revision()));
    }

    /** Evaluates a dry run against the latest confirmed state. Waits for a bounded time. */
    <T> T ask(Call call, Actor actor, Function<Moment, T> question) {
        return await(call, commands.ask(actor, question));
    }

    /** Runs a command as the caller. Waits for a bounded time. */
    Done done(Call call, Command command) {
        return done(call, call.caller().actor(), command);
    }

    /** Runs a command as the given actor. Waits for a bounded time. */
    Done done(Call call, Actor actor, Command command) {
        return await(call, commands.run(actor, call.asked(), command));
    }

    /** Waits for a stage to complete. A timeout is reported as an unknown outcome. */
    static <T extends @Nullable Object> T await(Call call, CompletionStage<T> stage) {
        try {
            return stage.toCompletableFuture().get(LONGEST_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ProblemException(new Problem.Unknown(call.requestId()));
        } catch (TimeoutException e) {
            throw new ProblemException(new Problem.Unknown(call.requestId()));
        } catch (ExecutionException e) {
            throw unwrapped(e);
        }
    }

    /** Returns the exception that a stage failed with. */
    private static RuntimeException unwrapped(ExecutionException e) {
        Throwable cause = e.getCause();
        while (cause != null && cause.getCause() != null && !(cause instanceof ProblemException)) {
            cause = cause.getCause();
        }
        return cause instanceof RuntimeException known ? known : new IllegalStateException(e);
    }

    /** Runs a command and responds with the updated resource. */
    Response change(Call call, Command command) {
        return shown(200, call, done(call, command));
    }

    /** Runs a command and responds with the updated resource and the given secret field. */
    Response change(Call call, Command command, String secretName, String secret) {
        return shown(200, call, done(call, command).showing(secret), secretName);
    }

    /** Runs a command and responds 201 with the created resource. */
    Response make(Call call, Command command) {
        return shown(201, call, done(call, command));
    }

    /**
     * Runs a command and responds 201 with the created resource and its secret, shown only once.
     */
    Response make(Call call, Command command, String secretName) {
        return shown(201, call, done(call, command), secretName);
    }

    /** Runs a command and responds 201 with the created resource and the given secret field. */
    Response make(Call call, Command command, String secretName, String secret) {
        return shown(201, call, done(call, command).showing(secret), secretName);
    }

    /** Runs a command that starts asynchronous work and responds 202. */
    Response accept(Call call, Command command) {
        Done done = done(call, command);
        Response response = shown(202, call, done);
        return done.subject().map(key -> response.with("Location", path(key))).orElse(response);
    }

    private static String path(Key key) {
        return Endpoint.SELF + "/" + key.kind().plural() + "/" + key.id();
    }

    /** Runs a command and responds without a body. */
    Response finish(Call call, Command command) {
        Done done = done(call, command);
        return written(Response.empty(), call, done);
    }

    /** Returns a response with the resource that a command changed. */
    Response shown(int status, Call call, Done done) {
        return shown(status, call, done, "");
    }

    private Response shown(int status, Call call, Done done, String secretName) {
        var resources = reader.local();
        Optional<? extends Resource<?, ?>> resource =
                done.subject().flatMap(key -> Kinds.one(resources, key));
        if (resource.isEmpty()) {
            // The resource was deleted since, or its history was compacted: report only the
            // revision.
            return written(
                    Response.json(Json.object().put("revision", done.revision())), call, done);
        }
        ObjectNode shape = Json.tree(new ViewContext(resources, live).of(resource.get()));
        done.secret().ifPresent(secret -> shape.put(secretName, secret));
        return written(Response.json(status, shape), call, done)
                .with("ETag", etag(resource.get().revision()));
    }

    /** Adds the revision and request id headers to a write's response. */
    static Response written(Response response, Call call, Done done) {
        return response.with(Reading.REVISION, String.valueOf(done.revision()))
                .with(Call.REQUEST_ID, call.requestId());
    }

    private static String etag(long revision) {
        return "\"" + revision + "\"";
    }
}
