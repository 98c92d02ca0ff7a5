package dev.covey.master.wiring;

import dev.covey.master.cluster.addresses.DnsNameController;
import dev.covey.master.cluster.addresses.DnsPublishEffect;
import dev.covey.master.cluster.addresses.DnsPublisher;
import dev.covey.master.cluster.addresses.HoldVirtualIpEffect;
import dev.covey.master.cluster.addresses.VirtualIpController;
import dev.covey.master.cluster.addresses.VirtualIpHolder;
import dev.covey.master.cluster.backups.ScheduledBackups;
import dev.covey.master.cluster.certificates.CertificatesController;
import dev.covey.master.cluster.certificates.acme.PublicCertificateOrders;
import dev.covey.master.cluster.firewall.FirewallExpiryController;
import dev.covey.master.cluster.membership.MembershipController;
import dev.covey.master.cluster.membership.masters.StandInController;
import dev.covey.master.cluster.membership.quorum.QuorumChangeEffect;
import dev.covey.master.cluster.membership.quorum.QuorumController;
import dev.covey.master.cluster.notifications.EmailSender;
import dev.covey.master.cluster.notifications.MailEffect;
import dev.covey.master.cluster.notifications.NotificationController;
import dev.covey.master.cluster.notifications.OutboxController;
import dev.covey.master.cluster.notifications.SyslogEffect;
import dev.covey.master.cluster.notifications.SyslogSender;
import dev.covey.master.cluster.notifications.WebhookEffect;
import dev.covey.master.cluster.notifications.WebhookSender;
import dev.covey.master.cluster.operations.OperationsController;
import dev.covey.master.cluster.operations.PruningController;
import dev.covey.master.cluster.status.ClusterController;
import dev.covey.master.cluster.status.LeaderHealth;
import dev.covey.master.elastic.control.ElasticController;
import dev.covey.master.elastic.control.ElasticMetrics;
import dev.covey.master.elastic.control.MeasuredLoads;
import dev.covey.master.elastic.domains.DomainCertificateOrders;
import dev.covey.master.elastic.openstack.CloudConnectionMetrics;
import dev.covey.master.elastic.openstack.ServerCpuMonitor;
import dev.covey.master.elastic.openstack.StackController;
import dev.covey.master.elastic.openstack.StackEffect;
import dev.covey.master.elastic.openstack.StackEffectHandler;
import dev.covey.master.elastic.openstack.StackReconciler;
import dev.covey.master.elastic.workers.ElasticWorkerController;
import dev.covey.master.guests.backups.ScheduledRepositoryJobs;
import dev.covey.master.guests.instances.FailureHistoryController;
import dev.covey.master.guests.instances.status.InstancesController;
import dev.covey.master.guests.migration.DrainMigrationController;
import dev.covey.master.guests.migration.MigrationArbiter;
import dev.covey.master.guests.networks.NetworkController;
import dev.covey.master.platform.dispatch.AgentDispatcher;
import dev.covey.master.platform.metrics.NodeLiveness;
import dev.covey.master.platform.metrics.NodeMetrics;
import dev.covey.master.platform.operations.OperationEffect;
import dev.covey.master.platform.operations.OperationScheduler;
import dev.covey.master.vpn.inbounds.InboundCertificateOrders;
import dev.covey.master.vpn.inbounds.InboundStatusController;
import dev.covey.master.vpn.limits.ResellerQuotaController;
import dev.covey.master.vpn.limits.UserLimitController;
import dev.covey.master.vpn.routes.RoutesController;
import dev.covey.master.vpn.split.SplitListController;
import dev.covey.master.vpn.split.SplitListDownload;
import dev.covey.model.Epoch;
import dev.covey.runtime.clustertime.ClockJump;
import dev.covey.runtime.control.CommittedPlan;
import dev.covey.runtime.control.Controller;
import dev.covey.runtime.control.ControllerEngine;
import dev.covey.runtime.control.ControllerRegistry;
import dev.covey.runtime.control.EffectExecutor;
import dev.covey.runtime.quorum.QuorumView;
import dev.covey.runtime.task.StepLoop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** The controllers and dispatcher of one period in which this master leads. Safe for use by many threads. */
final class LeaderTerm {
    /** Generous, because mail servers that scan content can be slow. */
    private static final Duration MAILED_WITHIN = Duration.ofMinutes(1);

    private final Epoch epoch;
    private final MasterContext context;
    private final ControllerEngine engine;
    private final AgentDispatcher dispatch;
    private final CloudConnectionMetrics metrics;
    private final ServerCpuMonitor serverCpu;
    private final List<Running> running = new ArrayList<>();

