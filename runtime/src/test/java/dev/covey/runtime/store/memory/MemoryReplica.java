package dev.covey.runtime.store.memory;

import dev.covey.runtime.keyspace.KeySpace;
import dev.covey.runtime.store.LeaderClaim;
import dev.covey.runtime.store.LeadershipNotifier;
import dev.covey.runtime.store.LeadershipState;
import dev.covey.runtime.store.WatchRegistry;
import java.util.Optional;
import java.util.concurrent.Executor;

/** The state of one {@link MemoryCluster} member: its applied keys, term and known leader. */
final class MemoryReplica {
    final String name;
    final WatchRegistry watches;
    final LeadershipNotifier standings;
    volatile KeySpace keys = KeySpace.EMPTY;
    private volatile LeadershipState state = LeadershipState.NONE;

    /** Cannot be reached by the others. */
    boolean cut;

    /** The term it has last heard of. */
    long term;

    /** The leader that it knows of. */
    Optional<String> leader = Optional.empty();

    MemoryReplica(String name, Executor executor) {
        this.name = name;
        this.watches = new WatchRegistry(() -> keys, executor);
        this.standings = new LeadershipNotifier(this::standing, executor);
    }

    void learn(long newTerm, Optional<String> newLeader) {
        term = newTerm;
        leader = newLeader;
        LeadershipState.Role other = leader.isEmpty() ? LeadershipState.Role.NONE : LeadershipState.Role.FOLLOWER;
        state = new LeadershipState(
                leads() ? LeadershipState.Role.LEADER : other, claim().map(LeaderClaim::epoch), leader);
    }

    private boolean leads() {
        return leader.equals(Optional.of(name));
    }

    LeadershipState standing() {
        return state;
    }

    /** Present while it leads and has applied its claim of this term. */
    Optional<LeaderClaim> claim() {
        return LeaderClaim.of(keys).filter(claim -> leads() && claim.epoch().term() == term);
    }
}
