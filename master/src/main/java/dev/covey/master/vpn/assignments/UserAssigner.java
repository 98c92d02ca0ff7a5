package dev.covey.master.vpn.assignments;

import dev.covey.master.platform.dispatch.AgentSession;
import dev.covey.master.platform.dispatch.ChangedRows;
import dev.covey.master.platform.dispatch.DispatchContext;
import dev.covey.master.platform.dispatch.DispatchFeature;
import dev.covey.master.platform.dispatch.NodeAssignments;
import dev.covey.model.Key;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.Resources;
import dev.covey.wire.SetHash;
import dev.covey.wire.v1.FromAgent;
import dev.covey.wire.v1.Register;
import dev.covey.wire.v1.Welcome;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Sends users to the workers that they may use, and counts the traffic that the workers report. For one thread. */
public final class UserAssigner implements DispatchFeature {
    private final DispatchContext context;
    private final UserCatalog users;
    private final UsageCheck check;
    private final UsageReportHandler usage;
    private final UsageLedger ledger;
    private IncrementalUserLoader loader;

    public UserAssigner(DispatchContext context, UserCatalog users, UsageBarrier barrier) {
        this.context = context;
        this.users = users;
        this.check = new UsageCheck(context, users);
        this.usage = new UsageReportHandler(context, users, check);
        this.ledger = usage.ledger();
        this.loader = new IncrementalUserLoader(context, users, ledger);
        barrier.attach(done -> context.mailbox().post(() -> catchUp(done)));
    }

    private void catchUp(Runnable done) {
        if (context.resources().view().ids(VpnKinds.INBOUND).isEmpty()) {
            done.run();
        } else {
            ledger.catchUp(context.now().getAsLong(), done);
        }
    }

    @Override
    public List<String> watched() {
        return List.of(Key.specPrefix(VpnKinds.USER), Key.statusPrefix(VpnKinds.USER));
    }

    @Override
    public void reset(Resources resources) {
        users.clear();
        ledger.forgetMarks(resources.view(), Set.copyOf(resources.view().ids(CoreKinds.NODE)));
        loader = new IncrementalUserLoader(context, users, ledger);
    }

    @Override
    public boolean loadMore() {
        return loader.step();
    }

    @Override
    public void loadCompleted() {
        context.sessions().open().forEach(usage::takeHeld);
    }

    @Override
    public void changed(Resources resources, List<String> rows) {
        ChangedRows.ids(rows, VpnKinds.USER).forEach(id -> context.isolation().run(() -> user(resources, id)));
        ChangedRows.ids(rows, VpnKinds.INBOUND)
                .forEach(id ->
                        context.catalog().nodeOf(new Key(VpnKinds.INBOUND, id)).ifPresent(check::inboundChanging));
    }

    private void user(Resources resources, String id) {
        List<ImportedAssignment> importedBefore = users.imported(id);
        UserCatalog.Changed<UserAssignment> changed = users.user(resources, id);
        UserAssignment before = changed.before();
        UserAssignment now = changed.now();
        if (before != null) {
            check.userChanged(before, now);
        }
        for (AgentSession session : context.sessions().open()) {
            NodeAssignments set = context.catalog().node(session.node());
            // The feed keeps the first hash that it is told for a number, and sends nothing if that is still right.
            importedBefore.forEach(old -> recordShareChange(session, old.number(), old.shareOf(set), SetHash.EMPTY));
            users.imported(id)
                    .forEach(next -> recordShareChange(session, next.number(), SetHash.EMPTY, next.shareOf(set)));
            if (before != null && (now == null || before.number() != now.number())) {
                recordShareChange(session, before.number(), before.shareOf(set), SetHash.EMPTY);
            }
            if (now != null) {
                SetHash had = before != null && before.number() == now.number() ? before.shareOf(set) : SetHash.EMPTY;
                recordShareChange(session, now.number(), had, now.shareOf(set));
            }
        }
        if (before != null && now == null && resources.get(VpnKinds.USER, id).isEmpty()) {
            ledger.forgetUser(before.number(), before.owner());
        }
    }

    private void recordShareChange(AgentSession session, long number, SetHash had, SetHash has) {
        if (!had.equals(has)) {
            context.sessions().touch(session).sharedChanged(number, had);
        }
    }

    @Override
    public void nodeDeleted(String node) {
        ledger.forgetNode(node);
        check.nodeDeleted(node);
    }

    @Override
    public void opened(AgentSession session, Register register) {
        check.connected(session.node(), ledger.committed(session.node()));
    }

    @Override
    public void welcome(AgentSession session, Welcome.Builder welcome) {
        ledger.committed(session.node())
                .all()
                .reversed()
                .forEach(last -> welcome.addCommitted(UsageReportHandler.mark(last)));
    }

    @Override
    public void received(AgentSession session, FromAgent message) {
        if (message.hasUsage()) {
            usage.handle(session, message.getUsage());
        }
    }

    @Override
    public boolean isBackedUp(AgentSession session) {
        return usage.isQueueFull(session);
    }

    @Override
    public void flush(long nanos) {
        ledger.flush(nanos);
    }

    @Override
    public Optional<Duration> due(long nanos) {
        return ledger.due(nanos);
    }
}
