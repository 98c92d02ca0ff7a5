package dev.covey.e2e.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.cli.client.ApiClient;
import dev.covey.cli.client.ApiTarget;
import dev.covey.cli.client.LoginContexts;
import dev.covey.node.directory.DataDirectory;
import dev.covey.node.fixtures.ShellRunner;
import dev.covey.runtime.net.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;

/** A node on this machine itself, on loopback: for what can only be reached from here. */
public final class LocalTestNode implements AutoCloseable {

    private static final Duration BOUND = Duration.ofMinutes(5);

    private final Path folder;
    private @Nullable RunningProcess node;

    /** Keeps its data in an empty folder. */
    public LocalTestNode(Path folder) {
        this.folder = folder;
    }

    /** Starts a node and waits until it is ready. */
    public void start(String arguments) {
        int base = FreePorts.block();
        String options =
                " --port-base %d --listen 127.0.0.1 --link0 127.0.0.1 --public-address 127.0.0.1".formatted(base);
        Path log = folder.resolve("node.log");
        try {
            Process process = new ProcessBuilder(command(arguments + options))
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                    .start();
            process.getOutputStream().close();
            RunningProcess started = new RunningProcess(process, log);
            node = started;
            // etcd and the VPN core have sessions of their own, and would outlive an interrupted test.
            Runtime.getRuntime().addShutdownHook(new Thread(this::kill));
            Awaitility.await("the node is ready")
                    .atMost(BOUND)
                    .until(() -> !started.alive() || Files.exists(folder.resolve("data/run/ready")));
            assertThat(started.alive()).as(started::output).isTrue();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private List<String> command(String arguments) {
        return List.of(
                "bash",
                "-c",
                "exec env %s COVEY_DATA_DIR=%s/data %s/bin/covey %s"
                        .formatted(BuiltProgram.environment(), folder, BuiltProgram.home(), arguments));
    }

    /** Runs a command that must succeed; returns what it prints. Its standard error goes to the node's log. */
    public String run(String arguments) {
        List<String> command = command(arguments + " 2>>" + folder.resolve("node.log"));
        return ShellRunner.run(BOUND, command).orThrow(command);
    }

    /** Runs a command whatever comes of it. */
    public String tried(String arguments) {
        return ShellRunner.run(BOUND, command(arguments)).output();
    }

    /** Returns an API client with the rights of the node's owner. */
    public ApiClient client() {
        ApiTarget.Overrides local = new ApiTarget.Overrides(null, null, folder.resolve("data"));
        return new ApiClient(ApiTarget.find(local, new LoginContexts(folder.resolve("logins"))));
    }

    /** Kills the node and all its programs, as a crash of its machine would. */
    public synchronized void kill() {
        if (node != null) {
            node.close();
            node = null;
            new DataDirectory(folder.resolve("data")).stopDaemons();
            NodeLogs.save(folder.getFileName() + ".log", folder.resolve("node.log"));
        }
    }

    @Override
    public void close() {
        kill();
    }
}
