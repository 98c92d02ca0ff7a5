package dev.covey.cli.command.cluster.backups;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.ApiReply;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.command.ApiField;
import dev.covey.cli.command.ApiRequests;
import dev.covey.cli.command.ConfirmOption;
import dev.covey.cli.command.GlobalOptions;
import dev.covey.cli.command.OperationFollower;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code covey backup} commands. */
@Command(name = "backup", description = "Backs up and restores the cluster, projects and instances.")
public final class BackupCommands {

    private static final String ALL = "backups";
    private static final String BUCKET = "s3://";

    private final InstantSource clock;

    /** What is saved besides the cluster's records. */
    static final class SelectionOptions {
        @ApiField("savesData")
        @Option(
                names = "--data",
                negatable = true,
                description = "Save projects, instances, volumes and images too. That is the default.")
        @Nullable
        Boolean data;

        @ApiField("excluded")
        @Option(
                names = "--exclude",
                paramLabel = "NAME",
                description =
                        "Leave out this project, instance, detached volume or image. Repeat it for more; --exclude= leaves out nothing.")
        @Nullable
        List<String> excluded;
    }

    /** Creates the commands with the clock used for timeouts. */
    public BackupCommands(InstantSource clock) {
        this.clock = clock;
    }

    @Command(
            name = "schedule",
            description = {
                "Sets up the backups of everything: records, projects, instances, volumes and images. Omitted settings are unchanged.",
                "You need the passphrase to restore a backup. Store it outside the cluster."
            })
    void schedule(
            @Mixin GlobalOptions options,
            @Mixin ConfirmOption confirm,
            @Mixin PassphraseOption passphrase,
            @Mixin BucketOptions bucket,
            @Mixin SelectionOptions selection,
            @Option(
                            names = "--to",
                            paramLabel = "PLACE",
                            description = "Destination: a directory on the active master, or" + " s3://BUCKET/PREFIX.")
                    @Nullable
                    String to,
            @ApiField("second")
                    @Option(
                            names = "--also-to",
                            paramLabel = "PLACE",
                            description = "A second destination, which gets the same backups; --also-to= removes it.")
                    @Nullable
                    String second,
            @ApiField("everyHours")
                    @Option(
                            names = "--every",
                            paramLabel = "TIME",
                            description =
                                    "Interval, such as 6h. Defaults to 1h, or to 1d with --at; 0h disables scheduled backups.")
                    @Nullable
                    String every,
            @Option(
                            names = "--at",
                            paramLabel = "HH:MM",
                            description = "Time of day of a backup, in the cluster's time zone; --at= removes it.")
                    @Nullable
                    String at,
            @Option(
                            names = "--keep",
                            paramLabel = "N",
                            description =
                                    "Keep the N newest backups of the records, and one for each of N days. Defaults to 7.")
                    @Nullable
                    Integer keep) {
        Api.UpdateBackupScheduleRequest body = new Api.UpdateBackupScheduleRequest()
                .to(to)
                .everyHours(every == null ? null : hours(every))
                .at(at)
                .keep(keep)
                .savesData(selection.data)
                .excluded(ApiRequests.withoutEmpty(selection.excluded))
                .passphrase(passphrase.given().orElse(null));
        if (isBucket(to) || (bucket.asked() && second == null)) {
            body.setAll(bucket.body());
        }
        if (second != null) {
            var place = new Api.UpdateBackupScheduleRequest.Second().to(second);
            if (isBucket(second)) {
                place.setAll(bucket.body());
            }
            body.second(place);
        }
        ApiReply changed = confirm.client(options).patch(ApiRequests.of(ALL), body);
        options.output()
                .done(changed, "Schedule saved. 'covey backup list' shows the backups, and when the next one is due.");
    }

    private static boolean isBucket(@Nullable String place) {
        return place != null && place.startsWith(BUCKET);
    }

    public static int hours(String every) {
        Duration period = ApiRequests.parseDuration(every);
        if (period.toMinutesPart() != 0 || period.toSecondsPart() != 0) {
            throw new CliException(ExitCode.USAGE, "The interval must be whole hours or days, such as 6h or 1d.");
        }
        return Math.clamp(period.toHours(), 0, Integer.MAX_VALUE);
    }

    @Command(name = "save", description = "Backs up the cluster and its data now.")
    void save(
            @Mixin GlobalOptions options,
            @Mixin OperationFollower follow,
            @Option(
                            names = "--to",
                            paramLabel = "PLACE",
                            description = "Write only the cluster's records, to this other place.")
                    @Nullable
                    String to) {
        ApiReply started = options.client().post(ApiRequests.of(ALL), new Api.StartBackupRequest().to(to));
        follow.awaitResult(options, started, clock, "Saved");
    }
}
