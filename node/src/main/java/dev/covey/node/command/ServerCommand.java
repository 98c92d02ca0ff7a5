package dev.covey.node.command;

import dev.covey.cli.command.GlobalOptions;
import dev.covey.node.directory.DataDirectory;
import dev.covey.node.directory.NodeFile;
import dev.covey.node.program.BuildVersion;
import dev.covey.node.unjoined.UnjoinedMachine;
import dev.covey.runtime.task.ShutdownHook;
import java.nio.file.Path;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code covey server} command, which runs the node in a data directory. */
@Command(
        name = "server",
        description = {
            "Runs the node in the data directory.",
            "If the machine is not in a cluster, it serves a join page on the console's port and"
                    + " prints the page's URL and access code."
        })
final class ServerCommand implements Runnable {

    private static final Path RUN = Path.of("/run/covey");
    private static final Duration MAX_END = Duration.ofSeconds(10);

    @Mixin
    GlobalOptions connection = new GlobalOptions();

    @Mixin
    NodeOptions options = new NodeOptions();

    @Option(names = "--no-page", description = "Exit with 4 if there is no node, instead of serving the join page.")
    boolean noPage;

    @Override
    public void run() {
        DataDirectory directory = new DataDirectory(connection.dataDirectory());
        if (!noPage && UnjoinedMachine.is(directory) && !joined(directory)) {
            return;
        }
        if (!directory.isRetired()) {
            NodeRunner.requireNode(directory);
            directory.lock().close(); // refuses while a node runs from it
            options.change(directory);
        }
        NodeRunner.runRestartable(directory, () -> ready(directory));
    }

    /** Serves the setup page; returns false if the process is stopped before it joins. */
    private boolean joined(DataDirectory directory) {
        // Throws while another process is joining; a killed one only leaves a stale lock file.
        directory.holder().ifPresent(_ -> directory.lock().close());
        ShutdownHook exit = new ShutdownHook(MAX_END);
        try {
            return new UnjoinedMachine(directory, options.plan(), BuildVersion.text(), connection.output()::note, RUN)
                    .awaitJoinedOr(exit.requested());
        } finally {
            exit.done();
        }
    }

    private void ready(DataDirectory directory) {
        NodeFile node = NodeRunner.requireNode(directory);
        if (node.master()) {
            options.syncToCluster(NodeRunner.client(directory), node);
        }
        NodeRunner.ready(connection.output(), directory);
    }
}
