package dev.covey.cli.apply;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.ApiClient;
import dev.covey.cli.client.ApiReply;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.client.InstanceInput;
import dev.covey.cli.client.InstanceOutputPrinter;
import dev.covey.runtime.task.ShutdownHook;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PushbackInputStream;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * One run of a command in a service or a job, for the {@code run} subcommands and {@code covey apply}. For one thread.
 */
public final class ClusterRun {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

    private final ApiClient client;
    private final String cluster;
    private final String late;
    private final Api.Instance container;
    private final Optional<InputStream> input;
    private volatile boolean hasEnded;
    private volatile Optional<String> inputFailure = Optional.empty();

    /**
     * Starts the run.
     *
     * @param cluster its path in the API
     * @param noun the command that lists its runs, such as job
     * @param command empty for a job's own command
     * @param input for the command, which gets it while it is followed
     */
    public ClusterRun(
            ApiClient client, String cluster, String noun, List<String> command, Optional<InputStream> input) {
        this.input = input;
        this.late = "The command is still running. See 'covey %s runs'.".formatted(noun);
        this.client = client;
        this.cluster = cluster;
        this.container = Api.Instance.of(client.post(
                cluster + ":run", new Api.StartRunRequest().command(command).input(input.isPresent() ? true : null)));
    }

    /** Returns its container, as it was created. */
    public Api.Instance container() {
        return container;
    }

    /** Copies its output, and returns its outcome, also after a change of master. Throws after the timeout. */
    public Api.Elastic.Run follow(
            InstanceOutputPrinter printer, Consumer<String> notes, InstantSource clock, Duration timeout) {
        input.ifPresent(from -> Thread.startVirtualThread(() -> copyInput(client.copy(), from)));
        Thread copying = Thread.startVirtualThread(() -> copyOutput(client.copy(), printer, notes));
        try {
            Api.Elastic.Run ended = outcome(new ApplyWaiter(client, notes, clock, timeout)
                            .until(cluster, reply -> outcome(reply).isPresent(), late))
                    .orElseThrow();
            hasEnded = true;
            inputFailure.ifPresent(why -> {
                throw new CliException(ExitCode.FAILED, why);
            });
            if (ended.hasExitCode()) {
                copying.join();
            }
            return ended;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CliException(ExitCode.UNKNOWN, late);
        } finally {
            copying.interrupt();
        }
    }

    private Optional<Api.Elastic.Run> outcome(ApiReply reply) {
        return Api.Cluster.of(reply).elastic().runs().stream()
                .filter(run ->
                        run.instance().equals(container.id()) && !run.state().equalsIgnoreCase("running"))
                .findFirst();
    }

    private String containerPath() {
        return DeclaredKind.INSTANCE.path() + "/" + ApiClient.encodeSegment(container.id());
    }

    /** Returns the API path of the container, once that has started. */
    private String awaitStart(ApiClient own) {
        String path = containerPath();
        while (!Thread.currentThread().isInterrupted() && isUnstarted(own, path)) {
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
        return path;
    }

    /**
     * A script's input often stays open and empty, so this connects only once there is something to say. A command
     * whose input breaks off would take that for its end, so it is cancelled.
     */
    private void copyInput(ApiClient own, InputStream from) {
        var buffered = new PushbackInputStream(from);
        AtomicBoolean pending = new AtomicBoolean(hasData(buffered));
        ShutdownHook.onExit(() -> {
            if (pending.get() && !hasEnded) {
                cancel(client.copy(), containerPath());
            }
        });
        String path = awaitStart(own);
        try {
            int _ = new InstanceOutputPrinter(OutputStream.nullOutputStream(), OutputStream.nullOutputStream())
                    .copy(
                            own.events(path + "/connections", new Api.ConnectRequest()),
                            id -> Thread.startVirtualThread(() -> {
                                if (InstanceInput.of(own, path, id).send(buffered)) {
                                    pending.set(false);
                                }
                            }));
        } catch (CliException e) {
            if (pending.get() && e.exit() != ExitCode.NOT_FOUND) {
                inputFailure = Optional.of("The command has not got all of its input. " + e.getMessage());
                cancel(own, path);
            }
        }
    }

    private static boolean hasData(PushbackInputStream in) {
        try {
            int first = in.read();
            if (first >= 0) {
                in.unread(first);
            }
            return first >= 0;
        } catch (IOException _) {
            return false;
        }
    }

    private static void cancel(ApiClient own, String path) {
        try {
            own.delete(path);
        } catch (CliException _) {
            // It has ended, or will at its timeout.
        }
    }

    private void copyOutput(ApiClient own, InstanceOutputPrinter printer, Consumer<String> notes) {
        try {
            String path = awaitStart(own);
            int _ = printer.copy(own.events(path + "/log?follow=true&lines=100000"), _ -> {});
        } catch (CliException e) {
            if (!Thread.currentThread().isInterrupted()) {
                notes.accept("The output is incomplete. " + e.getMessage());
            }
        }
    }

    private static boolean isUnstarted(ApiClient own, String path) {
        try {
            return Set.of("Pending", "Failed")
                    .contains(Api.Instance.of(own.get(path)).status().state());
        } catch (CliException e) {
            return e.exit() == ExitCode.UNAVAILABLE; // if it is gone, its worker still has the log
        }
    }
}
