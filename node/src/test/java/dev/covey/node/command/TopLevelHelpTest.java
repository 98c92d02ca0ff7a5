package dev.covey.node.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.cli.CliFactory;
import java.time.InstantSource;
import org.junit.jupiter.api.Test;

final class TopLevelHelpTest {
    @Test
    void everyCommandIsInAGroupAndHasAOneLineDescription() {
        var commands = CliFactory.commands(InstantSource.system());
        NodeCommandLine.addTo(commands);
        String help = CliFactory.commandLine("0", commands).getUsageMessage();
        assertThat(help).contains("VPN:", "This machine:").doesNotContain("Commands:", "%n");
        commands.keySet().forEach(name -> assertThat(help).containsPattern("(?m)^  " + name + " +[A-Z].{1,62}\\.$"));
    }
}
