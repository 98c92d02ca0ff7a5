package dev.covey.agent.guests.docker;

import dev.covey.agent.guests.instances.InstanceException;
import dev.covey.agent.guests.instances.InstanceOperations;
import dev.covey.agent.guests.logs.LogCursor;
import dev.covey.agent.guests.logs.RawOutput;
import dev.covey.agent.platform.requests.NodeReplyStream;
import dev.covey.agent.platform.requests.TaskOutput;
import dev.covey.model.json.Json;
import dev.covey.runtime.process.RunningProgram;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import dev.covey.wire.v1.InstanceItem;
import dev.covey.wire.v1.Pull;
import dev.covey.wire.v1.ReadLog;
import dev.covey.wire.v1.RunCommand;
import dev.covey.wire.v1.SearchLogs;
import dev.covey.wire.v1.Size;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongFunction;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Reads logs, runs commands and exports images through the Docker Engine API. */
record DockerOperations(
        DockerEngine engine, DockerConnection access, RegistryPulls pulls, LogCollector logs, TaskRunner tasks)
        implements InstanceOperations {

    private static final long POLL_MILLIS = 500;
    private static final int CONNECT_MILLIS = 5_000;

    private static final Duration REAPING_TIME = Duration.ofMillis(100);

    /** To follow a log ends when its container does not run. */
    @Override
    public void readLog(String instance, ReadLog what, TaskOutput out) throws InstanceException {
        access.call("to read the instance's log", docker -> {
            logs.watch(instance);
            var query = SearchLogs.newBuilder()
                    .setInstance(logs.mostExactLog(instance))
                    .setLines(what.getLines());
            LogCursor cursor = new LogCursor(logs.archive(), query.build(), what.getVersion(), out::isDisconnected);
            Optional<Boolean> running = isRunning(docker, instance);
            if (running.isEmpty() && !cursor.hasLogs()) {
                throw new IOException("its worker has no log of it");
            }
            out.begun();
            RawOutput raw = new RawOutput(out);
            while (true) {
                logs.catchUp(instance);
                cursor.read(raw);
                raw.flush();
                if (!what.getFollow()
                        || !running.orElse(false)
                        || out.isDisconnected()
                        || Thread.currentThread().isInterrupted()) {
                    return null;
                }
                TaskRunner.pause(Duration.ofMillis(POLL_MILLIS));
                running = isRunning(docker, instance);
            }
        });
    }

    /** Returns empty if the container is gone. */
    private static Optional<Boolean> isRunning(DockerConnection docker, String instance) throws IOException {
        try {
            return Optional.of(ContainerStates.hasProcesses(
                    docker.inspect(instance).at("/State/Status").asString("")));
        } catch (EngineRequest.Refused e) {
            rethrowUnlessDeleted(e);
            return Optional.empty();
        }
    }

    /** Podman answers 500 instead of 404 if the container is deleted during the request. */
    private static void rethrowUnlessDeleted(EngineRequest.Refused refusal) throws IOException {
        if (!String.valueOf(refusal.getMessage()).contains("no such container")) {
            refusal.rethrowUnless(404);
        }
    }

    @Override
    public int run(String instance, RunCommand what, Input in, TaskOutput out) throws InstanceException {
        return access.call("to run a command in the instance", docker -> {
            String id = createExec(docker, instance, what);
            try (ExecStream command = ExecStream.ofCommand(access.connect(), id, what.hasTerminal())) {
                out.begun();
                if (what.hasTerminal()) {
                    resize(docker, id, what.getTerminal());
                }
                relay(command, in.stdin(size -> resize(docker, id, size)), out);
            }
            return docker.finishExec(id).path("ExitCode").asInt(0);
        });
    }

    @Override
    public void connect(String instance, int port, Input in, TaskOutput out) throws InstanceException {
        JsonNode container = access.call("to connect to the instance", docker -> docker.inspect(instance));
        if (!container.at("/State/Running").asBoolean(false)) {
            if (port != 0) {
                throw new InstanceException("The instance is not running.");
            }
            return; // a command need not read its input
        }
        try (ExecStream stream = port == 0
                ? ExecStream.ofContainer(access.connect(), DockerConnection.name(instance))
                : new ExecStream(open(container, port), false)) {
            out.begun();
            relay(stream, in.stdin(_ -> {}), out);
        } catch (IOException e) {
            throw new InstanceException("The connection to the instance has failed: %s.".formatted(e.getMessage()), e);
        }
    }

    private static SocketChannel open(JsonNode container, int port) throws IOException {
        String address = container.at("/NetworkSettings/Networks").findValuesAsString("IPAddress").stream()
                .filter(each -> !each.isEmpty())
                .findFirst()
                .orElseThrow(() -> new IOException("it has no address that its worker reaches"));
        SocketChannel channel = SocketChannel.open();
        try {
            channel.setOption(StandardSocketOptions.TCP_NODELAY, true)
                    .socket()
                    .connect(new InetSocketAddress(InetAddress.ofLiteral(address), port), CONNECT_MILLIS);
            return channel;
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }

    private void relay(ExecStream stream, InputStream typed, TaskOutput out) throws IOException {
        CountDownLatch ended = new CountDownLatch(1);
        try {
            tasks.execute(() -> forwardInput(stream, typed, ended, out));
            stream.copyOutput(out);
        } finally {
            ended.countDown();
        }
    }

    @Override
    public void checkRestart(InstanceItem instance) throws InstanceException {
        if (engine.hasRemains(instance.getId()) && engine.isOutdated(instance) && engine.hasAssignedImage(instance)) {
            engine.data().requireRoomToRebuild(instance.getId());
        }
    }

    @Override
    public void save(String instance, OutputStream to) throws InstanceException {
        engine.snapshot(instance, to);
    }

    @Override
    public void pull(Pull what, Path scratch, NodeReplyStream out) throws InstanceException {
        pulls.pull(what, scratch, out);
    }

    /** Runs a container's health command. Its output may hold secrets and may always differ, so no report has it. */
    static Optional<String> checkHealth(DockerConnection docker, InstanceItem instance, Clock clock)
            throws IOException {
        var exec = Map.of("Cmd", instance.getHealth().getCommandList(), "AttachStdout", true, "AttachStderr", true);
        String session = docker.container("POST", instance.getId(), "/exec")
                .body(exec)
                .json()
                .required("Id")
                .asString();
        Duration timeout = Duration.ofSeconds(instance.getHealth().getTimeoutSeconds());
        long since = clock.nanos();
        BooleanSupplier late = () -> clock.since(since).compareTo(timeout) > 0;
        try (InputStream output = docker.request("POST", "/exec/" + session + "/start")
                .body(Map.of("Detach", false))
                .timeout(EngineRequest.TIMEOUT.plus(timeout))
                .cancelWhen(late)
                .open()) {
            output.transferTo(OutputStream.nullOutputStream());
        } catch (IOException e) {
            if (!late.getAsBoolean()) {
                throw e;
            }
            kill(docker, session, instance.getId());
            return Optional.of("Its health command took more than %d s.".formatted(timeout.toSeconds()));
        }
        int code = docker.finishExec(session).path("ExitCode").asInt(-1);
        return Optional.of("Its health command fails with exit code %d.".formatted(code))
                .filter(_ -> code != 0);
    }

    /** No engine can end a command through its API, and a command outlives the connection that has started it. */
    private static void kill(DockerConnection docker, String session, String instance) throws IOException {
        JsonNode state = docker.finishExec(session);
        long first = docker.inspect(instance).at("/State/Pid").asLong(0);
        Optional<ProcessHandle> command = ProcessHandle.of(state.path("Pid").asLong(0))
                .filter(process -> state.path("Running").asBoolean(false) && isBeside(process.pid(), first));
        if (command.isPresent()) {
            // Its children go first, so that it reaps them. The first process of many images reaps no orphans.
            command.get().descendants().forEach(ProcessHandle::destroyForcibly);
            TaskRunner.pause(REAPING_TIME);
            RunningProgram.killGroup(command.get());
        }
    }

    /** Returns whether two processes are in the same container, as seen from here. */
    private static boolean isBeside(long pid, long other) {
        LongFunction<Path> namespace = process -> Path.of("/proc/" + process + "/ns/pid");
        try {
            return Files.isSameFile(namespace.apply(pid), namespace.apply(other))
                    && !Files.isSameFile(namespace.apply(pid), Path.of("/proc/self/ns/pid"));
        } catch (IOException e) {
            return false;
        }
    }

    private static String createExec(DockerConnection docker, String instance, RunCommand what) throws IOException {
        ObjectNode exec = Json.object()
                .put("Tty", what.hasTerminal())
                .put("AttachStdin", true)
                .put("AttachStdout", true)
                .put("AttachStderr", true);
        what.getCommandList().forEach(exec.putArray("Cmd")::add);
        return docker.container("POST", instance, "/exec")
                .body(exec)
                .json()
                .required("Id")
                .asString();
    }

    /** Resizing fails if the command has just exited. */
    private static void resize(DockerConnection docker, String id, Size size) {
        try {
            docker.request("POST", "/exec/" + id + "/resize")
                    .query("h", size.getRows())
                    .query("w", size.getColumns())
                    .send();
        } catch (IOException e) {
            // A wrong terminal size is not worth an error.
        }
    }

    /** Forwards input, and detaches when the caller disconnects, even from an idle command. */
    private static void forwardInput(ExecStream command, InputStream typed, CountDownLatch ended, TaskOutput out) {
        try (command) {
            copyInput(command, typed);
            awaitExit(ended, out);
        } catch (IOException e) {
            // The stream is closed either way.
        }
    }

    private static void copyInput(ExecStream command, InputStream typed) {
        try {
            command.copyInput(typed);
        } catch (IOException e) {
            // The command has closed its input but may still write output.
        }
    }

    private static void awaitExit(CountDownLatch ended, TaskOutput out) throws IOException {
        try {
            while (!ended.await(POLL_MILLIS, TimeUnit.MILLISECONDS) && !out.isDisconnected()) {}
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }
}
