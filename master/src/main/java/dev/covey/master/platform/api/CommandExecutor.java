package dev.covey.master.platform.api;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandActor;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPreview;
import dev.covey.master.platform.command.CommandResult;
import dev.covey.master.platform.command.CommandRunner;
import dev.covey.master.platform.http.ApiResponse;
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

/** Runs commands and reads for API endpoints and renders the results as responses. Thread-safe. */
public final class CommandExecutor {

    private static final long MAX_SECONDS = 15;

    private final StoreReader reader;
    private final LiveState live;
    private final CommandRunner commands;

    /** Creates an executor on top of a store reader and a command runner. */
    public CommandExecutor(StoreReader reader, LiveState live, CommandRunner commands) {
        this.reader = reader;
        this.live = live;
        this.commands = commands;
    }

    /** Returns the view to answer a call from. */
    public ReadResult reading(ApiCall call) {
        return reader.reading(call.request());
    }

    public StoreReader reader() {
        return reader;
    }

    /** Returns the runtime state that is not in the store. */
    public LiveState live() {
        return live;
    }

    /** Returns a response with one resource and its ETag. */
    public ApiResponse show(ReadResult result, Resource<?, ?> resource) {
        Record shape = new ViewContext(result, live).of(resource);
        return result.mark(ApiResponse.json(shape)).with("ETag", etag(resource.revision()));
    }

    /** Evaluates a dry run against the latest confirmed state. Waits for a bounded time. */
    public <T> T dryRun(ApiCall call, CommandActor actor, Function<CommandContext, T> question) {
        return await(call, commands.dryRun(actor, question));
    }

    /** Runs a command as the caller. Waits for a bounded time. */
    public CommandResult execute(ApiCall call, Command command) {
        return execute(call, call.caller().actor(), command);
    }

    /**
     * Runs a command as the given actor. Waits for a bounded time. In a dry run it does not return: the router answers
     * with the command's plan.
     */
    public CommandResult execute(ApiCall call, CommandActor actor, Command command) {
        if (call.isDryRun()) {
            var preview = dryRun(call, actor, context -> CommandPreview.of(command, context));
            throw new DryRunEnd(PlanView.of(preview, live));
        }
        CommandResult result =
                await(call, commands.run(actor, call.idempotencyKey(), command, call.confirmsDataLoss()));
        if (result.repeated()) {
            result.subject().ifPresent(subject -> requireVisible(actor, subject));
        }
        return result;
    }

    /** A repeated request is not planned again, and its resource may have gone to another owner since. */
    private void requireVisible(CommandActor actor, Key subject) {
        boolean hidden = reader.local()
                .getIfReadable(subject.kind().type(), subject.id())
                .filter(resource -> !resource.spec().inTrash() && !actor.sees(resource))
                .isPresent();
        if (hidden) {
            throw new ProblemException(new Problem.NotFound(subject.kind(), subject.id()));
        }
    }

    /** Waits for a stage to complete. A timeout is reported as an unknown outcome. */
    public static <T extends @Nullable Object> T await(ApiCall call, CompletionStage<T> stage) {
        try {
            return stage.toCompletableFuture().get(MAX_SECONDS, TimeUnit.SECONDS);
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
    public ApiResponse change(ApiCall call, Command command) {
        return respond(200, call, execute(call, command));
    }

    /** Runs a command and responds with the updated resource and the given secret field. */
    public ApiResponse change(ApiCall call, Command command, String secretName, String secret) {
        return respond(200, call, execute(call, command).withSecret(secret), secretName);
    }

    /** Runs a command and responds 201 with the created resource. */
    public ApiResponse create(ApiCall call, Command command) {
        return respond(201, call, execute(call, command));
    }

    /** Runs a command and responds 201 with the created resource and its secret, shown only once. */
    public ApiResponse create(ApiCall call, Command command, String secretName) {
        return respond(201, call, execute(call, command), secretName);
    }

    /** Runs a command and responds 201 with the created resource and the given secret field. */
    public ApiResponse create(ApiCall call, Command command, String secretName, String secret) {
        return respond(201, call, execute(call, command).withSecret(secret), secretName);
    }

    /** Runs a command that starts asynchronous work and responds 202. */
    public ApiResponse accept(ApiCall call, Command command) {
        CommandResult commandResult = execute(call, command);
        ApiResponse response = respond(202, call, commandResult);
        return commandResult
                .subject()
                .map(key -> response.with("Location", path(key)))
                .orElse(response);
    }

    private static String path(Key key) {
        return ApiEndpoint.SELF + "/" + key.kind().plural() + "/" + key.id();
    }

    /** Runs a command and responds without a body. */
    public ApiResponse finish(ApiCall call, Command command) {
        CommandResult commandResult = execute(call, command);
        return withWriteHeaders(ApiResponse.empty(), call, commandResult);
    }

    /** Returns a response with the resource that a command changed. */
    public ApiResponse respond(int status, ApiCall call, CommandResult commandResult) {
        return respond(status, call, commandResult, "");
    }

    private ApiResponse respond(int status, ApiCall call, CommandResult commandResult, String secretName) {
        var resources = reader.local();
        Optional<? extends Resource<?, ?>> resource = commandResult
                .subject()
                .flatMap(key -> resources.getIfReadable(key.kind().type(), key.id()));
        Optional<Record> shown = resource.stream()
                .flatMap(new ViewContext(resources, live)::ifReadable)
                .findFirst();
        if (shown.isEmpty()) {
            // The resource was deleted since, or cannot be shown. The write has succeeded all the same.
            return withWriteHeaders(
                    ApiResponse.json(Json.object().put("revision", commandResult.revision())), call, commandResult);
        }
        Record view = shown.get();
        Object shape = commandResult
                .secret()
                .<Object>map(secret -> Json.tree(view).put(secretName, secret))
                .orElse(view);
        return withWriteHeaders(ApiResponse.json(status, shape), call, commandResult)
                .with("ETag", etag(resource.get().revision()));
    }

    /** Adds the revision and request id headers to a write's response. */
    public static ApiResponse withWriteHeaders(ApiResponse response, ApiCall call, CommandResult commandResult) {
        return response.with(ReadResult.REVISION, String.valueOf(commandResult.revision()))
                .with(ApiCall.REQUEST_ID, call.requestId());
    }

    private static String etag(long revision) {
        return "\"" + revision + "\"";
    }
}
