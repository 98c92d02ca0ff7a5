package dev.covey.master.vpn.assignments;

import dev.covey.master.cluster.membership.UsageMark;
import dev.covey.master.platform.dispatch.AgentSession;
import dev.covey.master.platform.dispatch.DispatchContext;
import dev.covey.master.vpn.imported.ImportedUse;
import dev.covey.model.cluster.EventSpec.Severity;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.Resources;
import dev.covey.wire.AccountNumbers;
import dev.covey.wire.v1.FromMaster;
import dev.covey.wire.v1.UsageBatch;
import dev.covey.wire.v1.UsageSeen;
import dev.covey.wire.v1.UserBytes;
import java.time.LocalDate;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.OptionalLong;

/**
 * Passes agents' traffic reports to the ledger and acknowledges the committed ones. Batches wait while users are still
 * being read, and while their node has a large backlog of uncommitted traffic. For one thread.
 */
final class UsageReportHandler {
    private static final int MAX_USERS_A_BATCH = 1_000;
    private static final int MAX_HELD = 20;
    private static final int MAX_CORE_EPOCH = 64;

    /** A session's batches that wait until they can be counted, oldest first. */
    private static final class HeldBatches {
        final Deque<UsageBatch> batches = new ArrayDeque<>();

        /** The revision that the catalog must reach before the oldest batch is counted, once that is known. */
        OptionalLong needed = OptionalLong.empty();
    }

    private final DispatchContext context;
    private final UsageLedger ledger;
    private final UsageCheck check;
    private final UserCatalog users;

    UsageReportHandler(DispatchContext context, UserCatalog users, UsageCheck check) {
        this.context = context;
        this.check = check;
        this.users = users;
        this.ledger = new UsageLedger(
                context.term().epoch(),
                context.dependencies().store(),
                context.dependencies().cache().faults(),
                context.ids(),
                context.mailbox(),
                users,
                () -> LocalDate.ofInstant(
                        context.dependencies().time().now(), context.resources().timeZone()),
                node -> context.isolation()
                        .run(() -> context.sessions().of(node).ifPresent(this::acknowledge)));
    }

    UsageLedger ledger() {
        return ledger;
    }

    private static Deque<UsageBatch> held(AgentSession session) {
        return session.attachment(HeldBatches.class, HeldBatches::new).batches;
    }

    /** Counts a batch, now or later. */
    void handle(AgentSession session, UsageBatch batch) {
        int name = batch.getCoreEpoch().length();
        if (batch.getBytesCount() > MAX_USERS_A_BATCH || batch.getSeq() < 1 || name < 1 || name > MAX_CORE_EPOCH) {
            session.refuse(
                    "malformed", "A batch must have at most 1,000 users, a number and its core's id.", false, null);
            return;
        }
        if (!held(session).isEmpty() || mustWait(session, batch)) {
            held(session).add(batch);
        } else {
            count(session, batch);
        }
    }

    /** Returns whether users are still loading or the node's ledger is full. */
    private boolean mustWait(AgentSession session, UsageBatch oldest) {
        return !context.watchBarrier().isLoaded() || ledger.isFull(session.node()) || awaitsUsers(session, oldest);
    }

    /** A worker can have a new user from the previous master first. Only a current catalog may call them deleted. */
    private boolean awaitsUsers(AgentSession session, UsageBatch oldest) {
        HeldBatches held = session.attachment(HeldBatches.class, HeldBatches::new);
        long needed = held.needed.orElseGet(
                () -> context.dependencies().store().view().revision());
        boolean waits = !context.watchBarrier().isReached(needed)
                && oldest.getBytesList().stream()
                        .anyMatch(bytes -> users.account(AccountNumbers.user(bytes.getNumber()))
                                .isEmpty());
        held.needed = waits ? OptionalLong.of(needed) : OptionalLong.empty();
        if (waits) {
            context.watchBarrier()
                    .then(
                            "usage/" + session.node(),
                            needed,
                            () -> context.sessions().of(session.node()).ifPresent(this::takeHeld));
        }
        return waits;
    }

    private void count(AgentSession session, UsageBatch batch) {
        String node = session.node();
        int coefficient =
                context.member(node).map(n -> n.spec().coefficientMilli()).orElse(1000);
        UsageBatch plausible = ledger.has(node, batch) ? batch : check.plausible(node, byUser(batch));
        switch (ledger.take(
                node,
                plausible,
                coefficient,
                context.now().getAsLong(),
                context.dependencies().time().now())) {
            case COUNTED -> {}
            case COUNTED_AFTER_GAP ->
                context.event(DispatchContext.nodeEvent(
                        Severity.WARNING,
                        "usage_gap",
                        node,
                        "Up to one interval of traffic may be uncounted: the core"
                                + " exited before its final reading."));
            case KNOWN_ALREADY -> acknowledge(session);
        }
    }

    /** Charges the traffic of imported secrets to their users, and records that those secrets are in use. */
    private UsageBatch byUser(UsageBatch batch) {
        UsageBatch.Builder charged = batch.toBuilder();
        Resources resources = context.resources();
        for (UserBytes.Builder bytes : charged.getBytesBuilderList()) {
            if (AccountNumbers.isImported(bytes.getNumber())) {
                bytes.setNumber(AccountNumbers.user(bytes.getNumber()));
                users.account(bytes.getNumber())
                        .flatMap(user -> resources.get(VpnKinds.USER, user.id()))
                        .flatMap(user -> ImportedUse.SECRET.record(
                                resources.view(),
                                user.spec(),
                                context.dependencies().time().now()))
                        .ifPresent(context.reports()::write);
            }
        }
        return charged.build();
    }

    /** Acknowledges committed usage, so that the agent can discard it. */
    void acknowledge(AgentSession session) {
        ledger.committed(session.node()).all().stream()
                .findFirst()
                .ifPresent(last -> session.send(
                        FromMaster.newBuilder().setUsage(UsageSeen.newBuilder().setCommitted(mark(last)))));
        takeHeld(session);
    }

    /** Counts as many queued batches as possible. */
    void takeHeld(AgentSession session) {
        while (!held(session).isEmpty() && !mustWait(session, held(session).element())) {
            count(session, held(session).remove());
        }
        if (!isQueueFull(session)) {
            session.resume();
        }
    }

    /** The queue is longer while users load, so that usage batches do not block heartbeats. */
    boolean isQueueFull(AgentSession session) {
        int most = context.watchBarrier().isLoaded() ? 1 : MAX_HELD;
        return held(session).size() >= most;
    }

    /** Converts a usage mark to its wire form. */
    static dev.covey.wire.v1.UsageMark mark(UsageMark.Last last) {
        return dev.covey.wire.v1.UsageMark.newBuilder()
                .setCoreEpoch(last.coreEpoch())
                .setSeq(last.seq())
                .build();
    }
}
