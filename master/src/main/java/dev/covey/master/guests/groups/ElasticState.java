package dev.covey.master.guests.groups;

import dev.covey.model.Copyable;
import dev.covey.model.StoredAt;
import dev.covey.model.cluster.ClusterStatus;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.runtime.store.RowMutation;
import dev.covey.runtime.store.StoreRow;
import dev.covey.runtime.store.StoreView;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The state of an elastic cluster and of its controller's work in progress, in the row {@code e/elastic/ID}. All times
 * are cluster time.
 *
 * @param size the desired number of instances
 * @param decisions the latest scaling decisions, oldest first; at most 20
 * @param last the number of the most recently created instance; numbers are never reused
 * @param proven the template that all instances had when they were last all healthy
 * @param refused the version that was rolled back because its instances were unhealthy; 0 for none
 * @param leaving the time since which each draining instance has received no new connections, by instance id
 * @param seen the last observed health of each instance, by instance id
 * @param status the status that users see
 * @param healthy how many instances are healthy
 * @param refusal why the version {@code refused} was rolled back
 * @param spread the state of rebalancing
 * @param drains the members that are out of service for a while
 * @param release the latest run of the release command
 * @param nextRun when a job's schedule is next due
 * @param progress the last progress of the running rollout
 * @param healthCheck absent until an instance of the current version has passed an HTTP load balancer's check
 * @param fallback the version before {@code proven}, for as long as a failure of that one is still rolled back
 */
