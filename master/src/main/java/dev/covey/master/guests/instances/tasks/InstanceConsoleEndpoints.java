package dev.covey.master.guests.instances.tasks;

import static dev.covey.master.platform.api.ApiEndpoint.SELF;

import dev.covey.master.guests.groups.JobRun;
import dev.covey.master.guests.instances.InstanceFailure;
import dev.covey.master.guests.instances.MemberRequests;
import dev.covey.master.guests.instances.WorkerInstanceCheck;
import dev.covey.master.guests.placement.InstanceMigration;
import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.api.ForwardingPolicy;
import dev.covey.master.platform.api.QueryParameter;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.HttpErrors;
import dev.covey.master.platform.http.HttpRoute;
import dev.covey.master.platform.http.IntRange;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.master.platform.http.SseWriter;
import dev.covey.master.platform.operations.OperationView;
import dev.covey.master.platform.requests.NodeRequestBroker;
import dev.covey.model.FieldChecks;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.ShellWords;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.wire.request.MessageBytes;
import dev.covey.wire.v1.Connect;
import dev.covey.wire.v1.NodeRequest;
import dev.covey.wire.v1.NodeRequestInput;
import dev.covey.wire.v1.OpenConsole;
import dev.covey.wire.v1.ReadLog;
import dev.covey.wire.v1.Restart;
import dev.covey.wire.v1.RunCommand;
import dev.covey.wire.v1.Size;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * REST endpoints for running instances: logs, exec, consoles, restart and snapshot. The active master relays the
 * worker's output.
 */
public final class InstanceConsoleEndpoints {

    private static final String TAG = "instances";
    private static final String ONE = SELF + "/instances/{instance}";
    private static final String COMMANDS = ONE + "/commands";
    private static final int MAX_WORDS = 256;
    private static final int LARGEST_TERMINAL = 1_000;
    private static final QueryParameter FAILED = QueryParameter.flag("failed", "Reads the log of its last failure.");

    private final CommandExecutor executor;
    private final NodeRequestBroker broker;
    private final IdGenerator ids;
    private final Map<String, Running> running = new ConcurrentHashMap<>();

    /** A running exec or console session. Only the actor who started it may send input. */
    private record Running(String actor, NodeRequestBroker.ActiveRequest begun) {}

    /** Creates the endpoints. */
    public InstanceConsoleEndpoints(CommandExecutor executor, NodeRequestBroker broker, IdGenerator ids) {
        this.executor = executor;
        this.broker = broker;
        this.ids = ids;
    }

    /** Returns the endpoints. */
    public List<ApiEndpoint> endpoints() {
        return List.of(
                new ApiEndpoint(
                        HttpRoute.of(RequestMethod.GET, ONE + "/log"),
                        AccessLevel.VIEWER,
                        ForwardingPolicy.ACTIVE,
                        EndpointDoc.reads(TAG, "Streams an instance's log.", SseWriter.TYPE)
                                .with(LogQuery.LINES, LogQuery.FOLLOW, FAILED),
                        this::log),
                ApiEndpoint.writes(
                        RequestMethod.POST,
                        COMMANDS,
                        AccessLevel.OPERATOR,
                        new EndpointDoc(
                                TAG,
                                "Runs a command in an instance.",
                                EndpointDoc.Payload.of(RunCommandRequest.class),
                                200,
                                EndpointDoc.Payload.of(SseWriter.TYPE)),
                        this::run),
                ApiEndpoint.writes(
                        RequestMethod.POST,
                        COMMANDS + "/{command}",
                        AccessLevel.OPERATOR,
                        new EndpointDoc(
                                        TAG,
                                        "Sends input to a running command or an open console.",
                                        EndpointDoc.Payload.of(TerminalInputRequest.class),
                                        204,
                                        EndpointDoc.Payload.NONE)
                                .withoutPlan(),
                        this::type),
                ApiEndpoint.writes(
                        RequestMethod.POST,
                        ONE + "/console",
                        AccessLevel.OPERATOR,
                        new EndpointDoc(
                                TAG,
                                "Opens a virtual machine's console, which takes input like a" + " command.",
                                EndpointDoc.Payload.of(OpenConsoleRequest.class),
                                200,
                                EndpointDoc.Payload.of(SseWriter.TYPE)),
                        this::console),
                ApiEndpoint.writes(
                        RequestMethod.POST,
                        ONE + "/connections",
                        AccessLevel.OPERATOR,
                        new EndpointDoc(
                                TAG,
                                "Connects to a container's port or to the input of a run. It takes input like a command.",
                                EndpointDoc.Payload.of(ConnectRequest.class),
                                200,
                                EndpointDoc.Payload.of(SseWriter.TYPE)),
                        this::connect),
                ApiEndpoint.writes(
                        RequestMethod.POST,
                        ONE + ":restart",
                        AccessLevel.OPERATOR,
                        EndpointDoc.noContent(
                                TAG, "Restarts an instance. A member of an elastic cluster is drained first."),
                        this::restart),
                ApiEndpoint.writes(
                        RequestMethod.POST,
                        ONE + "/snapshots",
                        AccessLevel.OPERATOR,
                        new EndpointDoc(
                                TAG,
                                "Creates an image from an instance's disk.",
                                EndpointDoc.Payload.of(CreateSnapshotRequest.class),
                                202,
                                EndpointDoc.Payload.of(OperationView.class)),
                        this::snapshot));
    }

