package dev.covey.cli.command.cluster.settings;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.command.ConfirmOption;
import dev.covey.cli.command.GlobalOptions;
import dev.covey.cli.output.CellFormatter;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The {@code covey syslog} commands. */
@Command(name = "syslog", description = "Sends the audit log to a syslog server.")
public final class SyslogCommands {

    private static final String PATH = "/v1/syslog";

    @Command(name = "show", description = "Shows the syslog server.")
    void show(@Mixin GlobalOptions options) {
        Api.Syslog syslog = Api.Syslog.of(options.client().get(PATH));
        if (!syslog.hasUrl()) {
            throw new CliException(ExitCode.NOT_FOUND, "There is no syslog server. Set one with 'covey syslog set'.");
        }
        options.output().show(syslog);
    }

    @Command(name = "set", description = "Sends a test message to a server, and from then on the audit log.")
    void set(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "URL", description = "tls://HOST[:PORT] or tcp://HOST[:PORT].") String url) {
        Api.Syslog syslog = Api.Syslog.of(options.client().put(PATH, new Api.SetSyslogRequest().url(url)));
        options.output().done(syslog, "The audit log goes to " + CellFormatter.text(syslog.url()) + ".");
    }

    @Command(name = "delete", description = "Stops sending the audit log to syslog.")
    void delete(@Mixin GlobalOptions options, @Mixin ConfirmOption confirm) {
        confirm.ask("Stop sending the audit log to syslog");
        options.client().delete(PATH);
        options.output().deleted("syslog", "Syslog server removed.");
    }
}
