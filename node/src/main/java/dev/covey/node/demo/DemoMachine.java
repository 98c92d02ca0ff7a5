package dev.covey.node.demo;

import dev.covey.agent.platform.host.NetworkNamespace;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.cluster.nodes.NodePorts;
import dev.covey.model.disk.DurableFiles;
import dev.covey.node.preflight.PreflightChecks;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.process.ExternalProgram;
import dev.covey.runtime.process.ProgramResult;
import dev.covey.runtime.process.TimeLimit;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Runs the demo's processes on this machine. With root, each server has its own network, mounts and processes;
 * otherwise all share loopback. Closing it, or the death of this process, removes everything. Thread-safe once
 * {@link #isolate} has returned.
 */
final class DemoMachine implements AutoCloseable {

    static final String LOOPBACK = "127.0.0.1";

    /** Reserved for documentation (RFC 5737). No packet leaves the demo's namespaces. */
    private static final String NETWORK = "203.0.113.";

    private static final int PORTS_PER_SERVER = 10;
    private static final TimeLimit STEP_LIMIT = TimeLimit.of(Duration.ofMinutes(5));

    private final Path script;
    private final Process guard;
    private final Path directory;
    private boolean isolated;

    /** Below the ports that the kernel hands out, and different for demos that start at once. */
    private int nextPort;

    DemoMachine(Path home, IdGenerator ids) throws IOException {
        script = home.toRealPath().resolve("bin/covey-demo");
        guard = service(List.of("guard")).errorsTo(Redirect.INHERIT).startService();
        String made = guard.inputReader().readLine();
        if (made == null) {
            throw failed("Cannot create the demo's directory in /tmp.");
        }
        directory = Path.of(made);
        nextPort = 10_000 + PORTS_PER_SERVER * (int) ids.below(900);
    }

    static ProblemException failed(String message) {
        return new ProblemException(new Problem.Failed("demo_failed", message));
    }

    /** Moves the calling thread to the servers' own network, if this machine lets it. */
    void isolate() throws IOException {
        if (script(List.of("can_isolate")).run(STEP_LIMIT).succeeded()) {
            NetworkNamespace.enterNew();
            isolated = true;
            run("switch", internetAddress());
        }
    }

    boolean isIsolated() {
        return isolated;
    }

    Path directory() {
        return directory;
    }

    /** Returns the address at which the servers reach this process. */
    String internetAddress() {
        return isolated ? NETWORK + 100 : "127.0.0.100";
    }

    /** Returns a server that does not run yet; {@code number} ends its address. */
    DemoServer server(String name, String zone, int number) {
        return isolated
                ? new DemoServer(name, zone, NETWORK + number, NodePorts.DEFAULT_BASE, directory.resolve(name))
                : new DemoServer(name, zone, LOOPBACK, freePorts(), directory.resolve(name));
    }

    /** Returns the first of ten ports that are free on loopback. */
    synchronized int freePorts() {
        while (nextPort < 32_000) {
            int first = nextPort;
            nextPort += PORTS_PER_SERVER;
            if (IntStream.range(first, nextPort).allMatch(port -> PreflightChecks.free(LOOPBACK, port))) {
                return first;
            }
        }
        throw failed("The demo finds no free ports on " + LOOPBACK + ".");
    }

    /** Starts a server, which runs {@code covey} with these arguments and this standard input. */
    Process boot(DemoServer server, List<String> arguments, String input) throws IOException {
        DurableFiles.createDirectories(server.directory());
        DurableFiles.delete(server.data().ready());
        List<String> words = new ArrayList<>(
                isolated ? List.of("isolated_server", server.name(), server.address()) : List.of("plain_server"));
        words.addAll(arguments);
        return start(words, server.directory(), Redirect.appendTo(server.log().toFile()), input);
    }

    /** Kills a server's processes. Its network stays and refuses connections, so the other servers notice at once. */
    void kill(DemoServer server, Process booted) throws IOException {
        if (isolated) {
            run("keep_network", String.valueOf(booted.pid()));
        }
        run("end", server.directory().toString());
    }

    /**
     * Kills a server after taking down its network link, so that the other servers hear nothing. On loopback it only
     * kills.
     */
    void powerOff(DemoServer server) throws IOException {
        if (isolated) {
            run("ip", "link", "set", "dev", server.name(), "down");
        }
        run("end", server.directory().toString());
    }

    /** Starts a function of the script or any program, with its output in a file of the demo's directory. */
    Process start(String log, String input, List<String> words) throws IOException {
        Redirect output = Redirect.to(directory.resolve(log).toFile());
        return start(words, directory, output, input);
    }

    private Process start(List<String> words, Path where, Redirect output, String input) throws IOException {
        Process process = service(words).directory(where).outputTo(output).startService();
        try (var in = process.getOutputStream()) {
            in.write(input.getBytes(StandardCharsets.UTF_8));
        }
        return process;
    }

    /** Runs a function of the script or any program to its end. */
    void run(String... words) throws IOException {
        ProgramResult result = script(List.of(words)).directory(directory).run(STEP_LIMIT);
        if (!result.succeeded()) {
            throw failed("'%s' failed: %s".formatted(String.join(" ", words), result.text()));
        }
    }

    /** In a session of its own, a process gets no Ctrl-C: the guard ends all of them. */
    private ExternalProgram service(List<String> words) {
        return script(words, "setsid");
    }

    private ExternalProgram script(List<String> words, String... launcher) {
        List<String> command = new ArrayList<>(List.of(launcher));
        command.addAll(List.of("sh", script.toString()));
        command.addAll(words);
        return ExternalProgram.of(command).directory(Path.of("/"));
    }

    @Override
    public void close() throws IOException {
        guard.getOutputStream().close();
        if (guard.onExit().join().exitValue() != 0) {
            throw failed("Cannot remove all of the demo. Delete %s yourself.".formatted(directory));
        }
    }
}
