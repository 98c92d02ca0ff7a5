package dev.covey.cli.command;

import dev.covey.cli.client.ApiClient;
import dev.covey.cli.client.ApiTarget;
import dev.covey.cli.client.LoginContexts;
import dev.covey.cli.client.MasterLocator;
import dev.covey.cli.output.OutputFormat;
import dev.covey.cli.output.OutputPrinter;
import dev.covey.model.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options that every command has: the target master and the output format. */
public final class GlobalOptions {

    /** The data directory of an installed node. */
    public static final String DATA_DIR = "/var/lib/covey";

    @Spec(Spec.Target.MIXEE)
    @Nullable
    CommandSpec spec;

    @Option(
            names = "--data-dir",
            paramLabel = "DIR",
            defaultValue = "${env:COVEY_DATA_DIR:-" + DATA_DIR + "}",
            description = "Data directory of the local node. Defaults to ${DEFAULT-VALUE}.")
    Path dataDirectory = Path.of(DATA_DIR);

    @Option(
            names = "--server",
            paramLabel = "URL",
            defaultValue = "${env:COVEY_SERVER:-" + Option.NULL_VALUE + "}",
            description = "URL of a master, such as https://10.0.0.1:8443.")
    @Nullable
    public String server;

    @Option(
            names = "--token",
            paramLabel = "T",
            defaultValue = "${env:COVEY_TOKEN:-" + Option.NULL_VALUE + "}",
            description = "API token. Prefer COVEY_TOKEN, which other users cannot see.")
    @Nullable
    public String token;

    @Option(
            names = "--cluster",
            paramLabel = "CLUSTER",
            defaultValue = "${env:COVEY_CLUSTER:-" + Option.NULL_VALUE + "}",
            description = "Name or id of a linked cluster to run the command on.")
    @Nullable
    String cluster;

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            defaultValue = "table",
            description = "Output format: table, json or yaml.")
    public OutputFormat format = OutputFormat.TABLE;

    private @Nullable ApiClient client;

    /** The client of the master that was chosen. */
    public ApiClient client() {
        if (client == null) {
            ApiTarget.Overrides overrides = new ApiTarget.Overrides(server, token, dataDirectory);
            LoginContexts contexts = LoginContexts.ofUser();
            ApiTarget target = ApiTarget.find(overrides, contexts);
            MasterLocator locator = server == null ? contexts.locator(target) : MasterLocator.NONE;
            client = new ApiClient(target, locator, CommandLineState.historyOf(spec)).forCluster(cluster);
        }
        return client;
    }

    /** Returns whether commands go to a master on this machine, about its own cluster. */
    public boolean usesLocalMaster() {
        return server == null
                && cluster == null
                && ApiTarget.local(dataDirectory).isPresent();
    }

    /** Returns whether the node on this machine is known to be no master. */
    public boolean isLocalWorker() {
        try {
            return Json.readTree(Files.readAllBytes(dataDirectory.resolve("node.json")))
                    .path("roles")
                    .valueStream()
                    .noneMatch(role -> role.asString("").equalsIgnoreCase("master"));
        } catch (IOException e) {
            return false;
        }
    }

    /** Returns the local node as the status source, unless options or a saved login select a server. */
    Optional<StatusReport.Source> statusSource() {
        boolean local = server == null
                && token == null
                && cluster == null
                && Files.isReadable(dataDirectory.resolve("node.json"))
                && (ApiTarget.local(dataDirectory).isPresent()
                        || LoginContexts.ofUser().current().isEmpty());
        return local && spec != null && spec.root().userObject() instanceof CommandLineState root
                ? root.statusSource()
                : Optional.empty();
    }

    /** Returns the printer for the selected format. */
    public OutputPrinter output() {
        var line = java.util.Objects.requireNonNull(spec).commandLine();
        return new OutputPrinter(format, line.getOut(), line.getErr(), CommandLineState.historyOf(spec)::isStale);
    }

    /** The data directory of the node on this machine. */
    public Path dataDirectory() {
        return dataDirectory;
    }

    /** Returns whether the options name another server or a linked cluster. */
    public boolean isRemote() {
        return server != null || cluster != null;
    }
}
