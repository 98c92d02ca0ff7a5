package dev.covey.master.api.resource;

import static dev.covey.master.api.door.Endpoint.SELF;

import dev.covey.master.api.door.Access;
import dev.covey.master.api.door.Call;
import dev.covey.master.api.door.Doc;
import dev.covey.master.api.door.Endpoint;
import dev.covey.master.api.door.Reach;
import dev.covey.master.api.http.HttpRoute;
import dev.covey.master.api.http.IntRange;
import dev.covey.master.api.http.Method;
import dev.covey.master.api.http.Refusals;
import dev.covey.master.api.http.Response;
import dev.covey.master.api.http.Sse;
import dev.covey.master.api.shape.OperationView;
import dev.covey.master.command.instances.EnterInstance;
import dev.covey.master.command.instances.OnWorker;
import dev.covey.master.command.instances.StartSnapshot;
import dev.covey.master.errand.Errands;
import dev.covey.master.rows.InstanceFailure;
import dev.covey.model.FieldChecks;
import dev.covey.model.InstanceSpec;
import dev.covey.model.InstanceStatus;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.Type;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.resource.Resources;
import dev.covey.wire.request.MessageBytes;
import dev.covey.wire.v1.Errand;
import dev.covey.wire.v1.ReadLog;
import dev.covey.wire.v1.Restart;
import dev.covey.wire.v1.RunCommand;
import dev.covey.wire.v1.Size;
import dev.covey.wire.v1.Told;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * REST endpoints for running instances: logs, exec, restart and snapshot. The active master relays
 * the worker's output.
 */
public final class InstanceConsole {

    private static final String TAG = "instances";
    private static final String ONE = SELF + "/instances/{instance}";
    private static final String COMMANDS = ONE + "/commands";
    private static final int MOST_LINES = 100_000;
    private static final int MOST_WORDS = 256;
    private static final int LARGEST_TERMINAL = 1_000;

    private final Desk desk;
    private final Errands errands;
    private final IdGenerator ids;
    private final Map<String, Running> running = new ConcurrentHashMap<>();

    /** A running exec session. Only the actor who started it may send input. */
    private record Running(String actor, Errands.Begun begun) {}

    /** Creates the endpoints. */
    public InstanceConsole(Desk desk, Errands errands, IdGenerator ids) {
        this.desk = desk;
        this.errands = errands;
        this.ids = ids;
    }

    /** Returns the endpoints. */
    public List<Endpoint> endpoints() {
        return List.of(
                new Endpoint(
                        HttpRoute.of(Method.GET, ONE + "/log"),
                        Access.VIEWER,
                        Reach.ACTIVE,
                        Doc.reads(
                                TAG,
                                "The last ?lines of its log; ?follow=true goes on; ?failed=true"
                                        + " reads that of its last failure.",
                                Sse.TYPE),
                        this::log),
                Endpoint.writes(
                        Method.POST,
                        COMMANDS,
                        Access.ADMIN,
                        new Doc(
                                TAG,
                                "Runs a command in an instance.",
                                Doc.Payload.of(RunCommandRequest.class),
                                200,
                                Doc.Payload.of(Sse.TYPE)),
                        this::run),
                Endpoint.writes(
                        Method.POST,
                        COMMANDS + "/{command}",
                        Access.ADMIN,
                        new Doc(
                                TAG,
                                "Sends input to a running command.",
                                Doc.Payload.of(TerminalInputRequest.class),
                                204,
                                Doc.Payload.NONE),
                        this::type),
                Endpoint.writes(
                        Method.POST,
                        ONE + ":restart",
                        Access.ADMIN,
                        Doc.does(TAG, "Restarts an instance."),
                        this::restart),
                Endpoint.writes(
                        Method.POST,
                        ONE + "/snapshots",
                        Access.ADMIN,
                        new Doc(
                                TAG,
                                "Creates an image from an instance's disk.",
                                Doc.Payload.of(CreateSnapshotRequest.class),
                                202,
                                Doc.Payload.of(OperationView.class)),
                        this::snapshot));
    }

    private Response log(Call call) {
        ReadLog.Builder what =
                ReadLog.newBuilder()
                        .setLines(lines(call.request().target().parameter("lines").orElse("100")))
                        .setFollow(call.request().target().flag("follow"));
        Optional<InstanceFailure> failure = failure(call);
        if (failure.isPresent()) {
            return failureLog(failure.get(), what);
        }
        Errands.Begun begun = ask(call, Errand.newBuilder().setReadLog(what));
        return Response.stream(Sse.TYPE, out -> new Speech(begun, new Sse(out)).pass());
    }

    /** Returns the failure whose log is meant: on request, or because the instance is gone. */
    private Optional<InstanceFailure> failure(Call call) {
        Resources resources = desk.reader().local();
        String instance = call.variable("instance");
        boolean requested = call.request().target().flag("failed");
        Optional<InstanceFailure> failure = InstanceFailure.find(resources.view(), instance);
        if (requested && failure.isEmpty()) {
            throw new ProblemException(
                    new Problem.Conflict(
                            "not_failed",
                            "No such instance failed within a day. See 'covey instance"
                                    + " failures'."));
        }
        return failure.filter(
                _ ->
                        requested
                                || resources.list(Type.INSTANCE).stream()
                                        .noneMatch(
                                                each ->
                                                        each.id().equals(instance)
                                                                || each.name()
                                                                        .equalsIgnoreCase(
                                                                                instance)));
    }

