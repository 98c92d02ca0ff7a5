package dev.covey.node.command;

import dev.covey.node.demo.DemoCommand;
import dev.covey.node.imports.ImportCommands;
import dev.covey.node.upgrade.LocalUpgradeCommand;
import dev.covey.node.upgrade.SwitchVersionCommand;
import java.util.Map;
import java.util.function.Supplier;
import picocli.CommandLine;

/** Adds the commands of the node on this machine to the command line. */
public final class NodeCommandLine {

    private NodeCommandLine() {}

    /** Registers the local node commands. */
    public static void addTo(Map<String, Supplier<CommandLine>> commands) {
        commands.put("up", () -> new CommandLine(new UpCommand()));
        commands.put("demo", () -> new CommandLine(new DemoCommand()));
        commands.put("create", () -> new CommandLine(new CreateCommand()));
        commands.put("join", () -> new CommandLine(new JoinCommand()));
        commands.put("server", () -> new CommandLine(new ServerCommand()));
        commands.computeIfPresent("quorum", (_, masters) -> () -> quorum(masters.get()));
        commands.computeIfPresent("backup", (_, backups) -> () -> backups.get().addSubcommand(new RestoreCommand()));
        commands.computeIfPresent("standby", (_, standby) -> () -> standby(standby.get()));
        commands.computeIfPresent(
                "upgrade",
                (_, upgrade) -> () -> upgrade.get()
                        .addSubcommand(new LocalUpgradeCommand())
                        .addSubcommand(new SwitchVersionCommand()));
        commands.computeIfPresent("config", (_, config) -> () -> config.get().addSubcommand(new ConfigMountCommand()));
        commands.computeIfPresent("firewall", (_, firewall) -> () -> LocalFirewallCommands.addTo(firewall.get()));
        commands.computeIfPresent("node", (_, node) -> () -> node(node.get()));
        commands.put("import", ImportCommands::create);
        commands.put("reconnect", () -> new CommandLine(new ReconnectCommand()));
        commands.put("doctor", () -> new CommandLine(new DoctorCommand()));
        commands.put("support-bundle", () -> new CommandLine(new SupportBundleCommand()));
        commands.put("leave", () -> new CommandLine(new LeaveCommand()));
        commands.put("uninstall", () -> new CommandLine(new UninstallCommand()));
    }

    private static CommandLine node(CommandLine node) {
        var _ = node.getCommandSpec().removeSubcommand("readdress");
        return LocalWorkloadCommands.addTo(node).addSubcommand("readdress", new OfflineReaddressCommand());
    }

    private static CommandLine standby(CommandLine standby) {
        return standby.addSubcommand(new FollowCommand()).addSubcommand(new PromoteCommand());
    }

    /** Adds the recovery commands, which work on the local data directory. */
    private static CommandLine quorum(CommandLine quorum) {
        return quorum.addSubcommand(new RecoverCommand()).addSubcommand(new DivergedCommand());
    }
}
