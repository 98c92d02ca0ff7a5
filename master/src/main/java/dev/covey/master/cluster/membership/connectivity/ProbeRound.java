package dev.covey.master.cluster.membership.connectivity;

import dev.covey.model.net.HostPort;
import dev.covey.runtime.time.Clock;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Runs a set of TCP port probes in parallel and collects the results. Thread-safe. */
public final class ProbeRound {

    private final Map<PortProbe, Future<PortProbe>> probes = new LinkedHashMap<>();
    private final Clock clock;
    private final long deadline;

    /** Starts a probe for each address; the keys of {@code targets} are node ids. */
    public ProbeRound(Map<String, List<HostPort>> targets, Duration timeout, Executor executor, Clock clock) {
        for (var target : targets.entrySet()) {
            for (HostPort address : target.getValue()) {
                var task = new FutureTask<>(() -> PortProbe.run(target.getKey(), address, timeout));
                probes.put(new PortProbe(target.getKey(), address, PortProbe.Result.SILENT), task);
                executor.execute(task);
            }
        }
        this.clock = clock;
        // A name lookup has no time-out of its own.
        this.deadline = clock.nanos() + timeout.toNanos() * 3 / 2;
    }

    /** Whether all probes have ended. */
    public boolean isDone() {
        return probes.values().stream().allMatch(Future::isDone);
    }

    /** Waits for the results, a little longer than the time-out at most. */
    public List<PortProbe> results() {
        return probes.entrySet().stream()
                .map(probe -> await(probe.getValue(), probe.getKey()))
                .toList();
    }

    private PortProbe await(Future<PortProbe> probe, PortProbe silent) {
        try {
            return probe.get(deadline - clock.nanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return silent;
        } catch (ExecutionException | TimeoutException e) {
            return silent;
        }
    }
}
