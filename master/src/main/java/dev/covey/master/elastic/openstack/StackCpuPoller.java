package dev.covey.master.elastic.openstack;

import dev.covey.model.ProblemException;
import dev.covey.runtime.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Polls the CPU usage of one stack's servers: from Gnocchi where it has current measures, else from the
 * {@link CpuReporter}. One thread at a time polls; any thread may read.
 */
final class StackCpuPoller {
    private static final Logger LOG = LoggerFactory.getLogger(StackCpuPoller.class);
    private static final Duration INTERVAL = Duration.ofSeconds(30);
    private static final Duration VALIDITY = Duration.ofMinutes(2);
    private static final Duration RETENTION = Duration.ofMinutes(10);
    private static final Duration GNOCCHI_BACKOFF = Duration.ofMinutes(5);

    /** Changes to the stack wait while it is polled, so the remaining servers come next time. */
    private static final Duration TIME_BUDGET = Duration.ofSeconds(5);

    private final String stack;
    private final Clock clock;
    private final InstantSource time;
    private final Map<String, PolledServer> servers = new ConcurrentHashMap<>();
    private long gnocchiDue;

    /** Older measures show the load before the last scaling step, and would repeat that step. */
    private Instant resizedAt = Instant.EPOCH;

    private static final class PolledServer {
        final String instance;
        final NavigableMap<Instant, Double> usage = new ConcurrentSkipListMap<>();
        long due;
        int cores;
        boolean failing;
        Optional<CpuReporter.CpuReport> lastReport = Optional.empty();

        PolledServer(String instance, long due) {
            this.instance = instance;
            this.due = due;
        }
    }

    StackCpuPoller(String stack, Clock clock, InstantSource time) {
        this.stack = stack;
        this.clock = clock;
        this.time = time;
        this.gnocchiDue = clock.nanos();
    }

    /** Returns the last reading before a moment, unless it was too old by then. */
    Optional<Double> usage(String instance, Instant at) {
        return Optional.ofNullable(servers.get(instance))
                .map(server -> server.usage.floorEntry(at))
                .filter(reading -> reading.getKey().plus(VALIDITY).isAfter(at))
                .map(Map.Entry::getValue)
                .filter(usage -> !usage.isNaN());
    }

    void poll(OpenStackSession session, Set<String> serving) {
        long now = clock.nanos();
        if (!servers.isEmpty() && servers.size() != serving.size()) {
            resizedAt = time.instant();
            // Ends the validity of the last readings.
            servers.values().forEach(server -> server.usage.put(resizedAt, Double.NaN));
        }
        servers.keySet().retainAll(serving);
        serving.forEach(instance -> servers.putIfAbsent(instance, new PolledServer(instance, now)));
        List<PolledServer> due = servers.values().stream()
                .filter(server -> now - server.due >= 0)
                .sorted(Comparator.comparingLong(server -> server.due - now))
                .toList();
        Map<String, String> ids = due.isEmpty() ? Map.of() : resourceIds(session);
        long started = clock.nanos();
        for (PolledServer server : due) {
            String id = ids.get(HeatTemplate.SERVER + server.instance);
            if (id != null && clock.since(started).compareTo(TIME_BUDGET) < 0) {
                server.due = now + INTERVAL.toNanos();
                fromGnocchi(session, id, server)
                        .or(() -> fromReporter(session, id, server))
                        .ifPresent(usage -> server.usage.put(time.instant(), usage));
            }
            server.usage.headMap(time.instant().minus(RETENTION)).clear();
        }
    }

    private Map<String, String> resourceIds(OpenStackSession session) {
        HeatClient heat = new HeatClient(session);
        try {
            return heat.find(stack).map(heat::parts).orElse(List.of()).stream()
                    .filter(HeatClient.StackResource::exists)
                    .sorted(Comparator.comparing(HeatClient.StackResource::created))
                    .collect(Collectors.toMap(
                            HeatClient.StackResource::name, HeatClient.StackResource::id, (_, newer) -> newer));
        } catch (ProblemException e) {
            LOG.warn(
                    "cannot list the servers of stack {}: {}",
                    stack,
                    e.problem().message());
            return Map.of();
        }
    }

    private Optional<Double> fromGnocchi(OpenStackSession session, String id, PolledServer server) {
        GnocchiClient gnocchi = new GnocchiClient(session);
        try {
            if (clock.nanos() - gnocchiDue < 0 || !gnocchi.isAvailable()) {
                return Optional.empty();
            }
            return gnocchi.busyCores(id, resizedAt, time.instant()).stream()
                    .mapToObj(busy -> Math.min(1, busy / cores(session, id, server)))
                    .findFirst();
        } catch (ProblemException e) {
            LOG.warn(
                    "no CPU usage of stack {} from Gnocchi: {}",
                    stack,
                    e.problem().message());
            gnocchiDue = clock.nanos() + GNOCCHI_BACKOFF.toNanos();
            return Optional.empty();
        }
    }

    private static int cores(OpenStackSession session, String id, PolledServer server) {
        if (server.cores == 0) {
            String flavor = session.get(OpenStackService.NOVA, "/servers/" + OpenStackSession.encoded(id), "server")
                    .at("/flavor/id")
                    .stringValue("");
            server.cores = Math.max(
                    1,
                    session.get(OpenStackService.NOVA, "/flavors/" + OpenStackSession.encoded(flavor), "flavor")
                            .path("vcpus")
                            .asInt(1));
        }
        return server.cores;
    }

    /** Only a report that differs from the one before is known to be current. */
    private Optional<Double> fromReporter(OpenStackSession session, String id, PolledServer server) {
        Optional<CpuReporter.CpuReport> before = server.lastReport;
        try {
            server.lastReport = CpuReporter.read(session, id);
            server.failing = false;
        } catch (ProblemException e) {
            if (!server.failing) {
                LOG.warn(
                        "cannot read the console of a server of stack {}: {}",
                        stack,
                        e.problem().message());
            }
            server.failing = true;
        }
        return server.lastReport
                .filter(report -> before.isPresent() && !before.get().equals(report))
                .map(CpuReporter.CpuReport::usage);
    }
}
