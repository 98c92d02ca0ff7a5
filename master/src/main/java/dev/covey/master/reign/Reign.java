package dev.covey.master.reign;

import dev.covey.master.address.HoldEffect;
import dev.covey.master.address.Tenure;
import dev.covey.master.control.Liveness;
import dev.covey.master.control.access.AccessController;
import dev.covey.master.control.address.DnsNameController;
import dev.covey.master.control.address.VirtualIpController;
import dev.covey.master.control.alarms.AlarmsController;
import dev.covey.master.control.backups.BackupsController;
import dev.covey.master.control.certificates.CertificatesController;
import dev.covey.master.control.certificates.DomainsController;
import dev.covey.master.control.certificates.OrdersController;
import dev.covey.master.control.clouds.StackController;
import dev.covey.master.control.cluster.ClusterController;
import dev.covey.master.control.cluster.Health;
import dev.covey.master.control.crew.CrewController;
import dev.covey.master.control.elastic.ElasticController;
import dev.covey.master.control.instances.FailureHistoryController;
import dev.covey.master.control.instances.InstancesController;
import dev.covey.master.control.membership.MembershipController;
import dev.covey.master.control.networks.NetworkController;
import dev.covey.master.control.operations.OperationEffect;
import dev.covey.master.control.operations.OperationsController;
import dev.covey.master.control.placement.PlacementController;
import dev.covey.master.control.pruning.PruningController;
import dev.covey.master.control.quorum.ChangeEffect;
import dev.covey.master.control.quorum.QuorumController;
import dev.covey.master.control.routes.RoutesController;
import dev.covey.master.control.standin.StandInController;
import dev.covey.master.control.webhook.WebhookController;
import dev.covey.master.dispatch.Dispatch;
import dev.covey.master.dns.PublishEffect;
import dev.covey.master.dns.Publisher;
import dev.covey.master.mail.MailEffect;
import dev.covey.master.mail.Post;
import dev.covey.master.openstack.ServerCpuMonitor;
import dev.covey.master.openstack.StackEffect;
import dev.covey.master.openstack.StackKeeper;
import dev.covey.master.openstack.Stacks;
import dev.covey.master.openstack.Traffic;
import dev.covey.master.webhook.Messenger;
import dev.covey.master.webhook.WebhookEffect;
import dev.covey.model.Epoch;
import dev.covey.runtime.clustertime.ClockJump;
import dev.covey.runtime.control.Controller;
import dev.covey.runtime.control.CommittedPlan;
import dev.covey.runtime.control.EffectExecutor;
import dev.covey.runtime.control.ControllerEngine;
import dev.covey.runtime.control.ControllerRegistry;
import dev.covey.runtime.quorum.QuorumView;
import dev.covey.runtime.task.StepLoop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * The controllers and dispatcher of one period in which this master leads. Safe for use by many
 * threads.
 */
final class Reign {
    /** Generous, because mail servers that scan content can be slow. */
    private static final Duration MAILED_WITHIN = Duration.ofMinutes(1);

    private final Epoch epoch;
    private final Seat seat;
    private final ControllerEngine engine;
    private final Dispatch dispatch;
    private final Traffic traffic;
    private final ServerCpuMonitor serverCpu;
    private final List<Running> running = new ArrayList<>();

    Reign(Epoch epoch, Seat seat, Consumer<CommittedPlan> journal) {
        this.epoch = epoch;
        this.seat = seat;
        this.traffic = new Traffic(seat.time().cluster()::now);
        this.serverCpu = new ServerCpuMonitor(seat.time().clock(), seat.time().cluster()::now);
        Running controllers = new Running();
        Running sessions = new Running();
        this.dispatch =
                new Dispatch(
                        new Dispatch.Reign(epoch, seat.self()),
                        new Dispatch.Ports(
                                seat.store().store(),
                                seat.store().cache(),
                                this::mayBeInGroup,
                                seat.time().cluster(),
                                seat.telemetry(),
                                seat.secrets().opener(),
                                seat.secrets().issuer(),
                                seat.secrets().signer()),
                        seat.ids(),
                        sessions,
                        this::heardAfterSilence);
        ControllerEngine.Ports ports =
                new ControllerEngine.Ports(
                        seat.store().store(),
                        seat.store().cache(),
                        seat.time().cluster(),
                        seat.ids(),
                        effector());
        this.engine = new ControllerEngine(epoch, new ControllerRegistry(controllers()), ports, controllers, journal);
        running.add(controllers);
        running.add(sessions);
    }

    /** A step machine handle that is safe to wake before the machine starts. */
    private static final class Running implements Runnable {
        private volatile Drive.Driven driven =
                new Drive.Driven() {
                    @Override
                    public void wake() {}

                    @Override
                    public void close() {}
                };

