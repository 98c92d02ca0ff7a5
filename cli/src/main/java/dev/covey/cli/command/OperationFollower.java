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
import java.time.InstantSource;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import picocli.CommandLine.Mixin;

/** Prints an operation's stages and log until it finishes. */
public final class OperationFollower {

    @Mixin
    public WaitOptions waitOptions = new WaitOptions();

    private String result = "";

    /** Follows an operation unless {@code --no-wait} is set; throws if it does not succeed. */
    public void await(GlobalOptions globalOptions, JsonSource answer, InstantSource clock) {
        Api.Operation operation = Api.Operation.of(answer);
        OutputPrinter output = globalOptions.output();
        String id = operation.id();
        if (!waitOptions.wait) {
            output.done(operation, "Operation " + id + " has started.");
            return;
        }

        Api.Operation last = follow(globalOptions, operation, clock);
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

    private Api.Operation follow(GlobalOptions options, Api.Operation started, InstantSource clock) {
        if (Set.of("upgrade", "node-reboot").contains(started.type())) {
            waitOptions.expectAllNodes();
        }
        boolean replacesLocalMaster = started.type().equals(OperationSpec.MASTER_SWAP) && options.usesLocalMaster();
        OperationLog log = new OperationLog(started.status());
        AtomicReference<Api.Operation> seen = new AtomicReference<>(started);
        return waitOptions
                .waiter(options, clock)
                .until(
                        () -> {
                            if (replacesLocalMaster && options.isLocalWorker()) {
                                return Optional.of(demoted(options.output(), seen.get()));
                            }
                            try {
                                seen.set(Api.Operation.of(
                                        options.client().get(ApiRequests.of("operations", started.id()))));
                            } catch (CliException e) {
                                return Optional.of(deleted(options, seen.get(), e));
                            }
                            return Optional.of(seen.get()).filter(operation -> ended(options.output(), log, operation));
                        },
                        stillRunning(started.id()));
    }

    /** The demotion is a swap's last step, and it ends root's access to the API on this machine. */
    private static Api.Operation demoted(OutputPrinter output, Api.Operation last) {
        output.note("The swap is complete, and this node is a worker. Run further commands on the new" + " master.");
        return succeeded(last);
    }

    /**
     * A master stops forwarding requests to a linked cluster once that reports its deletion, which can be before the
     * operation's end was read.
     *
     * @throws CliException the refusal, if it has another reason
     */
    private static Api.Operation deleted(GlobalOptions options, Api.Operation last, CliException refusal) {
        if (!last.type().equals(OperationSpec.CLUSTER_DELETE) || !refusal.code().equals("cluster_archived")) {
            throw refusal;
        }
        Api.Deletion deletion = options.client().linkedClusterDeletion().orElseThrow(() -> refusal);
        options.output().note("To restore the cluster, run: " + deletion.restoreCommand());
        Api.Operation done = succeeded(last);
        done.editStatus().result("The cluster was deleted. Its final backup is %s.".formatted(deletion.backup()));
        return done;
    }

    private static Api.Operation succeeded(Api.Operation last) {
        Api.Operation done = Api.Operation.of(last.json().deepCopy());
        done.editStatus().state("Succeeded").stages().forEach(stage -> stage.state("Succeeded"));
        return done;
    }

    private String stillRunning(String id) {
        return "The operation is still running after %s. See 'covey operation show %s'."
                .formatted(waitOptions.timeout(), id);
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
