package dev.covey.cli.command.elastic;

import dev.covey.cli.api.Api;
import dev.covey.cli.apply.ClusterRun;
import dev.covey.cli.apply.HealthReports;
import dev.covey.cli.client.ApiClient;
import dev.covey.cli.client.ApiReply;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.CommandWaiter;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.client.InstanceOutputPrinter;
import dev.covey.cli.command.ApiRequests;
import dev.covey.cli.command.ConfirmOption;
import dev.covey.cli.command.GlobalOptions;
import dev.covey.cli.command.LogOptions;
import dev.covey.cli.command.LogPrinter;
import dev.covey.cli.command.OperationFollower;
import dev.covey.cli.command.UserTerminal;
import dev.covey.cli.command.WaitOptions;
import dev.covey.cli.output.CellFormatter;
import dev.covey.cli.output.LogLines;
import dev.covey.cli.output.OutputPrinter;
import dev.covey.cli.output.TableRow;
import dev.covey.cli.output.TextTable;
import dev.covey.model.PluralForms;
import java.io.InputStream;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Carries out the subcommands that {@code covey service}, {@code covey job} and {@code covey cluster} share.
 *
 * @param noun the command's name
 * @param name as the user typed it
 * @param path of the service, job or cluster in the API
 */
record ElasticClient(GlobalOptions options, String noun, String name, String path) {

    static ElasticClient ofCluster(GlobalOptions options, String name) {
        return new ElasticClient(options, "cluster", name, options.client().cluster(name));
    }

    /** Returns the client of a service or a job. */
    static ElasticClient ofApplication(GlobalOptions options, String noun, String name) {
        return new ElasticClient(options, noun, name, ApiRequests.of(noun + "s", name));
    }

    /** Follows the operation that a write has started, if any. */
    static void awaitRollout(GlobalOptions options, OperationFollower follow, ApiReply answer, InstantSource clock) {
        if (Api.Operation.of(answer).hasAttempt()) {
            follow.await(options, answer, clock);
            if (!follow.result().isEmpty()) {
                options.output().note(follow.result());
            }
        } else {
            options.output().done(answer, "There is nothing to replace.");
        }
    }

    Api.Cluster get() {
        return Api.Cluster.of(options.client().get(path));
    }

    /** Sends an update, and reports which instances have it. */
    void update(Api.UpdateClusterRequest body, ConfirmOption confirm, boolean plan, InstantSource clock) {
        ApiClient client = confirm.client(options);
        if (plan) {
            options.output().plan(client.patch(path + "?plan=true", body));
            return;
        }
        // A path with the name would not outlive a change of the name.
        Api.Cluster before = get();
        String stable = noun.equals("cluster") ? path : ApiRequests.of(noun + "s", before.id());
        ApiReply answer = client.patch(stable, body);
        boolean started = Api.Operation.of(answer).hasAttempt();
        Api.Cluster updated = Api.Cluster.of(started ? client.get(stable) : answer);
        awaitChecks(stable, body, before, updated, clock);
        options.output().done(answer, ClusterUpdateReport.of(noun, updated, started));
    }

    /** Sends an update that replaces the instances, and follows its rollout. */
    void rollOut(Api.UpdateClusterRequest body, ConfirmOption confirm, OperationFollower follow, InstantSource clock) {
        Optional<Api.Cluster> before =
                follow.waitOptions.wait && HealthReports.setsCheck(body.json()) ? Optional.of(get()) : Optional.empty();
        awaitRollout(options, follow, confirm.client(options).patch(path, body), clock);
        before.ifPresent(was -> awaitChecks(path, body, was, get(), clock));
    }

    /** Throws if an update has given the running version a health check that no instance passes. */
    private void awaitChecks(
            String stable,
            Api.UpdateClusterRequest body,
            Api.Cluster before,
            Api.Cluster updated,
            InstantSource clock) {
        // A check that comes with a new version applies only to that version's instances.
        if (updated.elastic().version() != before.elastic().version()
                || before.elastic().healthy() == 0
                || !HealthReports.setsCheck(body.json())) {
            return;
        }
        options.output().note("Waiting for the first results of the new health check.");
        new CommandWaiter(clock, HealthReports.delay(updated.elastic()), options.output()::note)
                .poll(() -> Optional.of(Api.Cluster.of(options.client().get(stable)))
                        .filter(now -> now.elastic().healthy() == 0 || HealthReports.isUndone(body.json(), now)))
                .ifPresent(failed -> {
                    throw HealthReports.failure(body.json(), failed);
                });
    }

