package dev.covey.runtime.store;

import java.util.Optional;

/** The result of submitting a transaction to the store. */
public sealed interface CommitOutcome {

    /**
     * It was committed.
     *
     * @param revision after it
     * @param repeated whether it had been committed before under the same request id
     */
    record Done(long revision, boolean repeated) implements CommitOutcome {}

    /** It was refused and changed nothing. */
    record Refused(StoreRefusal refusal) implements CommitOutcome {}

    /**
     * The transaction was not submitted, because this member is not the leader.
     *
     * @param leader the likely leader
     */
    record NotLeader(Optional<String> leader) implements CommitOutcome {}

    /**
     * It may or may not have been committed, now or later. Only a transaction with a request id may be sent again,
     * under the same id.
     */
    record Unknown() implements CommitOutcome {}
}
