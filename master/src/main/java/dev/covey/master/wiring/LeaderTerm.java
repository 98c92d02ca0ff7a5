package dev.covey.master.wiring;

import dev.covey.master.cluster.MasterContext;
import dev.covey.master.cluster.TermBuilder;
import dev.covey.master.cluster.membership.quorum.QuorumController;
import dev.covey.master.platform.dispatch.AgentDispatcher;
import dev.covey.master.platform.metrics.NodeLiveness;
import dev.covey.model.Epoch;
import dev.covey.runtime.control.CommittedPlan;
import dev.covey.runtime.control.ControllerEngine;
import dev.covey.runtime.control.ControllerRegistry;
import dev.covey.runtime.task.StepLoop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The controllers and dispatcher of one period in which this master leads. Safe for use by many threads. */
final class LeaderTerm {

    private final Epoch epoch;
    private final MasterContext context;
    private final TermBuilder parts;
    private final ControllerEngine engine;
    private final AgentDispatcher dispatch;
    private final List<Running> running = new ArrayList<>();

    LeaderTerm(Epoch epoch, MasterContext context, Consumer<CommittedPlan> journal) {
        this.epoch = epoch;
        this.context = context;
        this.parts = context.products().term(context, liveness());
        Running controllers = new Running();
        Running sessions = new Running();
        this.dispatch = new AgentDispatcher(
                new AgentDispatcher.TermInfo(epoch, context.self()),
                new AgentDispatcher.Dependencies(
                        context.store().store(),
                        context.store().cache(),
                        context.time().cluster(),
                        context.metrics(),
                        context.secrets().unsealer(),
                        context.secrets().signer()),
                context.products()
                        .dispatchFeatures(
                                context.secrets().unsealer(), context.secrets().issuer(), this::mayBeInGroup),
                context.ids(),
                sessions,
                this::heardAfterSilence);
        ControllerEngine.Dependencies dependencies = new ControllerEngine.Dependencies(
                context.store().store(),
                context.store().cache(),
                context.time().cluster(),
                context.ids(),
                parts.effects());
        this.engine = new ControllerEngine(
                epoch, new ControllerRegistry(parts.controllers()), dependencies, controllers, journal);
        running.add(controllers);
        running.add(sessions);
    }

    /** A step machine handle that is safe to wake before the machine starts. */
    private static final class Running implements Runnable {
        private volatile StepScheduler.StepHandle handle = new StepScheduler.StepHandle() {
            @Override
            public void wake() {}

            @Override
            public void close() {}
        };

        @Override
        public void run() {
            handle.wake();
        }

        /** Steps a machine until it has finished. */
        void start(StepScheduler scheduler, String name, StepLoop.Step machine, BooleanSupplier finished) {
            handle = scheduler.start(name, nanos -> {
                Duration pause = machine.step(nanos);
                if (finished.getAsBoolean()) {
                    handle.close();
                }
                return pause;
            });
            handle.wake();
        }
    }

    /** Starts the controllers and the dispatcher. */
    void start(StepScheduler scheduler) {
        engine.start();
        running.get(0).start(scheduler, "controllers " + epoch, engine, engine::isOver);
        running.get(1).start(scheduler, "dispatch " + epoch, dispatch, dispatch::isFinished);
    }

    /** Asks the controllers and the dispatcher to stop at their next step. */
    void end() {
        engine.stop();
        dispatch.stop();
        running.forEach(Running::run);
    }

    Epoch epoch() {
        return epoch;
    }

    AgentDispatcher dispatch() {
        return dispatch;
    }

    /** Returns the controller engine. */
    ControllerEngine engine() {
        return engine;
    }

    private void heardAfterSilence(String node) {
        parts.nodeHeard(engine, node);
    }

    private boolean inGroup(String node) {
        return context.store().quorum().view().member(node).isPresent();
    }

    /** Includes nodes being removed, because the leader's membership may be uncommitted. */
    private boolean mayBeInGroup(String node) {
        return inGroup(node)
                || QuorumController.isRemoving(context.store().store().view(), node);
    }

    private NodeLiveness liveness() {

        return new NodeLiveness() {
            @Override
            public long since() {
                return dispatch.heartbeats().since();
            }

            @Override
            public boolean isLate(String node) {
                return dispatch.heartbeats().isLate(node);
            }

            @Override
            public Optional<Long> lastHeard(String node) {
                return dispatch.heartbeats().lastHeard(node);
            }

            @Override
            public Optional<Long> lastTwoWayContact(String node) {
                return dispatch.heartbeats().lastTwoWayContact(node);
            }

            @Override
            public Optional<Long> lastLeaseRenewal(String node) {
                return Stream.concat(
                                lastTwoWayContact(node).stream(),
                                context.metrics().lastStandIn(node).filter(at -> at - since() > 0).stream())
                        .max(Comparator.naturalOrder());
            }

            @Override
            public Optional<Duration> clockOffset(String node) {
                return dispatch.heartbeats().ahead(node);
            }
        };
    }
}
