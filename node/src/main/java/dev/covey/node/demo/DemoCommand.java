package dev.covey.node.demo;

import dev.covey.cli.client.CliException;
import dev.covey.cli.output.OutputFormat;
import dev.covey.cli.output.OutputPrinter;
import dev.covey.model.FieldChecks;
import dev.covey.model.ProblemException;
import dev.covey.model.json.Json;
import dev.covey.node.program.InstallDirectory;
import dev.covey.node.program.XrayLocator;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.task.ShutdownHook;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import javax.net.ServerSocketFactory;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import tools.jackson.databind.node.ObjectNode;

/** The {@code covey demo} command. It takes no options that name a cluster, because it touches only its own. */
@Command(
        name = "demo",
        description = {
            "Runs a temporary cluster of six nodes, with traffic and a tour.",
            "It needs no internet, changes no setting of this machine, and removes everything when it ends."
        })
public final class DemoCommand implements Callable<Integer> {

    private static final Duration MAX_END = Duration.ofSeconds(60);

    @Spec
    @Nullable
    CommandSpec spec;

    @Option(names = "--port", paramLabel = "P", description = "Port of the console on 127.0.0.1. Defaults to any.")
    @Nullable
    Integer port;

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            description = "Output format: table, json or yaml.")
    OutputFormat format = OutputFormat.TABLE;

    private final Clock clock = Clock.system();
    private final IdGenerator ids = IdGenerator.secure();
    private final TaskRunner tasks = new TaskRunner("demo");
    private final ObjectNode facts = Json.object();

    @Override
    public Integer call() throws IOException {
        if (port != null) {
            FieldChecks.port("--port", port);
        }
        Path xray = XrayLocator.find()
                .orElseThrow(() -> DemoMachine.failed("The VPN core is missing. Install Covey's package again."));
        ShutdownHook exit = new ShutdownHook(MAX_END);
        CompletableFuture<Boolean> ended = new CompletableFuture<>();
        try {
            try (DemoMachine machine = new DemoMachine(InstallDirectory.find(), ids);
                    tasks) {
                tasks.executeHeavy(() -> awaitSignal(exit, ended));
                tasks.executeHeavy(() -> run(machine, xray.toAbsolutePath(), ended));
                ended.join();
            } catch (CompletionException e) {
                throw e.getCause() instanceof RuntimeException cause
                        ? cause
                        : DemoMachine.failed("The demo failed: " + e.getCause());
            }
            output().note("\nThe demo has ended and left nothing behind.");
            return 0;
        } finally {
            exit.done();
        }
    }

    private static void awaitSignal(ShutdownHook exit, CompletableFuture<Boolean> ended) {
        try {
            exit.requested().await();
            ended.complete(true);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Without input, as in the background, the demo runs until a signal ends it. */
    private void run(DemoMachine machine, Path xray, CompletableFuture<Boolean> ended) {
        try {
            if (start(machine, xray)
                    .offer(new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)))) {
                ended.complete(true);
            }
        } catch (IOException | RuntimeException e) {
            ended.completeExceptionally(e);
        }
    }

    private DemoTour start(DemoMachine machine, Path xray) throws IOException {
        // The browser's ports must be open before this thread leaves the machine's network.
        DemoListener console = listen(port == null ? 0 : port);
        DemoListener shop = listen(0);
        machine.isolate();
        DemoProgress progress = new DemoProgress(output(), clock);
        progress.begin("Starting a cluster in " + machine.directory(), () -> "");
        DemoTraffic traffic = new DemoTraffic(clock);
        DemoCluster cluster = new DemoCluster(machine, progress);
        DemoGateway gateway = new DemoGateway(cluster, progress, tasks, cluster.create(), ids.id());
        DemoInternet internet = DemoInternet.start(machine.internetAddress(), tasks, clock.instant());
        new DemoVpn(machine, cluster, traffic, progress).start(xray, internet, tasks);
        Optional<DemoSite> site = startSite(machine, new DemoSite(machine, cluster, traffic), progress);
        output().note("");
        row("console", "Console", gateway.serveConsole(console));
        site.ifPresent(running -> row("site", "Site", gateway.serveSite(shop, running)));
        Path data = cluster.commandLineDirectory();
        if (output().isMachineReadable()) {
            output().document(facts.put("dataDirectory", data.toString()));
        } else {
            String sudo = System.getenv("SUDO_USER") == null ? "" : "sudo ";
            row("dataDirectory", "Command line", sudo + "./covey status --data-dir " + data);
            facts.withArray("leftOut").forEach(part -> output().note("Left out: " + part.asString()));
        }
        return new DemoTour(machine, cluster, site, traffic, progress, output());
    }

    private static DemoListener listen(int port) {
        return DemoListener.open(ServerSocketFactory.getDefault(), DemoMachine.LOOPBACK, port);
    }

    private Optional<DemoSite> startSite(DemoMachine machine, DemoSite site, DemoProgress progress) throws IOException {
        var leftOut = facts.putArray("leftOut");
        if (!machine.isIsolated()) {
            leftOut.add("the site, its roll-out and real power cuts. They need root, 'ip' and namespaces.");
            return Optional.empty();
        }
        Optional<String> obstacle = DemoSite.obstacle();
        if (obstacle.isEmpty()) {
            try {
                site.start(progress, tasks);
                return Optional.of(site);
            } catch (CliException | ProblemException e) {
                obstacle = Optional.of("It did not start: " + e.getMessage());
            }
        }
        leftOut.add("the site and its roll-out. " + obstacle.orElseThrow());
        return Optional.empty();
    }

    private void row(String key, String name, String value) {
        facts.put(key, value);
        if (!output().isMachineReadable()) {
            output().lines(List.of("  %-14s %s".formatted(name, value)));
        }
    }

    private OutputPrinter output() {
        var line = Objects.requireNonNull(spec).commandLine();
        return new OutputPrinter(format, line.getOut(), line.getErr());
    }
}
