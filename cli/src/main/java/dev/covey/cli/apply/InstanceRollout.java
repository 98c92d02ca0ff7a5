package dev.covey.cli.apply;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.ApiClient;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.client.InstanceOutputPrinter;
import dev.covey.cli.output.CellFormatter;
import dev.covey.cli.output.InstanceProgress;
import dev.covey.model.ShellWords;
import dev.covey.model.json.Json;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Makes one declared instance run with its new settings, and finds out whether it keeps running. For one thread. */
final class InstanceRollout {
    /** An instance has no health check, so it counts as started once its process has run this long. */
    private static final Duration STABLE = Duration.ofSeconds(5);

    /** How long a failing instance may take to recover, for example because its database is still starting. */
    private static final Duration GRACE = Duration.ofSeconds(15);

    private final ApiClient client;
    private final ApplyWaiter waiter;
    private final String title;
    private final String path;
    private Instant runningSince = Instant.MIN;
    private Instant giveUpAt = Instant.MAX;
    private Optional<String> lastExit = Optional.empty();

    InstanceRollout(ApiClient client, ApplyWaiter waiter, String title, String path) {
        this.client = client;
        this.waiter = waiter;
        this.title = title;
        this.path = path;
    }

    /**
     * Waits until its worker has tried a change. Restarts a container if that is needed, but never a virtual machine.
     */
    void start() {
        Api.Instance instance = await(each -> isSettled(each) || isFailing(each));
        if (isFailing(instance)) {
            giveUpAt = waiter.now().plus(GRACE); // All instances are started first, so they share this time.
        }
        if (needsRestart(instance) && !instance.guest().vm()) {
            waiter.note(title, "Restarting with its new settings.");
            var _ = client.post(path + ":restart", Json.object());
            instance = await(each -> (isSettled(each) && !needsRestart(each)) || isFailing(each));
        }
        runningSince = waiter.now();
        lastExit = Optional.of(exitOf(instance));
    }

    /** Throws, with the cause, unless the instance runs or is stopped as it should be. Prints its log in that case. */
    void verify() {
        Api.Instance instance = await(this::hasOutcome);
        if (isFailing(instance)) {
            printLog();
            throw new CliException(
                    ExitCode.FAILED,
                    "%s: %s"
                            .formatted(
                                    instance.status().state(),
                                    CellFormatter.text(instance.status().why())));
        }
        if (needsRestart(instance)) {
            waiter.note(
                    title,
                    "Some settings wait for 'covey instance restart %s'."
                            .formatted(ShellWords.lastArgument(CellFormatter.text(instance.name()))));
        }
    }

    private boolean hasOutcome(Api.Instance instance) {
        Instant now = waiter.now();
        if (!isSettled(instance)
                || lastExit.filter(exit -> !exit.equals(exitOf(instance))).isPresent()) {
            runningSince = now;
        }
        lastExit = Optional.of(exitOf(instance));
        if (isFailing(instance)) {
            giveUpAt = Collections.min(List.of(giveUpAt, now.plus(GRACE)));
            return isSettled(instance) || now.isAfter(giveUpAt);
        }
        return isSettled(instance) && (!instance.running() || now.isAfter(runningSince.plus(STABLE)));
    }

    private Api.Instance await(Predicate<Api.Instance> done) {
        return Api.Instance.of(waiter.until(
                path,
                reply -> done.test(Api.Instance.of(reply)),
                "It has not started yet. See 'covey instance list'."));
    }

    private void printLog() {
        var log = new ByteArrayOutputStream();
        try {
            int _ = new InstanceOutputPrinter(log, log).copy(client.events(path + "/log?lines=20"), _ -> {});
        } catch (CliException e) {
            waiter.note(title, "Its output is unavailable. " + e.getMessage());
        }
        log.toString(StandardCharsets.UTF_8)
                .lines()
                .forEach(line -> waiter.note(title, "| " + CellFormatter.safe(line)));
    }

    private static String exitOf(Api.Instance instance) {
        return instance.status().lastExit().json().toString();
    }

    private static boolean needsRestart(Api.Instance instance) {
        return instance.running()
                && instance.status().state().equals("Running")
                && !instance.status().applied().afterRestart().isEmpty();
    }

    private static boolean isSettled(Api.Instance instance) {
        return isAtRest(instance) || InstanceProgress.isSettled(instance, instance);
    }

    /** One that should not run and never has is as declared, whether or not a worker has taken it. */
    private static boolean isAtRest(Api.Instance instance) {
        return !instance.running() && InstanceProgress.state(instance).equals("pending");
    }

    private static boolean isFailing(Api.Instance instance) {
        return (!isAtRest(instance) && InstanceProgress.isStuck(instance, instance))
                || (isSettled(instance)
                        && InstanceProgress.hasExited(instance)
                        && instance.status().lastExit().code() != 0);
    }
}
