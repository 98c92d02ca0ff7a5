package dev.covey.cli.command.cluster;

import dev.covey.cli.command.CommandArea;
import dev.covey.cli.command.CommandRegistry;
import dev.covey.cli.command.CompletionCommand;
import dev.covey.cli.command.HelpSection;
import dev.covey.cli.command.cluster.administrators.AccountCommands;
import dev.covey.cli.command.cluster.administrators.OidcCommands;
import dev.covey.cli.command.cluster.backups.BackupCommands;
import dev.covey.cli.command.cluster.files.ConfigCommands;
import dev.covey.cli.command.cluster.settings.AddressCommands;
import dev.covey.cli.command.cluster.settings.CertCommands;
import dev.covey.cli.command.cluster.settings.FirewallCommands;
import dev.covey.cli.command.cluster.settings.MailCommands;
import dev.covey.cli.command.cluster.settings.SyslogCommands;
import dev.covey.cli.command.cluster.settings.WebhookCommands;
import dev.covey.cli.command.trash.TrashCommands;
import java.lang.reflect.Method;
import java.time.InstantSource;
import picocli.CommandLine;

/** The commands of the cluster core. */
public final class CoreCommandArea implements CommandArea {

    @Override
    public void addTo(CommandRegistry registry, InstantSource clock) {
        for (Method method : CommandLine.getCommandMethods(RootCommand.class, null)) {
            registry.command(method.getAnnotation(CommandLine.Command.class).name(), () -> method);
        }

        registry.listIn(HelpSection.CLUSTER, "status nodes masters links top events cluster node master join-info");
        registry.listIn(HelpSection.CLUSTER, "quorum standby address firewall time upgrade repair");
        registry.group("node", () -> new NodeCommands(clock));
        registry.hook("node drain", () -> new DrainWaiter(clock));
        registry.hook("node maintenance", () -> new DrainWaiter(clock));
        registry.group("master", () -> new MasterCommands(clock));
        registry.group("quorum", () -> new QuorumCommands());
        registry.group("standby", () -> new StandbyCommands());
        registry.group("address", () -> new AddressCommands());
        registry.group("firewall", () -> new FirewallCommands());
        registry.group("time", () -> new TimeCommands());
        registry.group("repair", () -> new RepairCommands());
        registry.command("upgrade", () -> new UpgradeCommands(clock));

        registry.listIn(HelpSection.ADMINISTRATION, "apply export import config admin oidc token audit syslog");
        registry.listIn(HelpSection.ADMINISTRATION, "trash backup cert mail webhook operation operations");
        registry.command("apply", () -> new ApplyCommand(clock));
        registry.command("export", () -> new ExportCommand());
        registry.group("config", () -> new ConfigCommands());
        registry.group("admin", () -> new AccountCommands.Admins());
        registry.group("oidc", () -> new OidcCommands());
        registry.group("token", () -> new AccountCommands.Tokens());
        registry.command("audit", () -> new AccountCommands.Audit());
        registry.group("syslog", () -> new SyslogCommands());
        registry.group("trash", () -> new TrashCommands(clock));
        registry.group("backup", () -> new BackupCommands(clock));
        registry.group("cert", () -> new CertCommands(clock));
        registry.group("mail", () -> new MailCommands());
        registry.group("webhook", () -> new WebhookCommands());
        registry.hook("webhook create", () -> new WebhookCommands.Create());
        registry.group("operation", () -> new OperationCommands(clock));

        // The module "node" has most of these, because they need the whole program.
        registry.listIn(HelpSection.MACHINE, "up demo create join server doctor support-bundle reconnect leave");
        registry.listIn(HelpSection.MACHINE, "uninstall login logout completion help");
        registry.command("completion", () -> new CompletionCommand());
    }
}
