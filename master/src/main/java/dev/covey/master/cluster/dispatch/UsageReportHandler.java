package dev.covey.master.cluster.dispatch;

import dev.covey.master.cluster.membership.UsageMark;
import dev.covey.model.EventSpec.Severity;
import dev.covey.wire.v1.FromMaster;
import dev.covey.wire.v1.UsageBatch;
import dev.covey.wire.v1.UsageSeen;

/**
 * Passes agents' traffic reports to the ledger and acknowledges the committed ones. Batches wait while users are still
 * being read, and while a node has much to commit. For one thread.
 */
final class UsageReportHandler {
    private static final int MAX_USERS_A_BATCH = 1_000;
    private static final int MAX_HELD = 20;
    private static final int MAX_CORE_EPOCH = 64;

    private final DispatchContext context;

    UsageReportHandler(DispatchContext context) {
        this.context = context;
    }

    /** Counts a batch, now or later. */
    void handle(AgentSession session, UsageBatch batch) {
        int name = batch.getCoreEpoch().length();
        if (batch.getBytesCount() > MAX_USERS_A_BATCH || batch.getSeq() < 1 || name < 1 || name > MAX_CORE_EPOCH) {
            session.refuse(
                    "malformed", "A batch must have at most 1,000 users, a number and its core's id.", false, null);
            return;
        }
        if (mustWait(session) || !session.held.isEmpty()) {
            session.held.add(batch);
        } else {
            count(session, batch);
        }
    }

    /** Returns whether users are still loading or the node's ledger is full. */
    private boolean mustWait(AgentSession session) {
        return !context.watchBarrier().isLoaded() || context.ledger().isFull(session.node());
    }

    private void count(AgentSession session, UsageBatch batch) {
        String node = session.node();
        int coefficient =
                context.member(node).map(n -> n.spec().coefficientMilli()).orElse(1000);
        switch (context.ledger().take(node, batch, coefficient, context.now().getAsLong())) {
            case COUNTED -> {}
            case COUNTED_AFTER_GAP ->
                context.event(AgentSessionHandler.nodeEvent(
                        Severity.WARNING,
                        "usage_gap",
                        node,
                        "Up to one interval of traffic may be uncounted: the core"
                                + " exited before its final reading."));
            case KNOWN_ALREADY -> acknowledge(session);
        }
    }

    /** Acknowledges committed usage, so that the agent can discard it. */
    void acknowledge(AgentSession session) {
        context.ledger().committed(session.node()).all().stream()
                .findFirst()
                .ifPresent(last -> session.send(
                        FromMaster.newBuilder().setUsage(UsageSeen.newBuilder().setCommitted(mark(last)))));
        takeHeld(session);
    }

    /** Counts as many queued batches as possible. */
    void takeHeld(AgentSession session) {
        while (!session.held.isEmpty() && !mustWait(session)) {
            count(session, session.held.remove());
        }
        if (session.paused && !isQueueFull(session)) {
            session.paused = false;
            applyBackPressure(session);
        }
    }

    /** Requests the next message, or applies back-pressure if the queue is full. */
    void applyBackPressure(AgentSession session) {
        if (session.state == AgentSession.State.CLOSED) {
            return;
        }
        session.paused = isQueueFull(session);
        if (!session.paused) {
            session.line.requestNext();
        }
    }

    /** The queue is longer while users load, so that usage batches do not block heartbeats. */
    private boolean isQueueFull(AgentSession session) {
        int most = context.watchBarrier().isLoaded() ? 1 : MAX_HELD;
        return session.held.size() >= most;
    }

    /** Converts a usage mark to its wire form. */
    static dev.covey.wire.v1.UsageMark mark(UsageMark.Last last) {
        return dev.covey.wire.v1.UsageMark.newBuilder()
                .setCoreEpoch(last.coreEpoch())
                .setSeq(last.seq())
                .build();
    }
}
