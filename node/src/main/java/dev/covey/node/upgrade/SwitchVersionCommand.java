package dev.covey.node.upgrade;

import dev.covey.cli.command.GlobalOptions;
import dev.covey.node.directory.DataDirectory;
import dev.covey.runtime.time.Clock;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The hidden {@code covey upgrade switch} command, which is the process of a {@link VersionSwitch}. */
@Command(name = "switch", hidden = true, description = "Performs this node's pending restart.")
public final class SwitchVersionCommand implements Runnable {
    @Mixin
    GlobalOptions connection = new GlobalOptions();

    @Override
    public void run() {
        new VersionSwitch(new DataDirectory(connection.dataDirectory()), Clock.system()).perform();
    }
}
