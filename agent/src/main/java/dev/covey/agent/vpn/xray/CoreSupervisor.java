package dev.covey.agent.vpn.xray;

import dev.covey.agent.vpn.driver.DriverException;
import dev.covey.agent.vpn.driver.VpnDriver;
import dev.covey.runtime.task.ExponentialBackoff;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import io.grpc.netty.shaded.io.netty.util.concurrent.DefaultThreadFactory;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the VPN core running: adopts an existing process or starts one, with exponential backoff after failures. Only
 * {@link #runningCore} and {@link #problem} are thread-safe.
 */
final class CoreSupervisor {

    private static final Logger LOG = LoggerFactory.getLogger(CoreSupervisor.class);
    /** On a starved machine a start takes half a minute, and beginning again only prolongs it. */
    private static final Duration READY_WITHIN = Duration.ofMinutes(1);

    /** Longer, because giving up disconnects every user, and the slow side may be this starting agent. */
    private static final Duration ADOPTED_WITHIN = Duration.ofMinutes(1);

    private static final Duration POLL = Duration.ofMillis(20);
    private static final Duration STEADY = Duration.ofMinutes(1);
    private static final ExponentialBackoff BACKOFF =
            new ExponentialBackoff(Duration.ofMillis(200), Duration.ofSeconds(10));

    private final CoreProcess processes;
    private final CoreHome home;
    private final CoreAlerts alerts;
    private final TaskRunner tasks;
    private final Clock clock;
    private final EventLoopGroup group;

    private volatile @Nullable CoreHandle handle;
    private volatile @Nullable CoreHandle killed;
    private volatile String problem = "";
    private volatile Runnable listener = () -> {};
    private int failures;
    private long notBefore = Long.MIN_VALUE;

    /** A running core and its API client. */
    record CoreHandle(CoreProcess.Running core, CoreApi api, long since) {

        boolean isAlive() {
            return core.alive().getAsBoolean();
        }
    }

    CoreSupervisor(CoreProcess processes, CoreHome home, CoreAlerts alerts, TaskRunner tasks, Clock clock) {
        this.processes = processes;
        this.home = home;
        this.alerts = alerts;
        this.tasks = tasks;
        this.clock = clock;
        this.group = new MultiThreadIoEventLoopGroup(
                1, new DefaultThreadFactory("core-api", true), NioIoHandler.newFactory());
    }

    void onChange(Runnable wake) {
        listener = wake;
    }

    /** Returns the core if it is known to be running. */
    Optional<CoreHandle> runningCore() {
        return Optional.ofNullable(handle).filter(CoreHandle::isAlive);
    }

    /** Returns whether the core has died and {@link #ensureRunning} has not been called since. */
    boolean hasDied() {
        CoreHandle current = handle;
        return current != null && !current.isAlive();
    }

    /** Returns why no core is running; empty if one is. */
    Optional<String> problem() {
        return handle == null && !problem.isEmpty() ? Optional.of(problem) : Optional.empty();
    }

    /**
     * Returns the running core, starting it if necessary.
     *
     * @throws DriverException if it cannot be started now
     */
    CoreHandle ensureRunning() throws DriverException {
        CoreHandle current = handle;
        if (current != null && current.isAlive()) {
            return current;
        }
        long now = clock.nanos();
        if (current != null) {
            died(current, now);
        }
        if (now < notBefore) {
            throw new DriverException(problem);
        }
        try {
            CoreHandle begun = adoptOrStart(now);
            handle = begun;
            return begun;
        } catch (DriverException e) {
            problem = String.valueOf(e.getMessage());
            delay(now);
            throw e;
        }
    }

    /** Kills a core; it is started again by the next {@link #ensureRunning}. */
    void kill(CoreHandle victim) {
        killed = victim;
        victim.core().process().destroyForcibly();
    }

    void stop(VpnDriver.StopMode mode) {
        CoreHandle current = handle;
        handle = null;
        if (current != null) {
            current.api().close();
        }
        if (mode == VpnDriver.StopMode.ENDS) {
            processes.stop();
        }
        var _ = group.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }

    private void died(CoreHandle dead, long now) {
        problem = "The VPN core exited and is being restarted. Last log line: " + processes.lastLogLine();
        LOG.warn(problem);
        if (!dead.equals(killed)) {
            alerts.exited(dead.core().staleProgram());
        }
        dead.api().close();
        handle = null;
        if (now - dead.since() > STEADY.toNanos()) {
            failures = 0;
        } else {
            delay(now);
        }
    }

    private void delay(long now) {
        notBefore = now + BACKOFF.withoutJitter(failures++).toNanos();
    }

    private CoreHandle adoptOrStart(long now) throws DriverException {
        Optional<CoreProcess.Running> found = processes.find();
        CoreProcess.Running core = found.isPresent() ? found.get() : processes.start();
        CoreApi api = new CoreApi(home.api(), group, tasks);
        try {
            await(core, api, found.isPresent() ? ADOPTED_WITHIN : READY_WITHIN);
        } catch (DriverException e) {
            api.close();
            // An agent that is told to stop while it waits must leave the core running.
            if (!Thread.currentThread().isInterrupted()) {
                LOG.warn("stopping the VPN core: {}", e.getMessage());
                processes.stop();
            }
            throw e;
        }
        var _ = core.process().onExit().thenRun(() -> listener.run());
        LOG.info("the VPN core {}", found.isPresent() ? "was adopted" : "was started");
        return new CoreHandle(core, api, now);
    }

    private void await(CoreProcess.Running core, CoreApi api, Duration timeout) throws DriverException {
        long begun = clock.nanos();
        while (!api.isReady()) {
            if (!core.alive().getAsBoolean()) {
                throw new DriverException(
                        "The VPN core exited during startup. Last log line: " + processes.lastLogLine());
            }
            if (clock.since(begun).compareTo(timeout) > 0
                    || Thread.currentThread().isInterrupted()) {
                throw new DriverException("The VPN core did not become ready in time.");
            }
            TaskRunner.pause(POLL.plus(clock.since(begun).dividedBy(20)));
        }
    }
}
