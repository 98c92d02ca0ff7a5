package dev.covey.node.command;

import dev.covey.agent.cluster.firewall.HostFirewall;
import dev.covey.cli.command.GlobalOptions;
import dev.covey.model.json.Json;
import dev.covey.node.directory.DataDirectory;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The firewall's emergency switch, which needs neither a master nor a running agent. */
final class LocalFirewallCommands {
    /** Adds the commands to {@code covey firewall}. */
    static CommandLine addTo(CommandLine firewall) {
        return firewall.addSubcommand(new Stop()).addSubcommand(new Start());
    }

    private LocalFirewallCommands() {}

    @Command(name = "stop", description = "Turns the firewall off on this machine, also across reboots.")
    static final class Stop implements Runnable {
        @Mixin
        GlobalOptions options = new GlobalOptions();

        @Override
        public void run() {
            firewall(options).stop();
            options.output()
                    .done(
                            Json.object().put("stopped", true),
                            "The firewall is off on this machine until you run 'covey firewall" + " start'.");
        }
    }

    @Command(name = "start", description = "Undoes 'covey firewall stop' on this machine.")
    static final class Start implements Runnable {
        @Mixin
        GlobalOptions options = new GlobalOptions();

        @Override
        public void run() {
            firewall(options).start();
            options.output()
                    .done(
                            Json.object().put("stopped", false),
                            "This machine follows the cluster's firewall configuration again.");
        }
    }

    private static HostFirewall firewall(GlobalOptions options) {
        DataDirectory directory = new DataDirectory(options.dataDirectory());
        NodeRunner.requireNode(directory);
        return directory.firewall();
    }
}
