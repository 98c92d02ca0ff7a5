package dev.covey.master.cluster;

import dev.covey.master.cluster.addresses.DnsNameController;
import dev.covey.master.cluster.addresses.DnsPublishEffect;
import dev.covey.master.cluster.addresses.DnsPublisher;
import dev.covey.master.cluster.addresses.HoldVirtualIpEffect;
import dev.covey.master.cluster.addresses.VirtualIpController;
import dev.covey.master.cluster.addresses.VirtualIpHolder;
import dev.covey.master.cluster.backups.BackupDataLoss;
import dev.covey.master.cluster.backups.ScheduledBackups;
import dev.covey.master.cluster.certificates.CertificatesController;
import dev.covey.master.cluster.certificates.NodeCertificateIssuer;
import dev.covey.master.cluster.certificates.NodeCertificateSessions;
import dev.covey.master.cluster.certificates.acme.PublicCertificateOrders;
import dev.covey.master.cluster.deletion.NodeDismissal;
import dev.covey.master.cluster.files.ConfigRevisionSender;
import dev.covey.master.cluster.firewall.FirewallAssigner;
import dev.covey.master.cluster.firewall.FirewallExpiryController;
import dev.covey.master.cluster.firewall.rules.FirewallSource;
import dev.covey.master.cluster.membership.MemberSessions;
import dev.covey.master.cluster.membership.MembershipController;
import dev.covey.master.cluster.membership.NodeHealthRule;
import dev.covey.master.cluster.membership.masters.StandInController;
import dev.covey.master.cluster.membership.quorum.QuorumChangeEffect;
import dev.covey.master.cluster.membership.quorum.QuorumController;
import dev.covey.master.cluster.notifications.EmailSender;
import dev.covey.master.cluster.notifications.MailEffect;
import dev.covey.master.cluster.notifications.NotificationController;
import dev.covey.master.cluster.notifications.NotificationHealthRule;
import dev.covey.master.cluster.notifications.OutboxController;
import dev.covey.master.cluster.notifications.SyslogEffect;
import dev.covey.master.cluster.notifications.SyslogSender;
import dev.covey.master.cluster.notifications.WebhookEffect;
import dev.covey.master.cluster.notifications.WebhookSender;
import dev.covey.master.cluster.operations.OperationsController;
import dev.covey.master.cluster.operations.PruningController;
import dev.covey.master.cluster.status.HealthController;
import dev.covey.master.cluster.status.LeaderHealth;
import dev.covey.master.platform.command.DataLossRule;
import dev.covey.master.platform.command.SecretUnsealer;
import dev.covey.master.platform.health.HealthRule;
import dev.covey.master.platform.kinds.BulkQueueController;
import dev.covey.master.platform.metrics.NodeMetrics;
import dev.covey.master.platform.operations.OperationEffect;
import dev.covey.master.platform.operations.OperationScheduler;
import dev.covey.master.platform.trash.TrashExpiryController;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.runtime.clustertime.ClockJump;
import dev.covey.runtime.quorum.QuorumMembership;
import dev.covey.runtime.quorum.QuorumView;
import dev.covey.runtime.store.Store;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** What every master runs, whatever its products: membership, certificates, accounts, backups, upgrades and so on. */
final class ClusterCore implements Product {
    /** Generous, because mail servers that scan content can be slow. */
    private static final Duration MAILED_WITHIN = Duration.ofMinutes(1);

    @Override
    public Stream<HealthRule> healthRules() {
        return Stream.concat(
                Stream.of(NodeHealthRule.RULE, NotificationHealthRule.WEBHOOKS),
                HealthRule.cannotFail(
                        CoreKinds.JOIN_STRING,
                        CoreKinds.OPERATION,
                        CoreKinds.EVENT,
                        CoreKinds.ADMIN,
                        CoreKinds.SESSION,
                        CoreKinds.TOKEN,
                        CoreKinds.AUDIT,
                        CoreKinds.TRASH));
    }

    @Override
    public void addTo(ApiBuilder api) {
        new CoreEndpoints(api).addAll();
        api.add(api.trash().endpoints(api.executor(), api.kinds()));
    }

    @Override
    public void addTo(TermBuilder term) {
        MasterContext context = term.context();
        QuorumMembership quorum = context.store().quorum();
        term.add(
                new MembershipController(term.liveness(), quorum::view),
                new HealthController(context.products().healthRules(health(context)), context.metrics()),
                new QuorumController(quorum),
                new FirewallExpiryController(),
                new OperationsController(context.jobs()),
                new OperationScheduler(new ScheduledBackups()),
                new CertificatesController(),
                new OperationScheduler(new PublicCertificateOrders()),
                new StandInController(),
                NotificationController.mail(),
                NotificationController.webhook(),
                NotificationController.audit(),
                NotificationController.syslog(),
                new OutboxController(),
                new VirtualIpController(context.self()),
                new DnsNameController(context.products().serviceNames()),
                new PruningController(),
                new BulkQueueController(),
                new TrashExpiryController(context.products().rowsLeftInTrash()));
        term.onNodeHeard((engine, node) -> engine.requeue(MembershipController.NAME, node));

        Store store = context.store().store();
        Executor threads = context.threads();
        SecretUnsealer unsealer = context.secrets().unsealer();
        term.handle(QuorumChangeEffect.class, QuorumChangeEffect.on(quorum));
        term.handle(OperationEffect.class, context.jobs().effector(threads, store));
        term.handle(MailEffect.class, new EmailSender(unsealer, threads, MAILED_WITHIN).effector(store));
        term.handle(
                WebhookEffect.class,
                new WebhookSender(
                                unsealer,
                                context.time().clock(),
                                context.products().ask(Product::shopMessages))
                        .effector(threads, store));
        term.handle(SyslogEffect.class, new SyslogSender(threads).effector(store));
        term.handle(
                HoldVirtualIpEffect.class,
                new VirtualIpHolder(
                                context.host(),
                                context.store().store(),
                                context.time().clock())
                        .effector(context.threads()));
        term.handle(
                DnsPublishEffect.class,
                new DnsPublisher(context.secrets().unsealer())
                        .effector(context.threads(), context.store().store()));
    }

    /** Adds the core's part of the agent protocol. */
    static void addSessions(
            DispatchBuilder dispatch,
            NodeCertificateIssuer issuer,
            Predicate<String> group,
            List<FirewallSource> firewall) {
        dispatch.add((context, _) -> List.of(
                new MemberSessions(context, group),
                new NodeCertificateSessions(context, issuer),
                new FirewallAssigner(context, firewall),
                new ConfigRevisionSender(context),
                new NodeDismissal(context)));
    }

    @Override
    public List<DataLossRule> dataLossRules() {
        return BackupDataLoss.RULES;
    }

    private static LeaderHealth health(MasterContext context) {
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
