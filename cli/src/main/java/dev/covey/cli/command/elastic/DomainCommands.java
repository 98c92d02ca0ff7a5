package dev.covey.cli.command.elastic;

import dev.covey.cli.command.ConfirmOption;
import dev.covey.cli.command.GlobalOptions;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The {@code covey cluster domain} commands. */
@Command(name = "domain", description = "Manages the domains of an elastic cluster.")
public final class DomainCommands {

    private static final String OWNER = "The cluster's name or id.";

    @Command(name = "list", description = "Lists the domains of a cluster.")
    void list(@Mixin GlobalOptions options, @Parameters(paramLabel = "CLUSTER", description = OWNER) String cluster) {
        DomainClient.ofCluster(options, cluster).list();
    }

    @Command(name = "add", description = "Serves a cluster under a domain on ports 80 and 443.")
    void add(
            @Mixin GlobalOptions options,
            @Parameters(index = "0", paramLabel = "CLUSTER", description = OWNER) String cluster,
            @Parameters(index = "1", paramLabel = "DOMAIN", description = DomainClient.DOMAIN) String domain,
            @Mixin DomainOptions settings) {
        DomainClient.ofCluster(options, cluster).add(settings.body(domain));
    }

    @Command(name = "update", description = "Replaces a domain's certificate, or changes its redirect.")
    void update(
            @Mixin GlobalOptions options,
            @Parameters(index = "0", paramLabel = "CLUSTER", description = OWNER) String cluster,
            @Parameters(index = "1", paramLabel = "DOMAIN", description = "Domain name to update.") String domain,
            @Mixin DomainOptions.Changeable settings) {
        DomainClient.ofCluster(options, cluster).update(domain, settings.body());
    }

    @Command(name = "remove", description = "Removes a domain from a cluster.")
    void remove(
            @Mixin GlobalOptions options,
            @Mixin ConfirmOption confirm,
            @Parameters(index = "0", paramLabel = "CLUSTER", description = OWNER) String cluster,
            @Parameters(index = "1", paramLabel = "DOMAIN", description = "Domain name to remove.") String domain) {
        DomainClient.ofCluster(options, cluster).remove(domain, confirm);
    }
}