    private ApiResponse log(ApiCall call) {
        ReadLog.Builder what = LogQuery.of(call);
        Optional<InstanceFailure> failure = failure(call);
        Optional<JobRun> ended = endedRun(call);
        if (failure.isPresent()) {
            return failureLog(failure.get(), what);
        }
        NodeRequestBroker.ActiveRequest request = ended.map(run -> broker.ask(
                        run.node(),
                        NodeRequest.newBuilder().setInstance(run.instance()).setReadLog(what)))
                .orElseGet(() -> ask(call, NodeRequest.newBuilder().setReadLog(what)));
        return ApiResponse.stream(SseWriter.TYPE, out -> new InstanceOutputRelay(request, new SseWriter(out)).pass());
    }

    /** The container of a run is deleted when it ends, but its log stays on its worker. */
    private Optional<JobRun> endedRun(ApiCall call) {
        Resources resources = executor.reader().local();
        String instance = call.variable("instance");
        return JobRun.find(resources.view(), instance)
                .filter(run -> !run.node().isEmpty()
                        && resources.named(GuestKinds.INSTANCE, instance).isEmpty());
    }

    /** Returns the failure whose log is meant: on request, or because the instance is gone. */
    private Optional<InstanceFailure> failure(ApiCall call) {
        Resources resources = executor.reader().local();
        String instance = call.variable("instance");
        boolean requested = FAILED.isSet(call);
        Optional<InstanceFailure> failure = InstanceFailure.find(resources.view(), instance);
        if (requested && failure.isEmpty()) {
            throw new ProblemException(new Problem.Conflict(
                    "not_failed", "No such instance failed within a day. See 'covey instance" + " failures'."));
        }
        return failure.filter(_ -> requested
                || resources.list(GuestKinds.INSTANCE).stream()
                        .noneMatch(each ->
                                each.id().equals(instance) || each.name().equalsIgnoreCase(instance)));
    }

    /** The reason is shown even if the worker cannot provide the log. */
    private ApiResponse failureLog(InstanceFailure failure, ReadLog.Builder what) {
        String summary = "Instance '%s' failed on '%s' at %s. Its status then: %s"
                .formatted(
                        failure.name(),
                        failure.nodeName(),
                        failure.at().truncatedTo(ChronoUnit.SECONDS),
                        failure.reason());
        try {
            NodeRequestBroker.ActiveRequest request = broker.ask(
                    failure.node(),
                    NodeRequest.newBuilder().setInstance(failure.id()).setReadLog(what));
            return ApiResponse.stream(
                    SseWriter.TYPE,
                    out -> new InstanceOutputRelay(request, new SseWriter(out))
                            .note(summary)
                            .pass());
        } catch (ProblemException e) {
            throw new ProblemException(new Problem.Failed(
                    "log_unavailable", summary + " " + e.problem().message()));
        }
    }