    /** The reason is shown even if the worker cannot provide the log. */
    private Response failureLog(InstanceFailure failure, ReadLog.Builder what) {
        String summary =
                "Instance '%s' failed on '%s' at %s. Its status then: %s"
                        .formatted(
                                failure.name(),
                                failure.nodeName(),
                                failure.at().truncatedTo(ChronoUnit.SECONDS),
                                failure.reason());
        try {
            Errands.Begun begun =
                    errands.ask(
                            failure.node(),
                            Errand.newBuilder().setInstance(failure.id()).setReadLog(what));
            return Response.stream(
                    Sse.TYPE, out -> new Speech(begun, new Sse(out)).note(summary).pass());
        } catch (ProblemException e) {
            throw new ProblemException(
                    new Problem.Failed("log_unavailable", summary + " " + e.problem().message()));
        }
    }

    private static int lines(String text) {
        FieldChecks.that(text.matches("[0-9]{1,6}"), "lines", "a number up to 100000", text);
        return Math.min(Integer.parseInt(text), MOST_LINES);
    }

    private Errands.Begun ask(Call call, Errand.Builder errand) {
        Resource<InstanceSpec, InstanceStatus> instance =
                desk.reader().local().find(Type.INSTANCE, call.variable("instance"));
        OnWorker.expect(instance);
        String node = instance.status().map(InstanceStatus::node).orElse("");
        if (node.isEmpty()) {
            throw new ProblemException(
                    new Problem.Conflict(
                            "not_placed",
                            "Instance '%s' is not scheduled on a worker yet. See 'covey instance explain %s'."
                                    .formatted(instance.name(), instance.name())));
        }
        return errands.ask(node, errand.setInstance(instance.id()));
    }

    private Response run(Call call) {
        var body = call.body(RunCommandRequest.class);
        List<String> command = body.command();
        int columns = body.columns().orElse(0);
        int rows = body.rows().orElse(0);
        FieldChecks.that(!command.isEmpty(), "command", "a program and its arguments", "");
        FieldChecks.maxCount("command", command.size(), MOST_WORDS);
        command.forEach(
                word ->
                        FieldChecks.that(
                                InstanceSpec.isText(word),
                                "command",
                                "short arguments",
                                "another"));
        RunCommand.Builder what = RunCommand.newBuilder().addAllCommand(command);
        if (columns > 0 && rows > 0) {
            what.setTerminal(size(columns, rows));
        }
        var _ = desk.done(call, new EnterInstance(call.variable("instance"), command.getFirst()));
        Errands.Begun begun = ask(call, Errand.newBuilder().setRunCommand(what));
        String id = ids.id();
        running.put(id, new Running(call.caller().actor().name(), begun));
        return Response.stream(
                Sse.TYPE,
                out -> {
                    try {
                        new Speech(begun, new Sse(out)).begin(id).pass();
                    } finally {
                        running.remove(id);
                    }
                });
    }

    private static Size.Builder size(int columns, int rows) {
        return Size.newBuilder().setColumns(columns).setRows(rows);
    }

    private Response type(Call call) {
        Errands.Begun begun =
                Optional.ofNullable(running.get(call.variable("command")))
                        .filter(one -> one.actor().equals(call.caller().actor().name()))
                        .map(Running::begun)
                        .orElseThrow(Refusals::noSuchPath);
        var body = call.body(TerminalInputRequest.class);
        Optional<String> input = body.input();
        boolean end = body.end().orElse(false);
        int columns = body.columns().orElse(0);
        int rows = body.rows().orElse(0);
        if (columns > 0 && rows > 0) {
            tell(begun, Told.newBuilder().setSize(size(columns, rows)));
        }
        input.ifPresent(text -> tell(begun, MessageBytes.inputMessage(bytes(text))));
        if (end) {
            tell(begun, Told.newBuilder().setEndOfInput(true));
        }
        return Response.empty();
    }

    private static byte[] bytes(String input) {
        try {
            return Base64.getDecoder().decode(input);
        } catch (IllegalArgumentException e) {
            throw new ProblemException(new Problem.Invalid("input", "base64", "something else"));
        }
    }

    /** Sends input to a command; drops it if the command has exited. */
    private static void tell(Errands.Begun begun, Told.Builder what) {
        try {
            var _ = begun.stream().send(what.build());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private Response snapshot(Call call) {
        var body = call.body(CreateSnapshotRequest.class);
        StartSnapshot start = new StartSnapshot(ids.id(), call.variable("instance"), body.name());
        return desk.accept(call, start);
    }

    private Response restart(Call call) {
        ask(call, Errand.newBuilder().setRestart(Restart.getDefaultInstance())).close();
        return Response.empty();
    }

    /** The request to run the command. */
    record RunCommandRequest(
            List<String> command,
            @IntRange(min = 1, max = LARGEST_TERMINAL) Optional<Integer> columns,
            @IntRange(min = 1, max = LARGEST_TERMINAL) Optional<Integer> rows) {}

    /**
     * The terminal input in a request.
     *
     * @param input base64
     */
    record TerminalInputRequest(
            Optional<String> input,
            Optional<Boolean> end,
            @IntRange(min = 1, max = LARGEST_TERMINAL) Optional<Integer> columns,
            @IntRange(min = 1, max = LARGEST_TERMINAL) Optional<Integer> rows) {}

    /** The request to create one snapshot. */
    record CreateSnapshotRequest(String name) {}
}
