package dev.covey.cli.apply;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.ApiClient;
import dev.covey.cli.client.ApiReply;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.output.CellFormatter;
import dev.covey.cli.output.OperationLog;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Polls the API for {@code covey apply}, also through a change of master, and prints progress. For one thread. */
public final class ApplyWaiter {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);
    private static final Duration MAX_OUTAGE = Duration.ofMinutes(2);

    private final ApiClient client;
    private final Consumer<String> progress;
    private final InstantSource clock;
    private final Duration timeout;
    private final Map<String, OperationLog> logs = new HashMap<>();

    /** The timeout applies to each wait. */
    public ApplyWaiter(ApiClient client, Consumer<String> progress, InstantSource clock, Duration timeout) {
        this.client = client;
        this.progress = progress;
        this.clock = clock;
        this.timeout = timeout;
    }

    Instant now() {
        return clock.instant();
    }

    Duration timeout() {
        return timeout;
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
        Instant answered = now();
        Instant end = answered.plus(timeout);
        do {
            try {
                ApiReply reply = client.get(path);
                if (done.test(reply)) {
                    return reply;
                }
                answered = now();
            } catch (CliException e) {
                if (e.exit() != ExitCode.UNAVAILABLE || now().isAfter(answered.plus(MAX_OUTAGE))) {
                    throw e;
                }
            }
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        } while (now().isBefore(end));
        throw new CliException(ExitCode.UNKNOWN, late);
    }
}
