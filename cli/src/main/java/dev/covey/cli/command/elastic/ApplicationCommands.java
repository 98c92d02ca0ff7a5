package dev.covey.cli.command.elastic;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.InstanceRemoval;
import dev.covey.cli.command.ApiField;
import dev.covey.cli.command.ApiRequests;
import dev.covey.cli.command.ConfirmOption;
import dev.covey.cli.command.GlobalOptions;
import dev.covey.cli.command.LogOptions;
import dev.covey.cli.command.OperationFollower;
import dev.covey.cli.command.WaitOptions;
import dev.covey.cli.output.TrashAdvice;
import java.time.InstantSource;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The subcommands that are the same for services and jobs. picocli finds inherited methods only if they are public. */
public abstract sealed class ApplicationCommands permits ServiceCommands, JobCommands {
    private static final String NOUN = "${PARENT-COMMAND-NAME}";

    static final String NAME = "The " + NOUN + "'s name or id.";

    final InstantSource clock;
    private final String noun;

    ApplicationCommands(String noun, InstantSource clock) {
        this.noun = noun;
        this.clock = clock;
    }

    ElasticClient client(GlobalOptions options, String name) {
        return ElasticClient.ofApplication(options, noun, name);
    }

    void create(GlobalOptions options, ConfirmOption confirm, OperationFollower follow, Api.CreateClusterRequest body) {
        ElasticClient.awaitRollout(
                options, follow, confirm.client(options).post(ApiRequests.of(noun + "s"), body), clock);
    }

    @Command(name = "show", description = "Shows one " + NOUN + ".")
    public void show(@Mixin GlobalOptions options, @Parameters(paramLabel = "NAME", description = NAME) String name) {
        Api.Cluster found = client(options, name).get();
        ClusterSummary.of(found).show(options.output(), found);
    }

    @Command(
            name = "delete",
            description = "Moves a " + NOUN + " to the trash. The volumes that its settings name stay.")
    public void delete(
            @Mixin GlobalOptions options,
            @Mixin ConfirmOption confirm,
            @Mixin WaitOptions waiting,
            @Parameters(paramLabel = "NAME", description = NAME) String name,
            @Option(names = "--plan", description = "Show what would happen without changing anything.") boolean plan) {
        ElasticClient target = client(options, name);
        Api.Cluster found = target.get();
        String id = found.id();
        String path = ApiRequests.of(noun + "s", id);
        if (plan) {
            options.output().plan(options.client().delete(path + "?plan=true"));
            return;
        }

        confirm.client(options).delete(path);
        if (waiting.wait) {
            new InstanceRemoval(options.client(), waiting.waiter(options, clock)).awaitCluster(id);
        }
        options.output().deleted(name, TrashAdvice.deleted(target.title(), noun, found.name()));
    }

    @Command(name = "logs", description = "Prints the logs of a " + NOUN + "'s containers.")
    public int logs(
            @Mixin GlobalOptions options,
            @Mixin LogOptions asked,
            @Parameters(paramLabel = "NAME", description = NAME) String name) {
        return client(options, name).logs(asked);
    }

    @Command(name = "history", description = "Lists the kept versions of a " + NOUN + ".")
    public void history(
            @Mixin GlobalOptions options, @Parameters(paramLabel = "NAME", description = NAME) String name) {
        client(options, name).history();
    }

    @Command(
            name = "rollback",
            description = "Returns a " + NOUN
                    + " to an earlier version. Secrets keep their present values, and no release command runs.")
    public void rollback(
            @Mixin GlobalOptions options,
            @Mixin OperationFollower follow,
            @Parameters(paramLabel = "NAME", description = NAME) String name,
            @ApiField("version")
                    @Option(
                            names = "--to",
                            paramLabel = "VERSION",
                            description =
                                    "A number from 'history'. Defaults to the last healthy version before this one.")
                    @Nullable
                    Integer version) {
        client(options, name).rollBack(follow, version, clock);
    }

    @Command(
            name = "run",
            description =
                    "Runs a command once in a new container of a " + NOUN + ". Exits with the command's exit code.")
    public int run(
            @Mixin GlobalOptions options,
            @Mixin WaitOptions waiting,
            @Parameters(index = "0", paramLabel = "NAME", description = NAME) String name,
            @Parameters(
                            index = "1..*",
                            paramLabel = "COMMAND",
                            description = "The program and its arguments. A job runs its own command without them.")
                    @Nullable
                    List<String> command) {
        return client(options, name).run(waiting, command, clock);
    }

    @Command(name = "runs", description = "Lists the latest runs of a " + NOUN + "'s commands.")
    public void runs(@Mixin GlobalOptions options, @Parameters(paramLabel = "NAME", description = NAME) String name) {
        client(options, name).runs();
    }
}
