package dev.covey.node.command;

import dev.covey.agent.guests.volumes.VolumeStore;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.command.GlobalOptions;
import dev.covey.model.ShellWords;
import dev.covey.node.directory.DataDirectory;
import dev.covey.node.process.NodeRetirement;
import dev.covey.node.program.InstallDirectory;
import dev.covey.node.program.InstalledProgram;
import dev.covey.node.service.SystemService;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Removes Covey from this machine. */
@Command(name = "uninstall", description = "Removes the node and its data from this machine.")
final class UninstallCommand implements Runnable {

    @Mixin
    GlobalOptions connection = new GlobalOptions();

    @Option(names = "--keep-data", description = "Keep the data directory and the stopped containers.")
    boolean keepData;

    @Option(
            names = {"-y", "--yes"},
            description = "Skip the confirmation.")
    boolean yes;

    @Override
    public void run() {
        if (!yes) {
            throw new CliException(
                    ExitCode.USAGE,
                    "This deletes the node, its keys and its containers without asking the cluster. If it is still a member, run 'covey leave' first, which says who depends on it. Add --yes to confirm.");
        }
        DataDirectory directory = new DataDirectory(connection.dataDirectory());
        Path home = InstallDirectory.find();
        SystemService.of(home, directory.root()).remove();
        directory.node().ifPresent(node -> {
            directory.lock().close(); // refuses while a node runs from it
            NodeRetirement.stopWorkloads(directory, node);
            stopWitnesses(directory);
            connection
                    .output()
                    .note("If the cluster goes on without this machine, run 'covey node remove %s' on a master."
                            .formatted(ShellWords.lastArgument(node.name())));
            if (!keepData) {
                requireNothingToKeep(directory);
                NodeRetirement.deleteWorkloads(directory, node);
                directory.erase();
            }
        });
        if (directory.isRetired() && !keepData) {
            directory.lock().close();
            stopWitnesses(directory);
            requireNothingToKeep(directory);
            directory.erase();
        }
        connection.output().deleted(directory.root().toString(), removeProgram(home));
    }

    private static void requireNothingToKeep(DataDirectory directory) {
        if (VolumeStore.hasData(directory.guests().resolve("volumes"))) {
            throw new CliException(
                    ExitCode.FAILED,
                    "The node is stopped, but it has the disks of guests. Save what you need, delete %s and try again, or use --keep-data."
                            .formatted(directory.guests()));
        }
        directory.findBackup().ifPresent(backup -> {
            throw new CliException(
                    ExitCode.FAILED,
                    "The node is stopped, but its data includes the backup %s. Move your backups elsewhere and try again, or use --keep-data."
                            .formatted(backup));
        });
    }

    private static void stopWitnesses(DataDirectory directory) {
        for (DataDirectory witness : directory.others()) {
            witness.stopDaemons();
            witness.firewall().remove();
        }
    }

    /** Removes an installed program; a checkout, or a package's program, is left alone. */
    private static String removeProgram(Path home) {
        try {
            Optional<InstalledProgram> program = InstalledProgram.at(home);
            if (program.isEmpty()) {
                return "Covey no longer runs on this machine; the program stays in " + home + ".";
            }
            if (program.get().runs()) {
                return "This node is removed; the program stays because another node uses it.";
            }
            program.get().remove();
            return "Covey is removed from this machine.";
        } catch (IOException e) {
            throw new CliException(ExitCode.FAILED, "Cannot remove " + home + ": " + e.getMessage());
        }
    }
}
