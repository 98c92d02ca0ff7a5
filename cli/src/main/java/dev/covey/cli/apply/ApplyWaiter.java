package dev.covey.cli.apply;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.ApiClient;
import dev.covey.cli.client.ApiReply;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.CommandWaiter;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.output.CellFormatter;
import dev.covey.cli.output.OperationLog;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Waits for the resources and operations of {@code covey apply}, and prints their progress. For one thread. */
public final class ApplyWaiter {
    private final ApiClient client;
    private final Consumer<String> progress;
    private final CommandWaiter waiter;
    private final Map<String, OperationLog> logs = new HashMap<>();

    /** The timeout applies to each wait. */
    public ApplyWaiter(ApiClient client, Consumer<String> progress, InstantSource clock, Duration timeout) {
        this.client = client;
        this.progress = progress;
        this.waiter = new CommandWaiter(clock, timeout, progress);
    }

    Instant now() {
        return waiter.clock().instant();
    }

    CommandWaiter waiter() {
        return waiter;
    }

    void note(String title, String line) {
        progress.accept(title + ": " + line.strip());
    }

    /** Waits until an operation has succeeded, and throws if it ends in another way. */
    public Api.Operation succeeded(String title, Api.Operation started) {
        return reached(title, started, _ -> false);
    }

    /** Like {@link #succeeded}, but returns as soon as the operation meets a condition. */
    Api.Operation reached(String title, Api.Operation started, Predicate<Api.Operation> enough) {
        String id = started.id();
        OperationLog log = logs.computeIfAbsent(id, _ -> new OperationLog(started.status()));
        Api.Operation last = Api.Operation.of(until(
                DeclaredKind.SETTINGS.path() + "/operations/" + ApiClient.encodeSegment(id),
                reply -> {
                    Api.Operation operation = Api.Operation.of(reply);
                    log.news(operation.status()).forEach(line -> note(title, line));
                    return enough.test(operation) || OperationLog.hasEnded(operation.status());
                },
                "The operation is still running. See 'covey operation show %s'.".formatted(id)));
        if (!enough.test(last) && !last.status().state().equals("Succeeded")) {
            throw new CliException(
                    ExitCode.FAILED,
                    "%s: %s"
                            .formatted(
                                    last.status().state(),
                                    CellFormatter.text(last.status().result())));
        }
        return last;
    }

    /**
     * Reads a resource until it meets a condition.
     *
     * @param late the error message on timeout
     */
    ApiReply until(String path, Predicate<ApiReply> done, String late) {
        return waiter.until(() -> Optional.of(client.get(path)).filter(done), late);
    }
}
