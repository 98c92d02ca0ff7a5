package dev.covey.cli.command;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.json.JsonSource;
import dev.covey.cli.output.CellFormatter;
import dev.covey.cli.output.OperationLog;
import dev.covey.cli.output.OutputPrinter;
import dev.covey.model.cluster.OperationSpec;
import dev.covey.model.elastic.ProjectSpec;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.locks.LockSupport;
import picocli.CommandLine.Mixin;

/** Prints an operation's stages and log until it finishes. */
public final class OperationFollower {

    /** How long no master may answer while they swap places. */
    private static final Duration SWAP_OUTAGE = Duration.ofMinutes(2);

    @Mixin
    public WaitOptions waitOptions = new WaitOptions();

    private Duration restartTimeout = Duration.ZERO;
    private boolean replacesLocalMaster;
    private String result = "";

    /** Keeps following while the master is unreachable for up to this long. */
    public void tolerateRestarts(Duration timeout) {
        restartTimeout = timeout;
    }

    /** Follows an operation unless {@code --no-wait} is set; throws if it does not succeed. */
    public void await(GlobalOptions globalOptions, JsonSource answer, InstantSource clock) {
        Api.Operation operation = Api.Operation.of(answer);
        OutputPrinter output = globalOptions.output();
        String id = operation.id();
        if (!waitOptions.wait) {
            output.done(operation, "Operation " + id + " has started.");
            return;
        }

        if (operation.type().equals(OperationSpec.MASTER_SWAP)) {
            tolerateRestarts(SWAP_OUTAGE);
            replacesLocalMaster = globalOptions.usesLocalMaster();
        }
        Api.Operation last = restartTimeout.isZero()
                ? follow(globalOptions, operation, clock)
                : poll(globalOptions, operation, clock);
        if (output.isMachineReadable()) {
            output.document(last);
        }
        Api.Operation.Status status = last.status();
        result = CellFormatter.text(status.result());
        String state = CellFormatter.text(status.state());
        if (!state.equals("Succeeded")) {
            // An operation that follows a version's roll-out would only report the same outcome again.
            boolean followsVersion =
                    last.parameters().has("cluster") && last.parameters().has("version");
            followsVersion |= last.parameters().has(ProjectSpec.PARAMETER);
            String advice = followsVersion ? "" : " To try again, run 'covey operation retry %s'.".formatted(id);
            throw new CliException(
                    ExitCode.FAILED,
                    "%s: %s%s".formatted(state, result.matches("(?s).*[^.!?]") ? result + "." : result, advice));
        }
    }

    /** Like {@link #await}, and prints the result as a sentence that begins with {@code lead}. */
    public void awaitResult(GlobalOptions options, JsonSource operation, InstantSource clock, String lead) {
        await(options, operation, clock);
        if (waitOptions.wait && !options.output().isMachineReadable()) {
            options.output().done(operation, lead + " " + result + ".");
        }
    }

    /** Returns the result of the operation that was followed; empty with {@code --no-wait}. */
    public String result() {
        return result;
    }

    private Api.Operation follow(GlobalOptions globalOptions, Api.Operation started, InstantSource clock) {
        String id = started.id();
        OperationLog log = new OperationLog(started.status());
        return waitOptions.awaitFirst(
                globalOptions,
                clock,
                "operations",
                Api.Operation::of,
                item -> item.id().equals(id) && ended(globalOptions.output(), log, item),
                stillRunning(id));
    }

    private Api.Operation poll(GlobalOptions options, Api.Operation started, InstantSource clock) {
        String id = started.id();
        Api.Operation operation = started;
        OperationLog log = new OperationLog(started.status());
        Instant answered = clock.instant();
        Instant end = answered.plus(ApiRequests.parseDuration(waitOptions.timeout));
        while (clock.instant().isBefore(end)) {
            if (replacesLocalMaster && options.isLocalWorker()) {
                return demoted(options.output(), operation);
            }
            try {
                operation = Api.Operation.of(options.client().get(ApiRequests.of("operations", id)));
                if (ended(options.output(), log, operation)) {
                    return operation;
                }
                answered = clock.instant();
            } catch (CliException e) {
                if (clock.instant().isAfter(answered.plus(restartTimeout))) {
                    throw e;
                }
                options.reconnect();
            }
            LockSupport.parkNanos(Duration.ofSeconds(1).toNanos());
        }
        throw new CliException(ExitCode.UNKNOWN, stillRunning(id));
    }

    /** The demotion is a swap's last step, and it ends root's access to the API on this machine. */
    private static Api.Operation demoted(OutputPrinter output, Api.Operation last) {
        output.note("The swap is complete, and this node is a worker. Run further commands on the new" + " master.");
        Api.Operation done = Api.Operation.of(last.json().deepCopy());
        done.editStatus().state("Succeeded").stages().forEach(stage -> stage.state("Succeeded"));
        return done;
    }

    private String stillRunning(String id) {
        return "The operation is still running after %s. See 'covey operation show %s'."
                .formatted(waitOptions.timeout, id);
    }

    private static boolean ended(OutputPrinter output, OperationLog log, Api.Operation operation) {
        Api.Operation.Status status = operation.status();
        if (status.attempt() < operation.attempt()) {
            return false; // status of the previous attempt
        }
        log.news(status).forEach(output::note);
        return OperationLog.hasEnded(status);
    }
}
