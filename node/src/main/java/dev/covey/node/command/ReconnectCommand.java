package dev.covey.node.command;

import dev.covey.agent.platform.desired.DesiredState;
import dev.covey.agent.platform.desired.DesiredStateLog;
import dev.covey.cli.command.GlobalOptions;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.cluster.nodes.NodePorts;
import dev.covey.model.net.HostPort;
import dev.covey.node.contact.KnownMasters;
import dev.covey.node.directory.DataDirectory;
import dev.covey.node.directory.DirectoryLock;
import dev.covey.node.directory.NodeFile;
import dev.covey.node.program.InstallDirectory;
import dev.covey.node.service.SystemService;
import dev.covey.runtime.time.Clock;
import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The {@code covey reconnect} command, which points a worker at a master's new address. */
@Command(
        name = "reconnect",
        description = {
            "Points this worker at a master's new address.",
            "Use it after all masters have moved, after restoring a backup at another address, or"
                    + " to choose between two recoveries. Workloads keep running."
        })
final class ReconnectCommand implements Runnable {

    @Mixin
    GlobalOptions connection = new GlobalOptions();

    @Parameters(
            paramLabel = "HOST[:PORT]",
            description = "Address and agent port of the master. The port defaults to 8444.")
    String master = "";

    @Override
    public void run() {
        DataDirectory directory = new DataDirectory(connection.dataDirectory());
        NodeFile node = NodeRunner.requireNode(directory);
        if (node.master()) {
            throw conflict("is_master", "This command is for workers, and '%s' is a master.".formatted(node.name()));
        }
        HostPort at = HostPort.parse(
                "master", master, NodePorts.at(NodePorts.DEFAULT_BASE).agents());
        SystemService service = SystemService.of(InstallDirectory.find(), directory.root());
        boolean runs = directory.holder().isPresent();
        if (runs && !service.installed()) {
            throw conflict(
                    "already_running",
                    "The node is running outside its service: process %s runs from %s. Stop it and try again."
                            .formatted(directory.holder().orElse("?"), directory.root()));
        }
        if (runs) {
            service.pause();
        }
        try (DirectoryLock _ = directory.lock()) {
            new KnownMasters(directory, Clock.system()).moved(at);
            forgetEpoch(directory);
        } finally {
            if (runs) {
                service.resume();
            }
        }
        connection.output().note("This node now connects to the master at " + at + ".");
    }

    /** The administrator's choice stands, even if the worker has followed a later incarnation. */
    private static void forgetEpoch(DataDirectory directory) {
        Path file = directory.desiredState();
        try (DesiredStateLog log = new DesiredStateLog(file, new DesiredState())) {
            log.forgetEpoch();
        } catch (IOException e) {
            throw new ProblemException(new Problem.Failed(
                    "file_not_written", "Cannot write %s: %s. Check the disk.".formatted(file, e.getMessage())));
        }
    }

    private static ProblemException conflict(String code, String message) {
        return new ProblemException(new Problem.Conflict(code, message));
    }
}
