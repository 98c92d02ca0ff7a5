package dev.covey.master.control.elastic;

import dev.covey.master.rows.ElasticState.Presence;
import dev.covey.master.scheduler.SpreadCounts;
import dev.covey.model.ElasticSpec.Rollout;
import dev.covey.model.ElasticSpec.Rollout.Mode;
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
 * Which instances come and go. Pure, and without a memory of its own: a roll-out is nothing but
 * this judgement, made again and again, so that any master goes on with it at any point.
 *
 * @param size how many are wanted
 * @param version that they are to have
 * @param drain how long connections may take to end
 * @param patience an instance that answers nobody for so long is given up
 * @param resources for the zones of workers
 */
record Roster(
        int size,
        int version,
        Rollout rollout,
        Duration drain,
        Duration patience,
        Instant now,
        Resources resources) {

    /** Shorter timeout for instances that are due for replacement anyway. */
    private static final Duration LITTLE_PATIENCE = Duration.ofSeconds(10);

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
    Steps next(List<Member> members) {
        Set<String> replaced = replaced(members);
        Set<String> leave = new TreeSet<>();
        silentTooLong(members, replaced).forEach(m -> leave.add(m.id()));
        List<Member> staying =
                members.stream().filter(m -> m.stays() && !leave.contains(m.id())).toList();
        int fresh = (int) staying.stream().filter(m -> !replaced.contains(m.id())).count();
        boolean rolling = fresh < staying.size();
        int missing = size - staying.size();
        // A displaced instance is always replaced before it leaves, whatever an update may do.
        int surge = Math.max(rollout.surge(), staying.stream().anyMatch(Member::displaced) ? 1 : 0);
        int beside = rolling ? Math.min(size - fresh, missing + surge) : 0;
        surplus(staying, replaced).forEach(m -> leave.add(m.id()));
        Set<String> remove = new TreeSet<>();
        members.stream().filter(this::isOver).forEach(m -> remove.add(m.id()));
        int draining =
                (int) members.stream().filter(m -> !m.stays() && m.version() != version).count();
        int made = Math.max(0, Math.max(missing, beside) - (surge == 0 ? draining : 0));
        int renewed = (int) staying.stream().filter(m -> m.version() == version).count();
        int make = rollout.canary() == 0 ? made : Math.clamp(rollout.canary() - renewed, 0, made);
        return new Steps(make, made - make, leave, remove);
    }

    /** Returns the displaced and outdated instances to replace, within the canary limit. */
    private Set<String> replaced(List<Member> members) {
        List<Member> old =
                members.stream()
                        .filter(m -> m.stays() && !m.displaced() && m.version() != version)
                        .toList();
        int waiting = rollout.canary() == 0 ? 0 : Math.max(0, size - rollout.canary());
        Set<String> replaced = new TreeSet<>();
        members.stream().filter(Member::displaced).forEach(m -> replaced.add(m.id()));
        if (rollout.mode() == Mode.ROLLING) {
            firstToGo(old, members, old.size() - waiting).forEach(m -> replaced.add(m.id()));
        }
        return replaced;
    }

    /**
     * Returns the unhealthy instances to remove: one at a time, since replacing all would only add
     * load, plus those due for replacement anyway.
     */
    private List<Member> silentTooLong(List<Member> members, Set<String> replaced) {
        List<Member> silent = new ArrayList<>();
        boolean replacing = false;
        for (Member member : members) {
            if (!member.stays()) {
                replacing |= !member.answers();
            } else if (replaced.contains(member.id())
                    && (member.isSo(Presence.SILENT, LITTLE_PATIENCE, now)
                            || member.isSo(Presence.COMING, LITTLE_PATIENCE, now))) {
                silent.add(member);
            } else if (!replacing && member.isSo(Presence.SILENT, patience, now)) {
                silent.add(member);
                replacing = true;
            }
        }
        return silent;
    }

    /** Returns the instances that can be drained without dropping below the desired size. */
    private List<Member> surplus(List<Member> staying, Set<String> replaced) {
        boolean rolling = staying.stream().anyMatch(m -> replaced.contains(m.id()));
        Duration ready = Duration.ofSeconds(rolling ? rollout.readySeconds() : 0);
        long serving = staying.stream().filter(m -> m.isSo(Presence.ANSWERING, ready, now)).count();
        if (!rolling) {
            return firstToGo(
                    staying.stream().filter(m -> !m.kept()).toList(),
                    staying,
                    staying.size() - size);
        }
        List<Member> candidates = staying.stream().filter(m -> replaced.contains(m.id())).toList();
        if (serving > size) {
            return firstToGo(candidates, staying, serving - size);
        }
        List<Member> outdated = candidates.stream().filter(m -> !m.displaced()).toList();
        return firstToGo(outdated, staying, serving - size + rollout.unavailable());
    }

    /** Picks the unhealthy, then the outdated, then those in the fullest zone and worker. */
    private List<Member> firstToGo(List<Member> candidates, List<Member> members, long count) {
        if (count <= 0) {
            return List.of();
        }
        SpreadCounts counts =
                new SpreadCounts(
                        resources,
                        members.stream().filter(Member::stays).map(Member::worker).toList());
        Comparator<Member> order =
                Comparator.comparing(Member::answers)
                        .thenComparing(m -> !m.displaced())
                        .thenComparing(m -> m.version() == version)
                        .thenComparingLong(m -> -counts.crowding(m.worker()))
                        .thenComparing(Member::made, Comparator.reverseOrder())
                        .thenComparing(Member::id);
        List<Member> left = new ArrayList<>(candidates);
        List<Member> picked = new ArrayList<>();
        while (picked.size() < count && !left.isEmpty()) {
            Member next = Collections.min(left, order);
            left.remove(next);
            picked.add(next);
            counts.add(next.worker(), -1);
        }
        return picked;
    }

    /** Returns whether a draining instance is idle, unhealthy or past the drain timeout. */
    private boolean isOver(Member member) {
        return member.leaving()
                .filter(
                        since ->
                                member.idle()
                                        || !member.answers()
                                        || !now.isBefore(since.plus(drain)))
                .isPresent();
    }
}