@Copyable
@StoredAt(ElasticState.PREFIX)
public record ElasticState(
        int size,
        List<Decision> decisions,
        int last,
        Optional<Version> proven,
        int refused,
        Map<String, Instant> leaving,
        Map<String, Seen> seen,
        ClusterStatus status,
        int healthy,
        Optional<Refusal> refusal,
        SpreadState spread,
        DrainState drains,
        Optional<JobRun> release,
        Optional<NextRun> nextRun,
        Optional<Progress> progress,
        Optional<HealthCheckState> healthCheck,
        Optional<Version> fallback)
        implements ElasticStateBuilder.With {

    /** The prefix of all these rows. */
    public static final String PREFIX = "e/elastic/";

    private static final int MAX_DECISIONS = 20;

    /** Why the number of instances changed. */
    public record Decision(Instant at, int from, int to, String why) {}

    /** When an update was rolled back, and a message that names its image and the cause. */
    public record Refusal(Instant at, String message) {}

    /** The next run of a job, with the schedule and the time zone that it follows from. */
    public record NextRun(Instant at, String cron, String zone) {}

    /**
     * The furthest that a rollout has come. Its progress deadline counts from here.
     *
     * @param steps 0 until the release command has succeeded, then 1 plus the number of updated instances
     */
    public record Progress(int version, int steps, Instant at) {}

    /** An instance template and its version number. */
    public record Version(int number, InstanceSpec member) {}

    /**
     * An instance's observed health.
     *
     * @param since when it entered this state
     * @param starting whether it is unhealthy because it has not passed a check since its process started
     * @param crashes absent while its process has never ended by itself
     */
    public record Seen(Presence presence, Instant since, boolean starting, Optional<Crashes> crashes) {
        /** A worker notices an exit within this time. Until then, the engine itself may accept a check's connection. */
        private static final Duration STEADY_AFTER = Duration.ofSeconds(3);

        private static final Duration STEADY_AFTER_CRASH = Duration.ofSeconds(10);

        /** Creates the health of an instance that has never crashed. */
        public Seen(Presence presence, Instant since, boolean starting) {
            this(presence, since, starting, Optional.empty());
        }

        /** Returns how often its process has ended since it was last healthy for a while. */
        public int crashCount() {
            return crashes.map(Crashes::count).orElse(0);
        }

        /** Returns whether it has been healthy for long enough to show that its version works. */
        public boolean isSteady(Instant now) {
            return presence == Presence.HEALTHY
                    && !now.isBefore(since.plus(crashCount() == 0 ? STEADY_AFTER : STEADY_AFTER_CRASH));
        }
    }

    /**
     * How often an instance's process has ended since it was last healthy for a while.
     *
     * @param last when it last ended, by its worker's clock
     */
    public record Crashes(int count, Instant last) {}

    /** An instance's health according to its load balancers. */
    public enum Presence {
        /** It has not been started yet. */
        COMING,
        /** Started, but unhealthy. */
        SILENT,
        /** Healthy. */
        HEALTHY
    }

    /** Copies the collections. */
    public ElasticState {
        decisions = List.copyOf(decisions);
        leaving = Map.copyOf(leaving);
        seen = Map.copyOf(seen);
    }

    /** Returns the state before the first reconciliation. */
    public static ElasticState first(int size) {
        return new ElasticState(
                size,
                List.of(),
                0,
                Optional.empty(),
                0,
                Map.of(),
                Map.of(),
                new ClusterStatus(ClusterStatus.State.PROVISIONING, "It was just created.", List.of()),
                0,
                Optional.empty(),
                SpreadState.NONE,
                DrainState.NONE,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    /** The key of a cluster's row. */
    public static String row(String cluster) {
        return PREFIX + cluster;
    }

    /** Reads a cluster's state from the store. */
    public static Optional<ElasticState> of(StoreView view, String cluster) {
        return view.get(row(cluster)).map(ElasticState::read);
    }

    private static ElasticState read(StoreRow row) {
        return row.decode(ElasticState.class);
    }

    /** Returns whether an instance is healthy and not draining. */
    public boolean takesConnections(String instance) {
        return isHealthy(instance)
                && !leaving.containsKey(instance)
                && !drains.suspended().containsKey(instance);
    }

    /** Returns whether an instance has passed its last check. */
    public boolean isHealthy(String instance) {
        Seen last = seen.get(instance);
        return last != null && last.presence() == Presence.HEALTHY;
    }

    /** Returns the version that a failure of this one is rolled back to; empty if it would not be. */
    public Optional<Version> predecessorOf(int version) {
        return hasProven(version) ? fallback : proven;
    }

    /** Returns the templates that a rollback may still need. */
    public Stream<InstanceSpec> keptTemplates() {
        return Stream.concat(proven.stream(), fallback.stream()).map(Version::member);
    }

    /** The change that writes it. */
    public RowMutation.Put put(String cluster) {
        return new RowMutation.Put(row(cluster), this);
    }

    /** Returns the state with a scaling decision applied, if it changes the size. */
    public ElasticState sized(Decision decision) {
        if (decision.to() == size) {
            return this;
        }
        List<Decision> all = new ArrayList<>(decisions);
        all.add(decision);
        List<Decision> kept = all.subList(Math.max(0, all.size() - MAX_DECISIONS), all.size());
        return with().size(decision.to()).decisions(kept).build();
    }

    /** Returns a copy for a service that is back from the trash, and has no instance yet. */
    public ElasticState restored() {
        return with().status(new ClusterStatus(ClusterStatus.State.PROVISIONING, "It was just restored.", List.of()))
                .healthy(0)
                .fallback(Optional.empty())
                .seen(Map.of())
                .leaving(Map.of())
                .progress(Optional.empty())
                .nextRun(Optional.empty())
                .build();
    }

    /** Returns a copy that records the roll-back of a version. */
    public ElasticState rolledBack(int version, Refusal why) {
        return with().proven(predecessorOf(version))
                .fallback(Optional.empty())
                .refused(version)
                .refusal(Optional.of(why))
                .build();
    }

    /** Returns a copy that records the start or the end of the release command. */
    public ElasticState with(JobRun run) {
        return withRelease(Optional.of(run));
    }

    /** Returns whether all instances had this version when they last were all healthy. */
    public boolean hasProven(int version) {
        return proven.filter(each -> each.number() == version).isPresent();
    }

    /** Returns what is known about the health check of a version. */
    public Optional<HealthCheckState> healthCheckOf(int version) {
        return healthCheck.filter(known -> known.version() == version);
    }

    /** Returns the run of the release command that failed for this version. */
    public Optional<JobRun> failedRelease(int version) {
        return release.filter(run -> run.is(version, JobRun.RunState.FAILED));
    }

    /** Returns the time of the last scale-out or scale-in; {@code Instant.EPOCH} if there was none. */
    public Instant lastChange(boolean grown) {
        return decisions.reversed().stream()
                .filter(d -> d.to() > d.from() == grown)
                .map(Decision::at)
                .findFirst()
                .orElse(Instant.EPOCH);
    }
}
