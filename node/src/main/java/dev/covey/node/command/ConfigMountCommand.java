package dev.covey.node.command;

import dev.covey.agent.cluster.files.ConfigMount;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.command.GlobalOptions;
import dev.covey.model.files.ConfigPaths;
import dev.covey.model.json.Json;
import dev.covey.node.directory.DataDirectory;
import dev.covey.node.program.InstallDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The {@code covey config mount} command. */
@Command(
        name = "mount",
        description = {
            "Mounts the files in a directory until you press Ctrl-C.",
            "It needs a node on this machine. The installed service already mounts them at "
                    + ConfigPaths.MOUNT_POINT
                    + "."
        })
final class ConfigMountCommand implements Callable<Integer> {
    @Mixin
    GlobalOptions options = new GlobalOptions();

    @Parameters(paramLabel = "DIR", description = "An empty directory outside the data directory.")
    Path mountPoint = Path.of("");

    @Override
    public Integer call() throws InterruptedException {
        DataDirectory directory = new DataDirectory(options.dataDirectory());
        NodeRunner.requireNode(directory);
        if (!directory.isHeld()) {
            throw new CliException(
                    ExitCode.UNAVAILABLE, "The node in %s is not running. Start it first.".formatted(directory.root()));
        }
        try (var mount = new ConfigMount(
                List.of(
                        InstallDirectory.fileSystem().toString(),
                        "--outside=" + directory.root().toRealPath()),
                directory.filesSocket(),
                mountPoint)) {
            options.output()
                    .done(
                            Json.object().put("mountPoint", mountPoint.toString()),
                            "Mounted at %s. Press Ctrl-C to unmount.".formatted(mountPoint));
            return (mount.await() == 0 ? ExitCode.DONE : ExitCode.FAILED).number();
        } catch (IOException e) {
            throw new CliException(ExitCode.FAILED, "Cannot mount at %s: %s.".formatted(mountPoint, e.getMessage()));
        }
    }
}
