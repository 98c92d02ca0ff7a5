package dev.covey.master.elastic.control;

import dev.covey.master.guests.groups.ElasticState.Presence;
import dev.covey.master.guests.groups.ElasticState.Seen;
import dev.covey.model.Copyable;
import dev.covey.model.elastic.LifecyclePolicy;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * An instance of an elastic cluster at this moment.
 *
 * @param id of the instance
 * @param version the version of the template that it was created from
 * @param createdAt when it was created
 * @param leaving since when it has received no new connections, if it is being removed
 * @param displaced whether it must be replaced whatever the roll-out mode, as on a drained worker
 * @param scaleInProtected whether a user has protected it from removal in a scale-in
 * @param idle whether no load balancer reports a connection to it
 * @param routersInTouchSince see {@link MemberRouters#inTouchSince}
 * @param worker id of its worker or cloud; empty while it has none
 * @param ended whether it has failed, and its restart policy forbids another start, and so a replacement
 */
@Copyable
record ElasticMember(
        String id,
        int version,
        Instant createdAt,
        Seen seen,
        Optional<Instant> leaving,
        boolean displaced,
        boolean scaleInProtected,
        boolean idle,
        Instant routersInTouchSince,
        String worker,
        boolean ended)
        implements ElasticMemberBuilder.With {

    ElasticMember asDisplaced() {
        return withDisplaced(true);
    }

    ElasticMember asBusy() {
        return withIdle(false);
    }

    boolean stays() {
        return leaving.isEmpty();
    }

    boolean isHealthy() {
        return seen.presence() == Presence.HEALTHY;
    }

    /** Returns whether the instance has failed its checks for longer than the cluster allows. */
    boolean isOverdue(LifecyclePolicy lifecycle, Instant now) {
        return !ended && hasBeen(Presence.SILENT, lifecycle.timeout(seen.starting()), now);
    }

    /** Returns whether an instance without new connections is idle, unhealthy or past the drain timeout. */
    boolean isDrained(Instant since, Duration timeout, Instant now) {
        Instant start = since.isAfter(routersInTouchSince) ? since : routersInTouchSince;
        return idle || !isHealthy() || (now.isAfter(routersInTouchSince) && !now.isBefore(start.plus(timeout)));
    }

    ElasticMember asLeaving(Instant since) {
        return withLeaving(Optional.of(since));
    }

    /** Returns whether the instance has been in this state for at least {@code time}. */
    boolean hasBeen(Presence presence, Duration time, Instant now) {
        return seen.presence() == presence && !now.isBefore(seen.since().plus(time));
    }
}
