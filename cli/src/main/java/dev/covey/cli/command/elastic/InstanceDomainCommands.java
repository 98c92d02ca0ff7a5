package dev.covey.cli.command.elastic;

import dev.covey.cli.command.ConfirmOption;
import dev.covey.cli.command.GlobalOptions;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code covey instance domain} commands. */
@Command(name = "domain", description = "Manages the domains of an instance.")
public final class InstanceDomainCommands {

    private static final String OWNER = "The instance's name or id.";

    @Command(name = "list", description = "Lists the domains of an instance.")
    void list(@Mixin GlobalOptions options, @Parameters(paramLabel = "INSTANCE", description = OWNER) String instance) {
        DomainClient.ofInstance(options, instance).list();
    }

    @Command(name = "add", description = "Serves an instance under a domain on ports 80 and 443.")
    void add(
            @Mixin GlobalOptions options,
            @Parameters(index = "0", paramLabel = "INSTANCE", description = OWNER) String instance,
            @Parameters(index = "1", paramLabel = "DOMAIN", description = DomainClient.DOMAIN) String domain,
            @Option(
                            names = "--port",
                            paramLabel = "PORT",
                            description = "Port inside the instance. Defaults to the only one that it publishes.")
                    @Nullable
                    Integer port,
            @Mixin DomainOptions settings) {
        DomainClient.ofInstance(options, instance).add(settings.body(domain).port(port));
    }

    @Command(name = "update", description = "Replaces a domain's certificate, or changes its redirect.")
    void update(
            @Mixin GlobalOptions options,
            @Parameters(index = "0", paramLabel = "INSTANCE", description = OWNER) String instance,
            @Parameters(index = "1", paramLabel = "DOMAIN", description = "Domain name to update.") String domain,
            @Mixin DomainOptions.Changeable settings) {
        DomainClient.ofInstance(options, instance).update(domain, settings.body());
    }

    @Command(name = "remove", description = "Removes a domain from an instance.")
    void remove(
            @Mixin GlobalOptions options,
            @Mixin ConfirmOption confirm,
            @Parameters(index = "0", paramLabel = "INSTANCE", description = OWNER) String instance,
            @Parameters(index = "1", paramLabel = "DOMAIN", description = "Domain name to remove.") String domain) {
        DomainClient.ofInstance(options, instance).remove(domain, confirm);
    }
}