    private NodeRequestBroker.ActiveRequest ask(ApiCall call, NodeRequest.Builder nodeRequest) {
        Resource<InstanceSpec, InstanceStatus> instance =
                executor.reader().local().find(GuestKinds.INSTANCE, call.variable("instance"));
        WorkerInstanceCheck.expect(instance);
        String node = instance.status().map(InstanceStatus::node).orElse("");
        if (node.isEmpty()) {
            throw new ProblemException(new Problem.Conflict(
                    "not_placed",
                    "Instance '%s' is not scheduled on a worker yet. See 'covey instance explain %s'."
                            .formatted(instance.name(), ShellWords.lastArgument(instance.name()))));
        }
        return broker.ask(node, nodeRequest.setInstance(instance.id()));
    }

    private void requireAdminForNode(ApiCall call) {
        Resources resources = executor.reader().local();
        InstanceSpec instance =
                resources.find(GuestKinds.INSTANCE, call.variable("instance")).spec();
        MemberRequests.requireAdminForNode(resources, instance, call.caller().actor());
    }

    private ApiResponse run(ApiCall call) {
        var body = call.body(RunCommandRequest.class);
        List<String> command = body.command();
        int columns = body.columns().orElse(0);
        int rows = body.rows().orElse(0);
        FieldChecks.require(!command.isEmpty(), "command", "must name a program.");
        FieldChecks.maxCount("command", command.size(), MAX_WORDS);
        command.forEach(word -> FieldChecks.require(
                InstanceSpec.isText(word), "command", "has an argument that is too long or invalid."));
        RunCommand.Builder what = RunCommand.newBuilder().addAllCommand(command);
        if (columns > 0 && rows > 0) {
            what.setTerminal(size(columns, rows));
        }
        requireAdminForNode(call);
        var _ = executor.execute(call, new RecordInstanceExec(call.variable("instance"), command.getFirst()));
        return attach(call, NodeRequest.newBuilder().setRunCommand(what));
    }

    private ApiResponse console(ApiCall call) {
        boolean vnc = call.body(OpenConsoleRequest.class).type() == ConsoleType.VNC;
        requireAdminForNode(call);
        var _ = executor.execute(call, new RecordConsoleAccess(call.variable("instance"), vnc));
        return attach(
                call,
                NodeRequest.newBuilder().setOpenConsole(OpenConsole.newBuilder().setVnc(vnc)));
    }

    private ApiResponse connect(ApiCall call) {
        Optional<Integer> port = call.body(ConnectRequest.class).port();
        port.ifPresent(number -> FieldChecks.that(number >= 1 && number <= 65_535, "port", "from 1 to 65535", number));
        var instance = executor.reader().local().find(GuestKinds.INSTANCE, call.variable("instance"));
        FieldChecks.require(
                port.isPresent()
                        || instance.spec()
                                .owner()
                                .filter(InstanceSpec.Owner::isJob)
                                .isPresent(),
                "port",
                "is required, unless the instance is a run.");
        requireAdminForNode(call);
        call.endDryRun("The connection is opened.");
        // The start of a run is recorded already.
        port.ifPresent(number ->
                executor.execute(call, new RecordInstanceExec(instance.id(), "a connection to port " + number)));
        return attach(
                call, NodeRequest.newBuilder().setConnect(Connect.newBuilder().setPort(port.orElse(0))));
    }

    /** Starts a request that takes input, and streams its output. */
    private ApiResponse attach(ApiCall call, NodeRequest.Builder nodeRequest) {
        NodeRequestBroker.ActiveRequest request = ask(call, nodeRequest);
        String id = ids.id();
        running.put(id, new Running(call.caller().actor().name(), request));
        return ApiResponse.stream(SseWriter.TYPE, out -> {
            try {
                new InstanceOutputRelay(request, new SseWriter(out)).begin(id).pass();
            } finally {
                running.remove(id);
            }
        });
    }

    private static Size.Builder size(int columns, int rows) {
        return Size.newBuilder().setColumns(columns).setRows(rows);
    }

