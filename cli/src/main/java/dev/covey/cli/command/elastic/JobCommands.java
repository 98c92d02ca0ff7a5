package dev.covey.cli.command.elastic;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.ApiReply;
import dev.covey.cli.command.ConfirmOption;
import dev.covey.cli.command.GlobalOptions;
import dev.covey.cli.command.ListOptions;
import dev.covey.cli.command.OperationFollower;
import dev.covey.cli.output.TableRow;
import dev.covey.cli.output.TextTable;
import java.time.InstantSource;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code covey job} commands. */
@Command(name = "job", description = "Manages jobs: commands that run on request or on a schedule.")
public final class JobCommands extends ApplicationCommands {

    /** Creates the commands with the clock used for timeouts. */
    public JobCommands(InstantSource clock) {
        super("job", clock);
    }

    @Command(name = "list", description = "Lists jobs.")
    void list(@Mixin GlobalOptions options, @Mixin ListOptions selection) {
        selection.print(options, "jobs", new TextTable<>(Api.Cluster::of, job -> {
            Api.Elastic elastic = job.elastic();
            Api.Elastic.Run last = elastic.runs().stream().findFirst().orElseGet(Api.Elastic.Run::new);
            return new TableRow()
                    .text("NAME", job.name())
                    .text("IMAGE", elastic.imageName())
                    .text("SCHEDULE", elastic.cron())
                    .time("NEXT", elastic.nextRunAt())
                    .time("LAST", last.startedAt())
                    .text("RESULT", last.state());
        }));
    }

    @Command(
            name = "create",
            abbreviateSynopsis = true,
            description = "Creates a job. It runs on its schedule, and with 'covey job run'.")
    void create(
            @Mixin GlobalOptions options,
            @Mixin ConfirmOption confirm,
            @Mixin OperationFollower follow,
            @Mixin ElasticOptions.OfJob settings,
            @Parameters(index = "0", paramLabel = "NAME", description = "Name of the new job.") String name,
            @Option(
                            names = "--image",
                            required = true,
                            paramLabel = "IMAGE",
                            description = "Name of an image, or a reference to a registry such as nginx:stable.")
                    String image,
            @Parameters(
                            index = "1..*",
                            paramLabel = "COMMAND",
                            description = "Command to run. Defaults to the image's command.")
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
            description = "Changes a job's image, command or settings for its later runs.")
    void update(
            @Mixin GlobalOptions options,
            @Mixin ConfirmOption confirm,
            @Mixin OperationFollower follow,
            @Mixin ElasticOptions.OfJob settings,
            @Parameters(index = "0", paramLabel = "NAME", description = NAME) String name,
            @Option(
                            names = "--image",
                            paramLabel = "IMAGE",
                            description = "Name of an image, or a reference to pull from a registry.")
                    @Nullable
                    String image,
            @Parameters(index = "1..*", paramLabel = "COMMAND", description = "A new command.") @Nullable
                    List<String> command,
            @Option(names = "--name", paramLabel = "NEW", description = "New name.") @Nullable String newName,
            @Option(names = "--plan", description = "Show what would change, and change nothing.") boolean plan) {
        Api.UpdateClusterRequest body =
                settings.body(options).name(newName).image(image).command(command);
        ApiReply answer =
                confirm.client(options).patch(client(options, name).path() + (plan ? "?plan=true" : ""), body);
        if (plan) {
            options.output().plan(answer);
        } else if (Api.Operation.of(answer).hasAttempt()) {
            ElasticClient.awaitRollout(options, follow, answer, clock);
        } else {
            options.output().done(answer, "The job is updated.");
        }
    }
}