    LeaderTerm(Epoch epoch, MasterContext context, Consumer<CommittedPlan> journal) {
        this.epoch = epoch;
        this.context = context;
        this.metrics = new CloudConnectionMetrics(context.time().cluster()::now);
        this.serverCpu =
                new ServerCpuMonitor(context.time().clock(), context.time().cluster()::now);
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
                DispatchWiring.features(
                        context.secrets().unsealer(), context.secrets().issuer(), this::mayBeInGroup),
                context.ids(),
                sessions,
                this::heardAfterSilence);
        ControllerEngine.Dependencies dependencies = new ControllerEngine.Dependencies(
                context.store().store(), context.store().cache(), context.time().cluster(), context.ids(), effector());
        this.engine =
                new ControllerEngine(epoch, new ControllerRegistry(controllers()), dependencies, controllers, journal);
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
        engine.requeue(MembershipController.NAME, node);
        engine.requeue(InstancesController.NAME, InstancesController.ALL);
    }

    private EffectExecutor effector() {
        EffectExecutor group = QuorumChangeEffect.on(context.store().quorum());
        EffectExecutor work =
                context.jobs().effector(context.threads(), context.store().store());
        EffectExecutor mail = new EmailSender(context.secrets().unsealer(), context.threads(), MAILED_WITHIN)
                .effector(context.store().store());
        EffectExecutor ip = new VirtualIpHolder(
                        context.host(), context.store().store(), context.time().clock())
                .effector(context.threads());
        EffectExecutor name = new DnsPublisher(context.secrets().unsealer())
                .effector(context.threads(), context.store().store());
        EffectExecutor stacks = new StackEffectHandler(
                        new StackReconciler(context.time().clock()),
                        context.secrets().unsealer())
                .effector(context.threads(), context.store().store(), metrics, serverCpu);
        EffectExecutor webhook = new WebhookSender(
                        context.secrets().unsealer(), context.time().clock())
                .effector(context.threads(), context.store().store());
        EffectExecutor syslog =
                new SyslogSender(context.threads()).effector(context.store().store());
        return (effect, scope) -> switch (effect) {
            case OperationEffect _ -> work.start(effect, scope);
            case MailEffect _ -> mail.start(effect, scope);
            case WebhookEffect _ -> webhook.start(effect, scope);
            case SyslogEffect _ -> syslog.start(effect, scope);
            case HoldVirtualIpEffect _ -> ip.start(effect, scope);
            case DnsPublishEffect _ -> name.start(effect, scope);
            case SplitListDownload _ ->
                SplitListDownload.executor(context.threads()).start(effect, scope);
            case StackEffect _ -> stacks.start(effect, scope);
            case QuorumChangeEffect _ -> group.start(effect, scope);
            // Java seals only within a package; ArchitectureTest checks that no case is
            // missing.
            default -> throw new IllegalStateException("no handler for " + effect.id());
        };
    }

    /** Returns the controllers in resync order; the one with a key per user comes last. */
    private List<Controller> controllers() {
        return List.of(
                new MembershipController(liveness(), context.store().quorum()::view),
                new ClusterController(health()),
                new QuorumController(context.store().quorum()),
                new InboundStatusController(),
                new RoutesController(),
                new InstancesController(liveness(), new MigrationArbiter()),
                new ElasticController(
                        new MeasuredLoads(context.metrics(), metrics, serverCpu),
                        new ElasticMetrics(context.metrics())),
                new DrainMigrationController(),
                new FailureHistoryController(),
                new ElasticWorkerController(),
                new StackController(),
                new NetworkController(),
                new FirewallExpiryController(),
                new OperationsController(context.jobs()),
                new OperationScheduler(new ScheduledBackups()),
                new OperationScheduler(new ScheduledRepositoryJobs()),
                new CertificatesController(),
                new OperationScheduler(new PublicCertificateOrders()),
                new OperationScheduler(new DomainCertificateOrders()),
                new OperationScheduler(new InboundCertificateOrders()),
                new StandInController(),
                NotificationController.mail(),
                NotificationController.webhook(),
                NotificationController.audit(),
                NotificationController.syslog(),
                new OutboxController(),
                new VirtualIpController(context.self()),
                new DnsNameController(),
                new SplitListController(),
                new PruningController(),
                new UserLimitController(),
                new ResellerQuotaController());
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
            public Optional<Duration> clockOffset(String node) {
                return dispatch.heartbeats().ahead(node);
            }
        };
    }

    private LeaderHealth health() {
        return new LeaderHealth() {
            @Override
            public List<NodeMetrics> metrics() {
                return context.metrics().latest();
            }

            @Override
            public QuorumView quorum() {
                return context.store().quorum().view();
            }

            @Override
            public Optional<ClockJump> jump() {
                return context.time().cluster().jump();
            }
        };
    }
}
