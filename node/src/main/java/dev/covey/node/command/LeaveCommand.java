package dev.covey.node.command;

import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.command.GlobalOptions;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.ShellWords;
import dev.covey.node.contact.ExclusionCheck;
import dev.covey.node.contact.KnownMasters;
import dev.covey.node.contact.LeaveClient;
import dev.covey.node.directory.DataDirectory;
import dev.covey.node.directory.NodeFile;
import dev.covey.node.health.NodeHealth;
import dev.covey.node.process.NodeRetirement;
import dev.covey.node.program.InstallDirectory;
import dev.covey.node.service.SystemService;
import dev.covey.pki.secretfile.SecretFile;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code covey leave} command, which removes this machine from its cluster and keeps Covey installed. */
@Command(name = "leave", description = "Leaves the cluster permanently and deletes local data.")
final class LeaveCommand implements Runnable {

    private static final Duration END = Duration.ofSeconds(60);

    @Mixin
    GlobalOptions connection = new GlobalOptions();

    @Option(names = "--keep-data", description = "Rename the data directory instead of deleting it.")
    boolean keepData;

    @Option(
            names = {"-y", "--yes"},
            description = "Skip the confirmation.")
    boolean yes;

    @Option(names = "--force", description = "Proceed even if this lowers fault tolerance, or ends subscription URLs.")
    boolean force;

    @Override
    public void run() {
        DataDirectory directory = new DataDirectory(connection.dataDirectory());
        NodeFile node = NodeRunner.requireNode(directory);
        if (!yes) {
            throw new CliException(
                    ExitCode.USAGE,
                    "Node '%s' would leave cluster '%s' permanently. Add --yes to confirm."
                            .formatted(node.name(), node.clusterName()));
        }
        needNoOthers(directory);
        Optional<NodeHealth> health = NodeHealth.ask(directory.healthSocket(), Duration.ofSeconds(10));
        health.ifPresent(LeaveCommand::needNoCopy);
        Clock clock = Clock.system();
        // A master that a recovery excluded is already removed, and its requests are rejected.
        boolean outside = node.master()
                && new ExclusionCheck(directory, clock).check(node.nodeId()).isPresent();
        if (!outside) {
            ask(directory, clock, health.isEmpty());
        }
        connection.output().deleted(node.name(), "Node '%s' has left '%s'.".formatted(node.name(), node.clusterName()));
        SystemService.of(InstallDirectory.find(), directory.root()).remove();
        awaitEnd(directory, clock);
        if (keepData) {
            NodeRetirement.stopWorkloads(directory, node);
            SecretFile.delete(directory.keepData());
            connection.output().note("Its data, with its keys, is kept in " + directory.moveToBackup() + ".");
        } else {
            NodeRetirement.deleteWorkloads(directory, node);
            directory.erase();
        }
    }

    /** A running node hears of its removal at once, and erases its data unless it finds the marker. */
    private void ask(DataDirectory directory, Clock clock, boolean stopped) {
        if (keepData) {
            SecretFile.write(directory.keepData(), "");
        }
        try {
            new LeaveClient(new KnownMasters(directory, clock)).ask(force, stopped);
        } catch (RuntimeException e) {
            SecretFile.delete(directory.keepData());
            throw e;
        }
    }

    /** A copy has the key of the original, so its request would remove the original. */
    private static void needNoCopy(NodeHealth health) {
        String why = health.duplicate();
        if (!why.isEmpty()) {
            throw new CliException(
                    ExitCode.CONFLICT, why + " Leaving would remove the original. Run 'covey uninstall' here.");
        }
    }

    /** Fails if witnesses of other clusters share this node's process and directory. */
    private static void needNoOthers(DataDirectory directory) {
        for (DataDirectory other : directory.others()) {
            throw new ProblemException(new Problem.Conflict(
                    "votes_elsewhere",
                    "This machine also votes in cluster '%s'. Run 'covey leave --yes --data-dir %s' first."
                            .formatted(
                                    NodeRunner.requireNode(other).clusterName(),
                                    ShellWords.quote(other.root().toString()))));
        }
    }

    /** Waits for the node to exit. A foreground node exits when it learns of its removal. */
    private static void awaitEnd(DataDirectory directory, Clock clock) {
        long since = clock.nanos();
        while (true) {
            try {
                directory.lock().close();
                return;
            } catch (ProblemException e) {
                boolean runs = e.problem() instanceof Problem.Conflict;
                if (!runs || clock.since(since).compareTo(END) > 0) {
                    throw e;
                }
                TaskRunner.pause(Duration.ofMillis(200));
            }
        }
    }
}