    void rollBack(OperationFollower follow, @Nullable Integer version, InstantSource clock) {
        awaitRollout(
                options,
                follow,
                options.client().post(path + ":rollback", new Api.RollbackRequest().version(version)),
                clock);
    }

    void history() {
        TextTable<Api.Version> table = new TextTable<>(
                Api.Version::of,
                version -> new TableRow()
                        .text("VERSION", version.numberJson())
                        .text("CREATED", CellFormatter.time(version.createdAt()))
                        .text("STATE", version.state())
                        .text("IMAGE", version.image())
                        .text("DIGEST", "%.12s".formatted(version.digest()))
                        .text(
                                "CHANGES",
                                version.hasRollbackTo()
                                        ? "rollback to " + version.rollbackTo()
                                        : String.join(", ", CellFormatter.texts(version.changes()))));
        options.output().list(OutputPrinter.items(elastic().versionsJson()), table, "It has no version yet.");
    }

    void runs() {
        TextTable<Api.Elastic.Run> table = new TextTable<>(
                Api.Elastic.Run::of,
                run -> new TableRow()
                        .text("NAME", run.name())
                        .text("STARTED", CellFormatter.time(run.startedAt()))
                        .text("TRIGGER", run.trigger())
                        .text("COMMAND", run.command())
                        .text("RESULT", run.message()));
        options.output().list(OutputPrinter.items(elastic().runsJson()), table, "It has run no command yet.");
    }

    /** Runs a command, or a job's own for null, and returns its exit code. */
    int run(WaitOptions waiting, @Nullable List<String> command, InstantSource clock) {
        Duration timeout = ApiRequests.parseDuration(waiting.timeout());
        Optional<InputStream> input = UserTerminal.redirectedInput();
        var run = new ClusterRun(
                options.client(), path, noun, command == null ? List.of() : command, input.filter(_ -> waiting.wait));
        if (!waiting.wait) {
            input.ifPresent(_ -> options.output().note("With --no-wait, the command gets no input."));
            options.output()
                    .done(
                            run.container().json(),
                            "The command runs in '%s'."
                                    .formatted(
                                            CellFormatter.text(run.container().name())));
            return 0;
        }
        Api.Elastic.Run ended;
        try (LogLines out = new LogLines(line -> System.out.println(LogLines.printable(line)));
                LogLines errors = new LogLines(line -> System.err.println(LogLines.printable(line)))) {
            var printer = new InstanceOutputPrinter(
                    UserTerminal.isDevice("stdout") ? out : System.out,
                    UserTerminal.isDevice("stderr") ? errors : System.err);
            ended = run.follow(printer, options.output()::note, clock, timeout);
        }
        if (!ended.hasExitCode()) {
            throw new CliException(ExitCode.FAILED, CellFormatter.text(ended.message()));
        }
        return ended.exitCodeJson().asInt();
    }

    /** Prints the logs, and returns the exit code. */
    int logs(LogOptions asked) {
        return new LogPrinter(options, asked, true).print(path, Map.of());
    }

    void scale(String size) {
        if (!size.matches("[1-9][0-9]{0,2}|auto")) {
            throw new CliException(
                    ExitCode.USAGE,
                    "The size must be a number from 1 to 999 or auto, not '%s'.".formatted(CellFormatter.quoted(size)));
        }
        int fixed = size.equals("auto") ? 0 : Integer.parseInt(size);
        var request = new Api.UpdateClusterRequest().fixedSize(fixed);
        // A service that does not scale automatically has no bounds that its user has chosen.
        if (fixed > 0
                && noun.equals("service")
                && elastic().minSize() == elastic().maxSize()) {
            request.minSize(fixed).maxSize(fixed);
        }
        options.output()
                .done(
                        options.client().patch(path, request),
                        fixed == 0
                                ? title() + " scales automatically."
                                : "%s is scaling to %s.".formatted(title(), PluralForms.count(fixed, "instance")));
    }

    /** Returns the words that begin a sentence about it, such as "Service 'web'". */
    String title() {
        return "%s%s '%s'".formatted(Character.toUpperCase(noun.charAt(0)), noun.substring(1), name);
    }

    private Api.Elastic elastic() {
        Api.Cluster shown = get();
        if (!shown.hasElastic()) {
            throw new CliException(ExitCode.CONFLICT, "This cluster is not elastic.");
        }
        return shown.elastic();
    }
}
