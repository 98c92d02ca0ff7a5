package dev.covey.cli.command.guests;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.ApiReply;
import dev.covey.cli.command.ApiField;
import dev.covey.cli.command.ApiRequests;
import dev.covey.cli.command.ConfirmOption;
import dev.covey.cli.command.GlobalOptions;
import dev.covey.cli.command.NameArguments;
import dev.covey.cli.command.cluster.backups.BackupCommands;
import dev.covey.cli.command.cluster.backups.BucketOptions;
import dev.covey.cli.command.cluster.backups.PassphraseOption;
import dev.covey.cli.output.CellFormatter;
import dev.covey.cli.output.TableRow;
import dev.covey.cli.output.TextTable;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code covey backup repository} commands. */
@Command(name = "repository", description = "Manages the places that hold backups of projects and instances.")
public final class RepositoryCommands {
    static final String ALL = "backup-repositories";

    private static final String NAME = "The repository's name.";

    /** How many backups of each instance stay. */
    static final class Retention {
        @Option(
                names = "--keep-last",
                paramLabel = "N",
                description = "Keep the N newest backups of each instance and project. Defaults to 3.")
        @Nullable
        Integer last;

        @Option(
                names = "--keep-hourly",
                paramLabel = "N",
                description = "Also keep one for each of N hours. Defaults to 0.")
        @Nullable
        Integer hourly;

        @Option(
                names = "--keep-daily",
                paramLabel = "N",
                description = "Also keep one for each of N days. Defaults to 7.")
        @Nullable
        Integer daily;

        @Option(
                names = "--keep-weekly",
                paramLabel = "N",
                description = "Also keep one for each of N weeks. Defaults to 4.")
        @Nullable
        Integer weekly;

        @Option(
                names = "--keep-monthly",
                paramLabel = "N",
                description = "Also keep one for each of N months. Defaults to 6.")
        @Nullable
        Integer monthly;
    }

    @Command(name = "list", description = "Lists repositories and their schedules.")
    void list(@Mixin GlobalOptions options) {
        TextTable<Api.Repository> table = new TextTable<>(
                Api.Repository::of,
                item -> new TableRow()
                        .text("NAME", item.name())
                        .text("PLACE", item.to())
                        .text("WORKER", item.nodeName())
                        .text(
                                "INSTANCES",
                                item.schedule().instances().isEmpty()
                                        ? "all"
                                        : CellFormatter.text(item.schedule().instances()))
                        .text("EVERY", interval(item.schedule().everyHours()))
                        .time("NEXT", item.nextAt())
                        .text("VERIFY EVERY", interval(item.schedule().verifyEveryHours()))
                        .text("LAST FAILURE", item.error().isEmpty() ? item.verifyError() : item.error()));
        options.output()
                .list(
                        options.client().list(ApiRequests.of(ALL)),
                        table,
                        "There are no repositories. Add one with 'covey backup repository add'.");
    }

    private static String interval(long hours) {
        return hours == 0 ? "on demand" : hours + "h";
    }

    @Command(
            name = "add",
            description = {
                "Creates a repository, or opens one that exists.",
                "You need the passphrase to restore a backup. Store it outside the cluster."
            })
    void add(
            @Mixin GlobalOptions options,
            @Mixin PassphraseOption passphrase,
            @Mixin BucketOptions bucket,
            @Parameters(paramLabel = "NAME", description = "Name of the new resource.") String name,
            @Option(
                            names = "--to",
                            required = true,
                            paramLabel = "PLACE",
                            description = "A directory on a worker, or s3://BUCKET/PREFIX.")
                    String to,
            @Option(
                            names = "--on",
                            paramLabel = "NODE",
                            description =
                                    "Worker that opens it; no other gets the passphrase. Defaults to the only worker.")
                    @Nullable
                    String node,
            @Option(
                            names = "--shared",
                            description = "Let every worker open it, and so read and delete all its backups."
                                    + " All must have mounted a directory, for example by NFS.")
                    boolean shared) {
        Api.AddRepositoryRequest body = new Api.AddRepositoryRequest()
                .name(name)
                .to(to)
                .node(node)
                .shared(shared)
                .passphrase(passphrase.need());
        if (to.startsWith("s3://")) {
            body.setAll(bucket.body());
        }
        ApiReply reply = options.client().post(ApiRequests.of(ALL), body);
        options.output()
                .done(reply, "Repository '%s' is ready. Next: 'covey backup repository schedule'.".formatted(name));
    }

    @Command(
            name = "schedule",
            description = {
                "Sets what is backed up, how often, and which backups stay.",
                "Omitted settings are unchanged."
            })
    void schedule(
            @Mixin GlobalOptions options,
            @Mixin Retention keep,
            @Mixin ConfirmOption confirm,
            @Parameters(paramLabel = "REPOSITORY", description = NAME) String name,
            @ApiField("everyHours")
                    @Option(
                            names = "--every",
                            paramLabel = "TIME",
                            description = "Interval, such as 6h or 1d; 0h disables scheduled backups.")
                    @Nullable
                    String every,
            @ApiField("verifyEveryHours")
                    @Option(
                            names = "--verify-every",
                            paramLabel = "TIME",
                            description = "Interval of checks that read all data, such as 7d; 0h disables" + " them.")
                    @Nullable
                    String verifyEvery,
            @Option(
                            names = "--instance",
                            paramLabel = "INSTANCE",
                            description =
                                    "Instance to back up, with its project. Defaults to all instances and projects; --instance= returns to that.")
                    @Nullable
                    List<String> named) {
        List<String> instances = new NameArguments(options, "instances").split(named);
        Api.ScheduleRepositoryRequest body = new Api.ScheduleRepositoryRequest()
                .everyHours(every == null ? null : BackupCommands.hours(every))
                .verifyEveryHours(verifyEvery == null ? null : BackupCommands.hours(verifyEvery))
                .instances(ApiRequests.withoutEmpty(instances))
                .keepLast(keep.last)
                .keepHourly(keep.hourly)
                .keepDaily(keep.daily)
                .keepWeekly(keep.weekly)
                .keepMonthly(keep.monthly);
        options.output().done(confirm.client(options).patch(ApiRequests.of(ALL, name), body), "Schedule saved.");
    }

    @Command(name = "remove", description = "Removes a repository from the cluster. Its backups stay.")
    void remove(
            @Mixin GlobalOptions options,
            @Mixin ConfirmOption confirm,
            @Parameters(paramLabel = "REPOSITORY", description = NAME) String name) {
        confirm.ask("Remove repository '%s' and forget its passphrase".formatted(name));
        options.client().delete(ApiRequests.of(ALL, name));
        options.output().deleted(name, "Repository '%s' removed. Its backups stay where they are.".formatted(name));
    }
}
