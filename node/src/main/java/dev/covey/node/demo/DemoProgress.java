package dev.covey.node.demo;

import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.command.UserTerminal;
import dev.covey.cli.output.OutputPrinter;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Waits for the stages of the demo's work and prints a line for each; on a terminal, it also shows a status line that
 * updates. For one thread.
 */
final class DemoProgress {

    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);
    private static final String ERASE_LINE = "\r\u001b[K";

    private final OutputPrinter output;
    private final Clock clock;
    private final boolean live;
    private Supplier<String> status = () -> "";
    private long begun;

    DemoProgress(OutputPrinter output, Clock clock) {
        this.output = output;
        this.clock = clock;
        this.live = UserTerminal.find().isPresent() && !output.isMachineReadable();
    }

    /** Prints a heading and restarts the time. The live line shows {@code status} from now on. */
    void begin(String heading, Supplier<String> status) {
        output.note(heading);
        this.status = status;
        begun = clock.nanos();
    }

    /** Prints what has happened, with the time since the heading. */
    void report(String event) {
        output.note(line(event));
    }

    private String line(String text) {
        return String.format(Locale.ROOT, "%7.1f s  %s", clock.since(begun).toMillis() / 1000.0, text);
    }

    /** Waits until a condition holds, and then reports it. */
    void await(String event, BooleanSupplier condition) {
        until(event, condition);
        report(event);
    }

    /** Waits until a condition holds. It does not while the API refuses its requests. */
    void until(String event, BooleanSupplier condition) {
        long since = clock.nanos();
        try {
            while (!holds(condition)) {
                if (clock.since(since).compareTo(TIMEOUT) > 0) {
                    throw DemoMachine.failed("Waited %d minutes in vain until %s. Is this machine overloaded?"
                            .formatted(TIMEOUT.toMinutes(), event));
                }
                show(line(status.get()));
                pause();
            }
        } finally {
            show("");
        }
    }

    private static void pause() {
        TaskRunner.pause(POLL_INTERVAL);
        if (Thread.currentThread().isInterrupted()) {
            throw new CancellationException("The demo is ending.");
        }
    }

    private void show(String line) {
        if (live) {
            output.raw(ERASE_LINE + line);
        }
    }

    private static boolean holds(BooleanSupplier condition) {
        try {
            return condition.getAsBoolean();
        } catch (CliException e) {
            return false;
        }
    }

    /** Repeats a call while no master is available. Any thread may call this. */
    <T> T retry(Supplier<T> call) {
        long since = clock.nanos();
        while (true) {
            try {
                return call.get();
            } catch (CliException e) {
                if (e.exit() != ExitCode.UNAVAILABLE || clock.since(since).compareTo(TIMEOUT) > 0) {
                    throw e;
                }
                pause();
            }
        }
    }
}
