package dev.covey.agent.driver.xray;

import dev.covey.agent.driver.DriverException;
import dev.covey.agent.driver.VpnDriver;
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
 * Keeps the VPN core running: adopts an existing process or starts one, with exponential backoff
 * after failures. Only {@link #living} and {@link #problem} are thread-safe.
 */
final class Supervisor {

    private static final Logger LOG = LoggerFactory.getLogger(Supervisor.class);
    private static final Duration READY_WITHIN = Duration.ofSeconds(15);
    private static final Duration POLL = Duration.ofMillis(20);
    private static final Duration STEADY = Duration.ofMinutes(1);
    private static final Duration FIRST_PAUSE = Duration.ofMillis(200);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(10);

    private final CoreProcess processes;
    private final CoreHome home;
    private final TaskRunner tasks;
    private final Clock clock;
    private final EventLoopGroup group;

    private volatile @Nullable Link link;
    private volatile String problem = "";
    private volatile Runnable listener = () -> {};
    private Duration pause = FIRST_PAUSE;
    private long notBefore = Long.MIN_VALUE;

    /** A running core and its API client. */
    record Link(CoreProcess.Running core, CoreApi api, long since) {

        boolean isAlive() {
            return core.alive().getAsBoolean();
        }
    }

    Supervisor(CoreProcess processes, CoreHome home, TaskRunner tasks, Clock clock) {
        this.processes = processes;
        this.home = home;
        this.tasks = tasks;
        this.clock = clock;
        this.group =
                new MultiThreadIoEventLoopGroup(
                        1, new DefaultThreadFactory("core-api", true), NioIoHandler.newFactory());
    }

    void onChange(Runnable wake) {
        listener = wake;
    }

    /** Returns the core if it is known to be running. */
    Optional<Link> living() {
        return Optional.ofNullable(link).filter(Link::isAlive);
    }

    /** Returns whether the core has died and {@link #ensure} has not been called since. */
    boolean hasDied() {
        Link current = link;
        return current != null && !current.isAlive();
    }

    /** Returns why no core is running; empty if one is. */
    Optional<String> problem() {
        return link == null && !problem.isEmpty() ? Optional.of(problem) : Optional.empty();
    }

    /**
     * Returns the running core, starting it if necessary.
     *
     * @throws DriverException if it cannot be started now
     */
    Link ensure() throws DriverException {
        Link current = link;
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
            Link begun = begin(now);
            link = begun;
            return begun;
        } catch (DriverException e) {
            problem = String.valueOf(e.getMessage());
            delay(now);
            throw e;
        }
    }

    /** Kills a core; it is started again by the next {@link #ensure}. */
    void kill(Link victim) {
        victim.core().process().destroyForcibly();
    }

    void stop(VpnDriver.Core core) {
        Link current = link;
        link = null;
        if (current != null) {
            current.api().close();
        }
        if (core == VpnDriver.Core.ENDS) {
            processes.stop();
        }
        var _ = group.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }

    private void died(Link dead, long now) {
        problem =
                "The VPN core exited and is being restarted. Last log line: "
                        + processes.lastWords();
        LOG.warn(problem);
        dead.api().close();
        link = null;
        if (now - dead.since() > STEADY.toNanos()) {
            pause = FIRST_PAUSE;
        } else {
            delay(now);
        }
    }

    private void delay(long now) {
        notBefore = now + pause.toNanos();
        Duration doubled = pause.multipliedBy(2);
        pause = doubled.compareTo(LONGEST_PAUSE) < 0 ? doubled : LONGEST_PAUSE;
    }

    private Link begin(long now) throws DriverException {
        Optional<CoreProcess.Running> found = processes.find();
        CoreProcess.Running core = found.isPresent() ? found.get() : processes.start();
        CoreApi api = new CoreApi(home.api(), group, tasks);
        try {
            await(core, api);
        } catch (DriverException e) {
            api.close();
            // An agent that is told to stop while it waits must leave the core running.
            if (!Thread.currentThread().isInterrupted()) {
                processes.stop();
            }
            throw e;
        }
        var _ = core.process().onExit().thenRun(() -> listener.run());
        LOG.info("the VPN core {}", found.isPresent() ? "was adopted" : "was started");
        return new Link(core, api, now);
    }

    private void await(CoreProcess.Running core, CoreApi api) throws DriverException {
        long begun = clock.nanos();
        while (!api.answers()) {
            if (!core.alive().getAsBoolean()) {
                throw new DriverException(
                        "The VPN core exited during startup. Last log line: "
                                + processes.lastWords());
            }
            if (clock.since(begun).compareTo(READY_WITHIN) > 0
                    || Thread.currentThread().isInterrupted()) {
                throw new DriverException("The VPN core did not become ready in time.");
            }
            TaskRunner.pause(POLL);
        }
    }
}
