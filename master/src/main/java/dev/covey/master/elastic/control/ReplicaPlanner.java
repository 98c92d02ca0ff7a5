package dev.covey.master.elastic.control;

import dev.covey.master.guests.groups.ElasticState.Presence;
import dev.covey.master.guests.scheduler.SpreadCounts;
import dev.covey.model.elastic.LifecyclePolicy;
import dev.covey.model.elastic.RolloutPolicy;
import dev.covey.model.elastic.RolloutPolicy.Mode;
import dev.covey.runtime.resource.Resources;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Decides which instances of an elastic cluster to create and remove. It has no side effects and keeps no state. A
 * roll-out is only this decision made repeatedly, so any master can continue a roll-out at any point.
 *
 * @param size the desired number of instances
 * @param version the desired version of their template
 * @param drain how long open connections may take to finish
 * @param lifecycle sets how long an instance may be unhealthy before it is replaced
 * @param resources for the zones of workers
 */
record ReplicaPlanner(
        int size,
        int version,
        RolloutPolicy rollout,
        Duration drain,
        LifecyclePolicy lifecycle,
        Instant now,
        Resources resources) {

    /** Shorter timeout for instances that are due for replacement anyway. */
    private static final Duration OUTDATED_TIMEOUT = Duration.ofSeconds(10);

    /**
     * The changes to apply now.
     *
     * @param make number of instances to create with the desired version
     * @param again number to create with the previous version during a canary rollout
     * @param leave ids of instances to drain
     * @param remove ids of instances to delete
     */
    record Steps(int make, int again, Set<String> leave, Set<String> remove) {}

    /** The next steps, given all members. */
    Steps next(List<ElasticMember> members) {
        Set<String> replaced = replaced(members);
        Set<String> leave = new TreeSet<>();
        silentTooLong(members, replaced).forEach(m -> leave.add(m.id()));
        List<ElasticMember> staying = members.stream()
                .filter(m -> m.stays() && !leave.contains(m.id()))
                .toList();
        int fresh =
                (int) staying.stream().filter(m -> !replaced.contains(m.id())).count();
        boolean rolling = fresh < staying.size();
        int missing = size - staying.size();
        // A displaced instance is always replaced before it leaves, whatever an update may do.
        int surge = Math.max(rollout.maxSurge(), staying.stream().anyMatch(ElasticMember::displaced) ? 1 : 0);
        int beside = rolling ? Math.min(size - fresh, missing + surge) : 0;
        surplus(staying, replaced).forEach(m -> leave.add(m.id()));
        Set<String> remove = new TreeSet<>();
        members.stream().filter(this::isDrained).forEach(m -> remove.add(m.id()));
        int draining = (int) members.stream()
                .filter(m -> !m.stays() && m.version() != version)
                .count();
        int made = Math.max(0, Math.max(missing, beside) - (surge == 0 ? draining : 0));
        int renewed = (int) staying.stream().filter(m -> m.version() == version).count();
        int make = rollout.canary() == 0 ? made : Math.clamp(rollout.canary() - renewed, 0, made);
        return new Steps(make, made - make, leave, remove);
    }

    /** Returns the displaced and outdated instances to replace, within the canary limit. */
    private Set<String> replaced(List<ElasticMember> members) {
        List<ElasticMember> old = members.stream()
                .filter(m -> m.stays() && !m.displaced() && m.version() != version)
                .toList();
        int waiting = rollout.canary() == 0 ? 0 : Math.max(0, size - rollout.canary());
        Set<String> replaced = new TreeSet<>();
        members.stream().filter(ElasticMember::displaced).forEach(m -> replaced.add(m.id()));
        if (rollout.mode() == Mode.ROLLING) {
            firstToGo(old, members, old.size() - waiting).forEach(m -> replaced.add(m.id()));
        }
        return replaced;
    }

    /**
     * Returns the unhealthy instances to remove: one at a time, since replacing all would only add load, plus those due
     * for replacement anyway.
     */
    private List<ElasticMember> silentTooLong(List<ElasticMember> members, Set<String> replaced) {
        List<ElasticMember> silent = new ArrayList<>();
        boolean replacing = false;
        for (ElasticMember member : members) {
            if (!member.stays()) {
                replacing |= !member.isHealthy();
            } else if (replaced.contains(member.id())
                    && (member.hasBeen(Presence.SILENT, OUTDATED_TIMEOUT, now)
                            || member.hasBeen(Presence.COMING, OUTDATED_TIMEOUT, now))) {
                silent.add(member);
            } else if (!replacing && member.isOverdue(lifecycle, now)) {
                silent.add(member);
                replacing = true;
            }
        }
        return silent;
    }

    /** Returns the instances that can be drained without dropping below the desired size. */
    private List<ElasticMember> surplus(List<ElasticMember> staying, Set<String> replaced) {
        boolean rolling = staying.stream().anyMatch(m -> replaced.contains(m.id()));
        Duration ready = Duration.ofSeconds(rolling ? rollout.minReady() : 0);
        long serving = staying.stream()
                .filter(m -> m.hasBeen(Presence.HEALTHY, ready, now))
                .count();
        if (!rolling) {
            return firstToGo(
                    staying.stream().filter(m -> !m.scaleInProtected()).toList(), staying, staying.size() - size);
        }
        List<ElasticMember> candidates =
                staying.stream().filter(m -> replaced.contains(m.id())).toList();
        if (serving > size) {
            return firstToGo(candidates, staying, serving - size);
        }
        List<ElasticMember> outdated =
                candidates.stream().filter(m -> !m.displaced()).toList();
        return firstToGo(outdated, staying, serving - size + rollout.maxUnavailable());
    }

    /** Picks the unhealthy, then the outdated, then those in the fullest zone and worker. */
    private List<ElasticMember> firstToGo(List<ElasticMember> candidates, List<ElasticMember> members, long count) {
        if (count <= 0) {
            return List.of();
        }
        SpreadCounts counts = new SpreadCounts(
                resources,
                members.stream()
                        .filter(ElasticMember::stays)
                        .map(ElasticMember::worker)
                        .toList());
        Comparator<ElasticMember> order = Comparator.comparing(ElasticMember::isHealthy)
                .thenComparing(m -> !m.displaced())
                .thenComparing(m -> m.version() == version)
                .thenComparingLong(m -> -counts.crowding(m.worker()))
                .thenComparing(ElasticMember::createdAt, Comparator.reverseOrder())
                .thenComparing(ElasticMember::id);
        List<ElasticMember> left = new ArrayList<>(candidates);
        List<ElasticMember> picked = new ArrayList<>();
        while (picked.size() < count && !left.isEmpty()) {
            ElasticMember next = Collections.min(left, order);
            left.remove(next);
            picked.add(next);
            counts.add(next.worker(), -1);
        }
        return List.copyOf(picked);
    }

    private boolean isDrained(ElasticMember member) {
        return member.leaving()
                .filter(since -> member.isDrained(since, drain, now))
                .isPresent();
    }
}
