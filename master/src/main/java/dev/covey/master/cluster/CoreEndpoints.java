package dev.covey.master.cluster;

import dev.covey.master.cluster.addresses.AddressEndpoints;
import dev.covey.master.cluster.addresses.DnsPublisher;
import dev.covey.master.cluster.administrators.AccountEndpoints;
import dev.covey.master.cluster.administrators.AuditView;
import dev.covey.master.cluster.administrators.LoginService;
import dev.covey.master.cluster.administrators.OidcEndpoints;
import dev.covey.master.cluster.administrators.OidcLoginEndpoints;
import dev.covey.master.cluster.administrators.SessionEndpoints;
import dev.covey.master.cluster.administrators.StoredSessionView;
import dev.covey.master.cluster.administrators.TotpCodes;
import dev.covey.master.cluster.administrators.TotpEndpoints;
import dev.covey.master.cluster.backups.BackupEndpoints;
import dev.covey.master.cluster.backups.BackupLister;
import dev.covey.master.cluster.backups.BackupTargetResolver;
import dev.covey.master.cluster.certificates.CertificateEndpoints;
import dev.covey.master.cluster.compromise.CompromisePlanner;
import dev.covey.master.cluster.deletion.ClusterDeletionEndpoints;
import dev.covey.master.cluster.files.ConfigEndpoints;
import dev.covey.master.cluster.firewall.FirewallEndpoints;
import dev.covey.master.cluster.firewall.FirewallInspector;
import dev.covey.master.cluster.fleet.DiscoveryEndpoints;
import dev.covey.master.cluster.membership.connectivity.DialBackProber;
import dev.covey.master.cluster.membership.connectivity.MemberProber;
import dev.covey.master.cluster.membership.join.JoinCommandFormatter;
import dev.covey.master.cluster.membership.join.JoinEndpoint;
import dev.covey.master.cluster.membership.join.JoinStringEndpoints;
import dev.covey.master.cluster.membership.join.NodeCredentialIssuer;
import dev.covey.master.cluster.membership.join.SshConnectHandler;
import dev.covey.master.cluster.membership.masters.LeadershipTransferHandler;
import dev.covey.master.cluster.membership.masters.MasterEndpoints;
import dev.covey.master.cluster.membership.nodes.LeaveEndpoint;
import dev.covey.master.cluster.membership.nodes.MasterRoleEndpoints;
import dev.covey.master.cluster.membership.nodes.NodeEndpoints;
import dev.covey.master.cluster.monitoring.MasterMetricsExporter;
import dev.covey.master.cluster.notifications.EmailSender;
import dev.covey.master.cluster.notifications.EventView;
import dev.covey.master.cluster.notifications.MailEndpoints;
import dev.covey.master.cluster.notifications.SyslogEndpoints;
import dev.covey.master.cluster.notifications.SyslogSender;
import dev.covey.master.cluster.notifications.WebhookKind;
import dev.covey.master.cluster.notifications.WebhookSender;
import dev.covey.master.cluster.operations.ConfirmationEndpoints;
import dev.covey.master.cluster.operations.OperationEndpoints;
import dev.covey.master.cluster.packages.PrepareNodeEndpoint;
import dev.covey.master.cluster.recovery.EpochEndpoint;
import dev.covey.master.cluster.repair.RepairEndpoints;
import dev.covey.master.cluster.settings.ClusterEndpoints;
import dev.covey.master.cluster.settings.FleetEndpoints;
import dev.covey.master.cluster.shutdown.ClusterShutdownEndpoint;
import dev.covey.master.cluster.status.OverviewEndpoints;
import dev.covey.master.cluster.status.StatusEndpoint;
import dev.covey.master.cluster.status.SystemEndpoints;
import dev.covey.master.cluster.time.TimeEndpoints;
import dev.covey.master.cluster.upgrade.NodeRebootClient;
import dev.covey.master.cluster.upgrade.NodeUpgradeClient;
import dev.covey.master.cluster.upgrade.RebootEndpoint;
import dev.covey.master.cluster.upgrade.UpgradeEndpoints;
import dev.covey.master.cluster.workloads.NodeWorkloads;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.api.LiveState;
import dev.covey.master.platform.api.OpenApiEndpoint;
import dev.covey.master.platform.api.StoreReader;
import dev.covey.master.platform.auth.FailedLoginAudit;
import dev.covey.master.platform.auth.PasswordHashingPool;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.forwarding.MetricsMirror;
import dev.covey.master.platform.metrics.TimeSeriesSaver;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.pki.token.BearerTokens;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.quorum.QuorumMembership;
import java.time.Duration;

