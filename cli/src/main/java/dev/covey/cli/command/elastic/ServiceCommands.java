package dev.covey.cli.command.elastic;

import dev.covey.cli.api.Api;
import dev.covey.cli.command.ConfirmOption;
import dev.covey.cli.command.GlobalOptions;
import dev.covey.cli.command.ListOptions;
import dev.covey.cli.command.OperationFollower;
import dev.covey.cli.output.TableRow;
import dev.covey.cli.output.TextTable;
import java.time.InstantSource;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code covey service} commands. */
@Command(name = "service", description = "Manages services: applications that keep running.")
public final class ServiceCommands extends ApplicationCommands {

    /** Creates the commands with the clock used for timeouts. */
    public ServiceCommands(InstantSource clock) {
        super("service", clock);
    }

    @Command(name = "list", description = "Lists services.")
    void list(@Mixin GlobalOptions options, @Mixin ListOptions selection) {
        selection.print(options, "services", new TextTable<>(Api.Cluster::of, service -> {
            Api.Elastic elastic = service.elastic();
            return new TableRow()
                    .text("NAME", service.name())
                    .text("STATE", service.status().state())
                    .text("HEALTHY", elastic.healthy() + "/" + elastic.size())
                    .text("IMAGE", elastic.imageName())
                    .text("PORTS", ports(elastic))
                    .text("VERSION", elastic.versionJson())
                    .text("ROLLOUT", elastic.rolloutStatus().phase());
        }));
    }

    private static String ports(Api.Elastic service) {
        return Stream.concat(
                        Stream.of(service.port()).filter(port -> port != 0).map(String::valueOf),
                        service.hostPorts().stream()
                                .map(port -> (port.address().isEmpty() ? "" : port.address() + ":") + port.outside()
                                        + "/" + port.protocol()))
                .collect(Collectors.joining(", "));
    }

    @Command(
            name = "create",
            abbreviateSynopsis = true,
            description =
                    "Creates a service. With a port, its instances run behind load balancers. With volumes, it has one instance that is updated in place.")
    void create(
            @Mixin GlobalOptions options,
            @Mixin ConfirmOption confirm,
            @Mixin OperationFollower follow,
            @Mixin ElasticOptions.OfService settings,
            @Parameters(index = "0", paramLabel = "NAME", description = "Name of the new service.") String name,
            @Option(
                            names = "--image",
                            required = true,
                            paramLabel = "IMAGE",
                            description = "Name of an image, or a reference to a registry such as nginx:stable.")
                    String image,
            @Parameters(
                            index = "1..*",
                            paramLabel = "COMMAND",
                            description = "Command to run in each instance. Defaults to the image's command.")
                    @Nullable
                    List<String> command) {
        create(
                options,
                confirm,
                follow,
                Api.CreateClusterRequest.of(settings.body(options))
                        .name(name)
                        .image(image)
                        .command(command));
    }

    @Command(
            name = "update",
            abbreviateSynopsis = true,
            description =
                    "Changes a service's settings. Running instances are replaced only if its roll-out mode is rolling.")
    void update(
            @Mixin GlobalOptions options,
            @Mixin ConfirmOption confirm,
            @Mixin ElasticOptions.OfService settings,
            @Parameters(paramLabel = "NAME", description = NAME) String name,
            @Option(names = "--name", paramLabel = "NEW", description = "New name.") @Nullable String newName,
            @Option(names = "--plan", description = "Show what would change, and change nothing.") boolean plan) {
        client(options, name).update(settings.body(options).name(newName), confirm, plan, clock);
    }

    @Command(
            name = "rollout",
            abbreviateSynopsis = true,
            description = "Updates a service and replaces its instances." + RolloutOptions.DESCRIPTION)
    void rollout(
            @Mixin GlobalOptions options,
            @Mixin ConfirmOption confirm,
            @Mixin OperationFollower follow,
            @Mixin ElasticOptions.OfService settings,
            @Mixin RolloutOptions rollout,
            @Parameters(paramLabel = "NAME", description = NAME) String name) {
        client(options, name).rollOut(rollout.addTo(settings.body(options)), confirm, follow, clock);
    }

    @Command(name = "scale", description = "Sets a fixed size or resumes autoscaling.")
    void scale(
            @Mixin GlobalOptions options,
            @Parameters(index = "0", paramLabel = "NAME", description = NAME) String name,
            @Parameters(index = "1", paramLabel = "N|auto", description = "Number of instances, or 'auto'.")
                    String size) {
        client(options, name).scale(size);
    }
}
