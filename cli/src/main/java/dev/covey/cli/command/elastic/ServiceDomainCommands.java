package dev.covey.cli.command.elastic;

import dev.covey.cli.command.ConfirmOption;
import dev.covey.cli.command.GlobalOptions;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The {@code covey service domain} commands. */
@Command(name = "domain", description = "Manages the domains of a service.")
public final class ServiceDomainCommands {

    private static final String OWNER = "The service's name or id.";

    @Command(name = "list", description = "Lists the domains of a service.")
    void list(@Mixin GlobalOptions options, @Parameters(paramLabel = "NAME", description = OWNER) String service) {
        DomainClient.ofService(options, service).list();
    }

    @Command(name = "add", description = "Serves a service under a domain on ports 80 and 443.")
    void add(
            @Mixin GlobalOptions options,
            @Parameters(index = "0", paramLabel = "NAME", description = OWNER) String service,
            @Parameters(index = "1", paramLabel = "DOMAIN", description = DomainClient.DOMAIN) String domain,
            @Mixin DomainOptions settings) {
        DomainClient.ofService(options, service).add(settings.body(domain));
    }

    @Command(name = "update", description = "Replaces a domain's certificate, or changes its redirect.")
    void update(
            @Mixin GlobalOptions options,
            @Parameters(index = "0", paramLabel = "NAME", description = OWNER) String service,
            @Parameters(index = "1", paramLabel = "DOMAIN", description = "Domain name to update.") String domain,
            @Mixin DomainOptions.Changeable settings) {
        DomainClient.ofService(options, service).update(domain, settings.body());
    }

    @Command(name = "remove", description = "Removes a domain from a service.")
    void remove(
            @Mixin GlobalOptions options,
            @Mixin ConfirmOption confirm,
            @Parameters(index = "0", paramLabel = "NAME", description = OWNER) String service,
            @Parameters(index = "1", paramLabel = "DOMAIN", description = "Domain name to remove.") String domain) {
        DomainClient.ofService(options, service).remove(domain, confirm);
    }
}
