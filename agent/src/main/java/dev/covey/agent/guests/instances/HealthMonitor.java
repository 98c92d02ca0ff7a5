package dev.covey.agent.guests.instances;

import dev.covey.wire.v1.HealthItem;
import dev.covey.wire.v1.InstanceItem;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Runs the health command of one instance in the background, and keeps the verdict. A new agent has no verdict until
 * the command passes or has used up its retries. For the thread of the instance's lifecycle.
 */
final class HealthMonitor {
    /** Without a command, a new process must be seen to run for this long. One that is misconfigured ends sooner. */
    private static final Duration MIN_RUN = Duration.ofMillis(700);

    /** For this long, the steps for a new process that is not healthy yet follow each other closely. */
    private static final Duration EAGER = Duration.ofSeconds(10);

    private static final Duration RETRY_PAUSE = Duration.ofMillis(500);

    private final InstanceEngine engine;
    private final Executor background;
    private Optional<CompletableFuture<Optional<String>>> check = Optional.empty();
    private Optional<Boolean> healthy = Optional.empty();
    private String lastFailure = "";
    private int failures;
    private long checkedAt;

    /** Whether the process is new and has never been healthy, and for how long it has been seen to run. */
    private boolean starting;

    private OptionalLong firstSeenAt = OptionalLong.empty();
    private Duration seenFor = Duration.ZERO;

    HealthMonitor(InstanceEngine engine, Executor background) {
        this.engine = engine;
        this.background = background;
    }

    /** Notes that the instance has a new process, which has yet to prove itself. */
    void started(InstanceItem one) {
        check = Optional.empty();
        healthy = Optional.of(false).filter(_ -> one.hasHealth());
        lastFailure = "";
        failures = 0;
        starting = one.hasHealth();
        firstSeenAt = OptionalLong.empty();
        seenFor = Duration.ZERO;
    }

    /** Takes the result of the last check of a running instance, and begins the next one if it is due. */
    void step(InstanceItem one, long now) {
        HealthItem settings = one.getHealth();
        firstSeenAt = OptionalLong.of(firstSeenAt.orElse(now));
        seenFor = Duration.ofNanos(now - firstSeenAt.getAsLong());
        if (settings.getCommandCount() == 0) {
            starting &= seenFor.compareTo(MIN_RUN) < 0;
            healthy = Optional.of(!starting).filter(_ -> one.hasHealth());
            return;
        }
        if (check.filter(CompletableFuture::isDone).isPresent()) {
            Optional<String> failure = check.get().join();
            check = Optional.empty();
            checkedAt = now;
            lastFailure = failure.orElse("");
            failures = failure.isPresent() ? failures + 1 : 0;
            starting &= failures > 0;
            if (failures == 0 || failures >= settings.getRetries()) {
                healthy = Optional.of(failures == 0);
            }
        }
        boolean due = healthy.orElse(false)
                ? now - checkedAt >= TimeUnit.SECONDS.toNanos(settings.getIntervalSeconds())
                : failures == 0 || !isEager() || now - checkedAt >= RETRY_PAUSE.toNanos();
        if (check.isEmpty() && due) {
            CompletableFuture<Optional<String>> result = new CompletableFuture<>();
            check = Optional.of(result);
            background.execute(() -> result.complete(run(one)));
        }
    }

    private Optional<String> run(InstanceItem one) {
        try {
            return engine.checkHealth(one);
        } catch (InstanceException | RuntimeException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /** Returns whether a verdict on a new process is expected soon, for which a deploy may be waiting. */
    boolean isEager() {
        return starting && seenFor.compareTo(EAGER) < 0;
    }

    /** Returns the verdict; empty while there is none. */
    Optional<Boolean> healthy() {
        return healthy;
    }

    /** Returns why the instance is unhealthy; empty unless its command has failed. */
    String why() {
        return healthy.orElse(true) ? "" : lastFailure;
    }
}