        @Override
        public void run() {
            driven.wake();
        }

        /** Steps a machine until it has finished. */
        void start(Drive drive, String name, StepLoop.Step machine, BooleanSupplier finished) {
            driven =
                    drive.start(
                            name,
                            nanos -> {
                                Duration pause = machine.step(nanos);
                                if (finished.getAsBoolean()) {
                                    driven.close();
                                }
                                return pause;
                            });
            driven.wake();
        }
    }

    /** Starts the controllers and the dispatcher. */
    void start(Drive drive) {
        engine.start();
        running.get(0).start(drive, "controllers " + epoch, engine, engine::isOver);
        running.get(1).start(drive, "dispatch " + epoch, dispatch, dispatch::isFinished);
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

    Dispatch dispatch() {
        return dispatch;
    }

    /** Returns the controller engine. */
    ControllerEngine engine() {
        return engine;
    }

    private void heardAfterSilence(String node) {
        engine.requeue(MembershipController.NAME, node);
        engine.requeue(InstancesController.NAME, InstancesController.ALL);
    }

    private EffectExecutor effector() {
        EffectExecutor group = ChangeEffect.on(seat.store().quorum());
        EffectExecutor work = seat.jobs().effector(seat.threads(), seat.store().store());
        EffectExecutor mail =
                new Post(seat.secrets().opener(), seat.threads(), MAILED_WITHIN)
                        .effector(seat.store().store());
        EffectExecutor ip =
                new Tenure(seat.host(), seat.store().store(), seat.time().clock())
                        .effector(seat.threads());
        EffectExecutor name =
                new Publisher(seat.secrets().opener())
                        .effector(seat.threads(), seat.store().store());
        EffectExecutor stacks =
                new StackKeeper(new Stacks(seat.time().clock()), seat.secrets().opener())
                        .effector(seat.threads(), seat.store().store(), traffic, serverCpu);
        EffectExecutor webhook =
                new Messenger(seat.secrets().opener(), seat.time().clock())
                        .effector(seat.threads(), seat.store().store());
        return (effect, scope) ->
                switch (effect) {
                    case OperationEffect _ -> work.start(effect, scope);
                    case MailEffect _ -> mail.start(effect, scope);
                    case WebhookEffect _ -> webhook.start(effect, scope);
                    case HoldEffect _ -> ip.start(effect, scope);
                    case PublishEffect _ -> name.start(effect, scope);
                    case StackEffect _ -> stacks.start(effect, scope);
                    case ChangeEffect _ -> group.start(effect, scope);
                    // Java seals only within a package; ArchitectureTest checks that no case is
                    // missing.
                    default -> throw new IllegalStateException("no handler for " + effect.id());
                };
    }

    /** Returns the controllers in resync order; the one with a key per user comes last. */
    private List<Controller> controllers() {
        return List.of(
                new MembershipController(liveness(), this::inGroup),
                new ClusterController(health()),
                new QuorumController(seat.store().quorum()),
                new PlacementController(),
                new RoutesController(),
                new InstancesController(liveness()),
                new ElasticController(new MeasuredLoads(seat.telemetry(), traffic, serverCpu)),
                new FailureHistoryController(),
                new CrewController(),
                new StackController(),
                new NetworkController(),
                new OperationsController(seat.jobs()),
                new BackupsController(),
                new CertificatesController(),
                new OrdersController(),
                new DomainsController(),
                new StandInController(),
                new AlarmsController(),
                new WebhookController(),
                new VirtualIpController(seat.self()),
                new DnsNameController(),
                new PruningController(),
                new AccessController());
    }

    private boolean inGroup(String node) {
        return seat.store().quorum().view().member(node).isPresent();
    }

    /** Includes nodes being removed, because the leader's membership may be uncommitted. */
    private boolean mayBeInGroup(String node) {
        return inGroup(node) || QuorumController.isRemoving(seat.store().store().view(), node);
    }

    private Liveness liveness() {
        long since = seat.time().clock().nanos();
        return new Liveness() {
            @Override
            public long since() {
                return since;
            }

            @Override
            public Optional<Long> heard(String node) {
                return dispatch.heartbeats().heard(node);
            }

            @Override
            public Optional<Long> hearing(String node) {
                return dispatch.heartbeats().hearing(node);
            }

            @Override
            public Optional<Duration> ahead(String node) {
                return dispatch.heartbeats().ahead(node);
            }
        };
    }

    private Health health() {
        return new Health() {
            @Override
            public QuorumView quorum() {
                return seat.store().quorum().view();
            }

            @Override
            public Optional<ClockJump> jump() {
                return seat.time().cluster().jump();
            }
        };
    }
}
