package dev.covey.master.cluster.membership.quorum;

import dev.covey.runtime.quorum.QuorumMembership;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;

/** One change to the database's membership or leadership. */
sealed interface QuorumChange {
    /** Returns a short description, which also identifies the change. */
    String description();

    /** Applies the change to the Raft group. */
    CompletionStage<Void> on(QuorumMembership quorum);

    /** Adds a node as a learner. */
    record Admit(String node) implements QuorumChange {
        @Override
        public String description() {
            return "admit " + node;
        }

        @Override
        public CompletionStage<Void> on(QuorumMembership quorum) {
            return quorum.addLearner(node);
        }
    }

    /** Promotes learners to voters, in this order. */
    record Promote(List<String> nodes) implements QuorumChange {
        @Override
        public String description() {
            return "promote " + String.join(" and ", new TreeSet<>(nodes));
        }

        @Override
        public CompletionStage<Void> on(QuorumMembership quorum) {
            return quorum.promote(nodes);
        }
    }

    /** Removes a member. */
    record Remove(String node) implements QuorumChange {
        @Override
        public String description() {
            return "remove " + node;
        }

        @Override
        public CompletionStage<Void> on(QuorumMembership quorum) {
            return quorum.remove(node);
        }
    }

    /** Transfers leadership so that this master can be removed. */
    record HandOver(String to) implements QuorumChange {
        @Override
        public String description() {
            return "hand over to " + to;
        }

        @Override
        public CompletionStage<Void> on(QuorumMembership quorum) {
            return quorum.transferLeadership(to);
        }
    }
}