/** Constructs the endpoints of the core, in the order of the API's reference. For one thread. */
final class CoreEndpoints {
    /** Short enough to answer before the client times out. */
    private static final Duration MAIL_TESTED_WITHIN = Duration.ofSeconds(15);

    private final ApiBuilder api;
    private final ApiDependencies.Machine machine;
    private final ApiDependencies.Trust trust;
    private final ApiDependencies.External outside;
    private final ProductSet products;
    private final CommandExecutor executor;
    private final StoreSealer seals;
    private final IdGenerator ids;
    private final NodeWorkloads workloads;
    private final SshConnectHandler connecting;
    private final JoinCommandFormatter joinCommand;

    CoreEndpoints(ApiBuilder api) {
        this.api = api;
        machine = api.dependencies().machine();
        trust = api.dependencies().trust();
        outside = api.dependencies().outside();
        products = api.dependencies().products();
        executor = api.executor();
        seals = api.seals();
        ids = api.ids();
        workloads = products.workloads(executor.live().metrics());
        connecting = new SshConnectHandler(executor, outside.provisioner(), ids);
        joinCommand = new JoinCommandFormatter(
                trust.authorities(), trust.serverPin(), api.dependencies().self());
    }

    void addAll() {
        addClusters();
        addSettings();
        addNodes();
        addOperations();
        addAccounts();
        addSystem();
    }

    private void addClusters() {
        LinkedClusterWiring linked = api.linkedClusters();
        api.add(new ClusterEndpoints(executor, api.kinds(), api.lists(), products.firewallSources(), linked.cache())
                .endpoints());
        api.add(new FleetEndpoints(executor, linked.linking(executor), linked.forwarder(), connecting).endpoints());
        api.addService(_ -> linked.startPolling(machine.tasks(), api.commands())::cancel);
        api.add(new DiscoveryEndpoints(executor, api.authenticator(), trust.authorities()).endpoints());
        var deletion = new ClusterDeletionEndpoints(executor, seals, ids, workloads);
        api.add(deletion.endpoints());
        api.guardAll(deletion::guard);
        api.add(new ConfigEndpoints(executor, seals, ids, machine.clock(), deletion::requireWritable).endpoints());
    }

    private void addSettings() {
        var mail = new EmailSender(seals::open, machine.tasks(), MAIL_TESTED_WITHIN);
        api.add(new MailEndpoints(executor, seals, mail, machine.time()).endpoints());
        api.add(
                new WebhookKind(seals).declare(),
                WebhookKind.test(executor, new WebhookSender(seals::open, machine.clock())));
        api.add(new SyslogEndpoints(executor, new SyslogSender(machine.tasks()), machine.time()).endpoints());
        api.add(new TimeEndpoints(executor, api.commands(), machine.clusterTime(), ids).endpoints());
        api.add(new AddressEndpoints(executor, seals, outside.host(), new DnsPublisher(seals::open), outside.dnsPorts())
                .endpoints());
        var inspector = new FirewallInspector(api.broker(), machine.tasks(), machine.clock());
        api.add(new FirewallEndpoints(
                        executor,
                        inspector,
                        api.dependencies().self(),
                        machine.clock(),
                        machine.time(),
                        ids,
                        products.firewallSources())
                .endpoints());
    }