    private ApiResponse type(ApiCall call) {
        NodeRequestBroker.ActiveRequest request = Optional.ofNullable(running.get(call.variable("command")))
                .filter(one -> one.actor().equals(call.caller().actor().name()))
                .map(Running::begun)
                .orElseThrow(HttpErrors::noSuchPath);
        var body = call.body(TerminalInputRequest.class);
        Optional<String> input = body.input();
        boolean end = body.end().orElse(false);
        int columns = body.columns().orElse(0);
        int rows = body.rows().orElse(0);
        if (columns > 0 && rows > 0) {
            sendInput(request, NodeRequestInput.newBuilder().setSize(size(columns, rows)));
        }
        input.ifPresent(text -> sendInput(request, MessageBytes.inputMessage(bytes(text))));
        if (end) {
            sendInput(request, NodeRequestInput.newBuilder().setEndOfInput(true));
        }
        return ApiResponse.empty();
    }

    private static byte[] bytes(String input) {
        try {
            return Base64.getDecoder().decode(input);
        } catch (IllegalArgumentException e) {
            throw new ProblemException(new Problem.Invalid("input", "must be base64."));
        }
    }

    /** Sends input to a command; drops it if the command has exited. */
    private static void sendInput(NodeRequestBroker.ActiveRequest request, NodeRequestInput.Builder what) {
        try {
            var _ = request.stream().send(what.build());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private ApiResponse snapshot(ApiCall call) {
        var body = call.body(CreateSnapshotRequest.class);
        requireAdminForNode(call);
        StartSnapshot start = new StartSnapshot(ids.id(), call.variable("instance"), body.name());
        return executor.accept(call, start);
    }

    private ApiResponse restart(ApiCall call) {
        Resources resources = executor.reader().local();
        Resource<InstanceSpec, InstanceStatus> instance =
                resources.find(GuestKinds.INSTANCE, call.variable("instance"));
        requireAdminForNode(call);
        MemberRequests.requireNoJob(instance);
        if (MemberRequests.isBalanced(resources, instance.spec())) {
            return executor.finish(call, new RestartMember(instance.id()));
        }
        InstanceMigration.requireNone(resources, instance, new TransactionBuilder(resources.view()));
        call.endDryRun("The instance is restarted.");
        ask(call, NodeRequest.newBuilder().setRestart(Restart.getDefaultInstance()))
                .close();
        return ApiResponse.empty();
    }

    /**
     * The request to run the command.
     *
     * @param command The program and its arguments.
     * @param columns Width of the terminal. With rows, it gives the command a terminal or resizes it.
     * @param rows Height of the terminal.
     */
    record RunCommandRequest(
            List<String> command,
            @IntRange(min = 1, max = LARGEST_TERMINAL) Optional<Integer> columns,
            @IntRange(min = 1, max = LARGEST_TERMINAL) Optional<Integer> rows) {}

    /**
     * The request to connect to a container.
     *
     * @param port Its TCP port. Without one, the connection leads to the input of a run that takes input.
     */
    record ConnectRequest(@IntRange(min = 1, max = 65_535) Optional<Integer> port) {}

    /** The consoles of a virtual machine. */
    enum ConsoleType {
        SERIAL,
        VNC
    }

    /**
     * The request to open a console.
     *
     * @param type The serial port, which a later viewer takes over, or the display as RFB.
     */
    record OpenConsoleRequest(ConsoleType type) {}

    /**
     * The terminal input in a request.
     *
     * @param input base64
     * @param end Closes the command's input.
     * @param columns Width of the terminal. With rows, it gives the command a terminal or resizes it.
     * @param rows Height of the terminal.
     */
    record TerminalInputRequest(
            Optional<String> input,
            Optional<Boolean> end,
            @IntRange(min = 1, max = LARGEST_TERMINAL) Optional<Integer> columns,
            @IntRange(min = 1, max = LARGEST_TERMINAL) Optional<Integer> rows) {
        @Override
        public String toString() {
            return "TerminalInputRequest[redacted]";
        }
    }

    /**
     * The request to create a snapshot.
     *
     * @param name The name of the new image.
     */
    record CreateSnapshotRequest(String name) {}
}
