package dev.covey.cli.command;

import dev.covey.cli.client.ExitCode;
import dev.covey.cli.client.Refusal;
import dev.covey.cli.output.Cells;
import dev.covey.cli.output.Column;
import dev.covey.cli.output.Output;
import dev.covey.cli.output.Table;
import java.time.Duration;
import java.time.InstantSource;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The {@code covey backup} commands. */
@Command(name = "backup", description = "Creates and restores encrypted cluster backups.")
public final class BackupCommands {

    private static final String ALL = "backups";
    private static final String BUCKET = "s3://";

    private final InstantSource clock;

    /** Creates the commands with the clock used for timeouts. */
    public BackupCommands(InstantSource clock) {
        this.clock = clock;
    }

    @Command(
            name = "schedule",
            description = {
                "Sets the backup destination, interval and passphrase. Omitted settings are"
                        + " unchanged.",
                "You need the passphrase to restore a backup. Store it outside the cluster."
            })
    void schedule(
            @Mixin Connection connection,
            @Mixin Passphrase passphrase,
            @Mixin BucketOptions bucket,
            @Option(
                            names = "--to",
                            paramLabel = "PLACE",
                            description =
                                    "Destination: a directory on the active master, or"
                                            + " s3://BUCKET/PREFIX.")
                    @Nullable String to,
            @Option(
                            names = "--every",
                            paramLabel = "TIME",
                            description =
                                    "Interval, such as 6h. Defaults to 1d; 0h disables scheduled"
                                            + " backups.")
                    @Nullable String every,
            @Option(
                            names = "--keep",
                            paramLabel = "N",
                            description = "Number of backups to keep. Defaults to 7.")
                    @Nullable Integer keep) {
        ObjectNode body =
                Api.body(
                        "to",
                        to,
                        "everyHours",
                        every == null ? null : hours(every),
                        "keep",
                        keep,
                        "passphrase",
                        passphrase.given().orElse(null));
        if (bucket.asked() || (to != null && to.startsWith(BUCKET))) {
            body.setAll(
                    Api.body(
                            "endpoint",
                            bucket.endpoint().orElse(null),
                            "region",
                            bucket.region().orElse(null),
                            "accessKey",
                            bucket.accessKey().orElse(null),
                            "secretKey",
                            bucket.secretKey().orElse(null)));
        }
        JsonNode changed = connection.client().patch(Api.of(ALL), body).json();
        connection
                .output()
                .done(changed, "Schedule saved. Run 'covey backup save' to back up now.");
    }

    private static int hours(String every) {
        Duration period = Api.span(every);
        if (period.toMinutesPart() != 0 || period.toSecondsPart() != 0) {
            throw new Refusal(
                    ExitCode.USAGE, "Expected whole hours or days such as 6h or 1d for --every.");
        }
        return Math.clamp(period.toHours(), 0, Integer.MAX_VALUE);
    }

    @Command(name = "save", description = "Backs up the cluster now.")
    void save(
            @Mixin Connection connection,
            @Mixin Follow follow,
            @Option(
                            names = "--to",
                            paramLabel = "PLACE",
                            description = "Destination for this backup only.")
                    @Nullable String to) {
        JsonNode started = connection.client().post(Api.of(ALL), Api.body("to", to)).json();
        follow.until(connection, started, clock);
    }

    @Command(name = "list", description = "Lists backups, newest first.")
    void list(@Mixin Connection connection) {
        JsonNode answer = connection.client().get(Api.of(ALL)).json();
        Output output = connection.output();
        Table table =
                new Table(
                        Column.time("SAVED", "/savedAt"),
                        Column.bytes("SIZE", "/bytes"),
                        Column.at("FILE", "/name"));
        output.list(answer, table, "There are no backups.");
        if (output.machine()) {
            return;
        }
        output.note(schedule(answer));
        String trouble = Cells.text(answer.path("trouble"));
        if (!trouble.isEmpty()) {
            throw new Refusal(ExitCode.FAILED, trouble);
        }
    }

    private static String schedule(JsonNode answer) {
        if (!answer.has("to")) {
            return "No destination is set. Set one with 'covey backup schedule --to ...'.";
        }
        String next = answer.has("nextAt") ? Cells.time(answer.path("nextAt")) : "on demand";
        return "Destination: %s. Next backup: %s.".formatted(Cells.text(answer.path("to")), next);
    }
}
