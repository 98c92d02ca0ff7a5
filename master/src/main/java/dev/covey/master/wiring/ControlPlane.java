package dev.covey.master.wiring;

import dev.covey.master.cluster.MasterContext;
import dev.covey.master.platform.dispatch.MasterListBuilder;
import dev.covey.model.Epoch;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.runtime.control.CommittedPlan;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.LeadershipState;
import dev.covey.runtime.store.Store;
import dev.covey.runtime.store.StoreLeadership;
import dev.covey.wire.server.AgentStream;
import dev.covey.wire.server.AgentStreamAcceptor;
import dev.covey.wire.v1.FromAgent;
import dev.covey.wire.v1.FromMaster;
import dev.covey.wire.v1.Masters;
import dev.covey.wire.v1.NodeRequest;
import dev.covey.wire.v1.Refused;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the controllers and agent sessions while this master is active, and redirects agents otherwise. Follows the
 * store's leadership by itself between {@link #start} and {@link #close}. Safe for use by many threads.
 */
public final class ControlPlane implements AgentStreamAcceptor, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ControlPlane.class);

    private final MasterContext context;
    private final StepScheduler scheduler;
    private final DecisionLog log = new DecisionLog();
    private @Nullable LeaderTerm term;
    private StoreLeadership.@Nullable Registration registration;

    /** Creates a master's control plane. */
    public ControlPlane(MasterContext context, StepScheduler scheduler) {
        this.context = context;
        this.scheduler = scheduler;
    }

    /** Starts following leadership changes. */
    public ControlPlane start() {
        StoreLeadership.Registration following = store().leadership().onChange(this::follow);
        synchronized (this) {
            registration = following;
        }
        return this;
    }

    private Store store() {
        return context.store().store();
    }

    private synchronized void follow(LeadershipState state) {
        Optional<Epoch> before = Optional.ofNullable(term).map(LeaderTerm::epoch);
        if (before.equals(state.epoch())) {
            return;
        }
        endTerm();
        state.epoch().ifPresent(this::begin);
    }

    private void begin(Epoch epoch) {
        LOG.info("this is the active master of epoch {}", epoch);
        context.metrics().clear();
        context.time().cluster().begin(store().view(), hasOtherMasters());
        LeaderTerm next = new LeaderTerm(epoch, context, log::add);
        term = next;
        next.start(scheduler);
    }

    private boolean hasOtherMasters() {
        return new Resources(store().view(), context.store().cache())
                .list(CoreKinds.NODE).stream()
                        .filter(n -> !n.id().equals(context.self()))
                        .anyMatch(n -> !n.spec().roles().equals(Set.of(NodeRole.WORKER)));
    }

    private void endTerm() {
        LeaderTerm last = term;
        term = null;
        if (last != null) {
            LOG.info("epoch {} is over for this master", last.epoch());
            last.end();
            context.time().cluster().end();
            context.metrics().clear();
        }
    }

    /** The epoch in which this is the active master. */
    public synchronized Optional<Epoch> epoch() {
        return Optional.ofNullable(term).map(LeaderTerm::epoch);
    }

    /** The last decisions of controllers on this master, oldest first. */
    public List<CommittedPlan> decisions() {
        return log.all();
    }

    /** Sends a request if the node has a session with this master and {@code claim} agrees. */
    public void offer(String node, NodeRequest request, BooleanSupplier claim) {
        LeaderTerm now;
        synchronized (this) {
            now = term;
        }
        if (now != null) {
            now.dispatch().offer(node, request, claim);
        }
    }

    @Override
    public Listener opened(AgentStream stream) {
        LeaderTerm now;
        synchronized (this) {
            now = term;
        }
        return now == null ? redirect(stream) : now.dispatch().opened(stream);
    }

    private Listener redirect(AgentStream stream) {
        Optional<String> active = store().leadership().leadershipState().leader();
        Refused.Builder refused = Refused.newBuilder().setCode("not_active").setMessage("This master is a standby.");
        // If the leader is unknown, let the agent keep its own list.
        if (active.isPresent() && !active.equals(Optional.of(context.self()))) {

            Masters list = MasterListBuilder.of(
                    new Resources(store().view(), context.store().cache()), active);
            refused.setMasters(MasterListBuilder.signed(list, context.secrets().signer()));
        }
        stream.send(FromMaster.newBuilder().setRefused(refused).build());
        stream.close();
        return new Listener() {
            @Override
            public void onMessage(FromAgent message) {}

            @Override
            public void ready() {}

            @Override
            public void closed() {}
        };
    }

    /** Ends the current leader term, if any, and stops following leadership. */
    @Override
    public synchronized void close() {
        if (registration != null) {
            registration.close();
            registration = null;
        }
        endTerm();
    }
}