    private void addNodes() {
        QuorumMembership quorum = executor.live().quorum();
        var transfer = new LeadershipTransferHandler(executor, quorum, seals, ids);
        api.add(new NodeEndpoints(
                        executor, api.kinds(), connecting, transfer, new CompromisePlanner(workloads), workloads)
                .endpoints());
        api.add(new LeaveEndpoint(executor, transfer, workloads).endpoints());
        api.add(new PrepareNodeEndpoint(executor, ids).endpoint());
        api.add(new ClusterShutdownEndpoint(executor, ids).endpoint());
        api.add(new RebootEndpoint(executor, new NodeRebootClient(api.broker()), ids, workloads).endpoint());
        var masters = new MasterEndpoints(executor, machine.time());
        api.add(masters.endpoints());
        var prober = new MemberProber(machine.tasks(), machine.clock(), outside.routes());
        api.add(new StatusEndpoint(executor, masters, prober, machine.clock()).endpoints());
        api.add(new MasterRoleEndpoints(executor, quorum, workloads).endpoints());
        api.add(new JoinStringEndpoints(executor, api.kinds(), joinCommand).endpoints());
        var issuer = new NodeCredentialIssuer(trust.keys(), trust.authorities(), trust.masters(), machine.time(), ids);
        var dialBack = new DialBackProber(machine.tasks(), ids, machine.clock());
        api.add(new JoinEndpoint(executor, issuer, dialBack, machine.time(), ids).endpoints());
    }

    private void addOperations() {
        api.add(new OperationEndpoints(executor, api.kinds(), api.lists(), outside.provisioner()).endpoints());
        api.views().add(CoreKinds.EVENT, (resource, spec, _) -> EventView.of(resource, spec));
        api.add(new ConfirmationEndpoints(executor, seals).endpoints());
        var backups = new BackupLister(new BackupTargetResolver(machine.clock()), seals);
        api.add(new BackupEndpoints(executor, backups, seals, ids).endpoints());
        api.add(new CertificateEndpoints(executor, seals, trust.authorities(), machine.time(), ids).endpoints());
        api.add(new RepairEndpoints(executor, seals).endpoints());
        api.add(new UpgradeEndpoints(
                        executor,
                        new NodeUpgradeClient(api.broker()),
                        outside.packages().releases(),
                        ids,
                        workloads)
                .endpoints());
    }

    private void addAccounts() {
        var failedLogins = new FailedLoginAudit(api.dependencies().state().store(), machine.time(), ids);
        api.addService(_ -> failedLogins.start(machine.tasks())::cancel);
        TotpCodes codes = new TotpCodes(seals, machine.time());
        LoginService logins = new LoginService(
                api.reader(),
                trust.passwords(),
                codes,
                machine.clock(),
                new PasswordHashingPool(machine.tasks()::executeHeavy),
                failedLogins,
                outside.loggedIn());
        var sessions = new SessionEndpoints(executor, logins, new BearerTokens(ids::secret));
        api.add(sessions.endpoints());
        api.add(new OidcLoginEndpoints(executor, sessions, seals, failedLogins, machine.clock(), ids).endpoints());
        api.add(new OidcEndpoints(executor, seals).endpoints());
        api.add(new TotpEndpoints(executor, logins, codes, ids).endpoints());
        api.add(new AccountEndpoints(executor, api.kinds(), api.lists(), logins, ids).endpoints());
        api.views().add(CoreKinds.AUDIT, (resource, spec, _) -> AuditView.of(resource, spec));
        api.views().add(CoreKinds.SESSION, (resource, spec, _) -> StoredSessionView.of(resource, spec));
    }

    private void addSystem() {
        StoreReader reader = api.reader();
        LiveState live = executor.live();
        api.add(new OverviewEndpoints(executor, api.dependencies().archive()).endpoints());
        api.addService(_ -> new MetricsMirror(api.forwarder(), live.leadership(), live.metrics(), ids)
                .start(machine.tasks())::cancel);
        api.everyMinute(new TimeSeriesSaver(
                api.dependencies().state().store(), live.metrics().series(), machine.time()));
        var exporter = new MasterMetricsExporter(
                reader, live, api.linkedClusters().cache(), api.requests(), products.ask(Product::metrics));
        api.add(new SystemEndpoints(reader, live, exporter, outside.packages(), () -> joinCommand.here(reader.local()))
                .endpoints());
        api.add(new EpochEndpoint(api.dependencies().self(), reader, live).endpoints());
        api.add(OpenApiEndpoint.create());
    }
}
