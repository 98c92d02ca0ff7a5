package dev.covey.runtime.store.memory;

import dev.covey.kv.KeySpace;
import dev.covey.runtime.store.LeaderClaim;
import dev.covey.runtime.store.Standing;
import dev.covey.runtime.store.Standings;
import dev.covey.runtime.store.Watches;
import java.util.Optional;
import java.util.concurrent.Executor;

/** The state of one {@link MemoryCluster} member: its applied keys, term and known leader. */
final class Replica {
    final String name;
    final Watches watches;
    final Standings standings;
    volatile KeySpace keys = KeySpace.EMPTY;
    private volatile Standing standing = Standing.NONE;

    /** Cannot be reached by the others. */
    boolean cut;

    /** The term it has last heard of. */
    long term;

    /** The leader it believes in. */
    Optional<String> leader = Optional.empty();

    Replica(String name, Executor executor) {
        this.name = name;
        this.watches = new Watches(() -> keys, executor);
        this.standings = new Standings(this::standing, executor);
    }

    void learn(long newTerm, Optional<String> newLeader) {
        term = newTerm;
        leader = newLeader;
        Standing.Role other = leader.isEmpty() ? Standing.Role.NONE : Standing.Role.FOLLOWER;
        standing =
                new Standing(
                        leads() ? Standing.Role.LEADER : other,
                        claim().map(LeaderClaim::epoch),
                        leader);
    }

    private boolean leads() {
        return leader.equals(Optional.of(name));
    }

    Standing standing() {
        return standing;
    }

    /** Present while it leads and has applied its claim of this term. */
    Optional<LeaderClaim> claim() {
        return LeaderClaim.of(keys).filter(claim -> leads() && claim.epoch().term() == term);
    }
}
