package dev.covey.master.elastic;

import dev.covey.master.cluster.ApiBuilder;
import dev.covey.master.cluster.DispatchBuilder;
import dev.covey.master.cluster.JobDependencies;
import dev.covey.master.cluster.MasterContext;
import dev.covey.master.cluster.Product;
import dev.covey.master.cluster.TermBuilder;
import dev.covey.master.cluster.addresses.ServiceNames;
import dev.covey.master.cluster.certificates.acme.AcmeOrderJob;
import dev.covey.master.cluster.firewall.rules.FirewallSource;
import dev.covey.master.cluster.membership.join.JoinCommandFormatter;
import dev.covey.master.cluster.monitoring.MetricsSource;
import dev.covey.master.cluster.watch.WatchRule;
import dev.covey.master.cluster.workloads.ProductWorkloads;
import dev.covey.master.elastic.balancers.AccessLogEndpoint;
import dev.covey.master.elastic.balancers.BalancerHealthRule;
import dev.covey.master.elastic.balancers.BalancerPorts;
import dev.covey.master.elastic.balancers.ElasticServiceNames;
import dev.covey.master.elastic.balancers.LoadBalancerAssignments;
import dev.covey.master.elastic.balancers.LoadBalancerKind;
import dev.covey.master.elastic.balancers.MemberPortAssigner;
import dev.covey.master.elastic.clusters.ApplicationEndpoints;
import dev.covey.master.elastic.clusters.DeployJob;
import dev.covey.master.elastic.clusters.ElasticClusterApi;
import dev.covey.master.elastic.clusters.ElasticClusterHandler;
import dev.covey.master.elastic.clusters.ElasticMetricsEndpoint;
import dev.covey.master.elastic.clusters.RolloutJob;
import dev.covey.master.elastic.clusters.SecretRollouts;
import dev.covey.master.elastic.clusters.StatefulClusters;
import dev.covey.master.elastic.clusters.TrashedServices;
import dev.covey.master.elastic.control.ElasticController;
import dev.covey.master.elastic.control.ElasticMetrics;
import dev.covey.master.elastic.control.ImagePruner;
import dev.covey.master.elastic.control.MeasuredLoads;
import dev.covey.master.elastic.control.ProjectVersion;
import dev.covey.master.elastic.control.ServiceHealthRule;
import dev.covey.master.elastic.domains.DomainCertificateOrders;
import dev.covey.master.elastic.domains.DomainEndpoints;
import dev.covey.master.elastic.domains.DomainHealthRule;
import dev.covey.master.elastic.domains.DomainOrderTarget;
import dev.covey.master.elastic.openstack.CloudConnectionMetrics;
import dev.covey.master.elastic.openstack.CloudEndpoints;
import dev.covey.master.elastic.openstack.ServerCpuMonitor;
import dev.covey.master.elastic.openstack.ServerSnapshotJob;
import dev.covey.master.elastic.openstack.StackController;
import dev.covey.master.elastic.openstack.StackEffect;
import dev.covey.master.elastic.openstack.StackEffectHandler;
import dev.covey.master.elastic.openstack.StackReconciler;
import dev.covey.master.elastic.projects.LateRollbackJob;
import dev.covey.master.elastic.projects.NextImageAssignments;
import dev.covey.master.elastic.projects.ProjectBackup;
import dev.covey.master.elastic.projects.ProjectBackupJob;
import dev.covey.master.elastic.projects.ProjectControlJob;
import dev.covey.master.elastic.projects.ProjectDeleteJob;
import dev.covey.master.elastic.projects.ProjectDeployJob;
import dev.covey.master.elastic.projects.ProjectEndpoints;
import dev.covey.master.elastic.projects.ProjectHealthRule;
import dev.covey.master.elastic.projects.ProjectInPlaceJob;
import dev.covey.master.elastic.projects.ProjectRestoreJob;
import dev.covey.master.elastic.projects.ServiceLogEndpoints;
import dev.covey.master.elastic.projects.TrashedProjects;
import dev.covey.master.elastic.projects.UnsizedVolumeController;
import dev.covey.master.elastic.settings.ApplicationKind;
import dev.covey.master.elastic.upgrade.FirstReleaseMigration;
import dev.covey.master.elastic.workers.ElasticWorkerController;
import dev.covey.master.elastic.workers.ElasticWorkerJoinJob;
import dev.covey.master.elastic.workers.ElasticWorkerLeaveJob;
import dev.covey.master.elastic.workers.StartElasticWorker;
import dev.covey.master.guests.backups.BackupServices;
import dev.covey.master.guests.backups.BackupSubject;
import dev.covey.master.guests.images.ImagePullJob;
import dev.covey.master.guests.images.ImageReceiver;
import dev.covey.master.guests.images.ManifestCache;
import dev.covey.master.guests.logs.LogSearch;
import dev.covey.master.guests.secrets.SecretConsumer;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.command.DataLossRule;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.health.HealthRule;
import dev.covey.master.platform.metrics.ClusterMetrics;
import dev.covey.master.platform.operations.OperationJob;
import dev.covey.master.platform.operations.OperationScheduler;
import dev.covey.model.elastic.DomainSpec;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Elastic clusters as a master runs them: groups of identical instances behind load balancers, on workers or in
 * OpenStack. It needs the guests product, and the VPN for clusters of VPN workers. Read this class first.
 * {@link ElasticKinds} declares the records, and {@code node.agent.ElasticComponent} is the worker's side.
 */
public record ElasticProduct() implements Product {
    /** What the guests product must give the new values of secrets to. */
    public static final List<SecretConsumer> SECRET_CONSUMERS = List.of(new SecretRollouts());

    /** What the guests product must add to scheduled backups. */
    public static final List<BackupSubject.Finder> BACKUP_SUBJECTS = List.of(ProjectBackup::scheduled);

    @Override
    public Stream<HealthRule> healthRules() {
        return Stream.concat(
                Stream.of(
                        BalancerHealthRule.RULE,
                        ServiceHealthRule.create(),
                        DomainHealthRule.RULE,
                        ProjectHealthRule.RULE),
                // A fault of a cloud shows in the clusters that run there.
                HealthRule.cannotFail(ElasticKinds.CLOUD));
    }

    @Override
    public void addTo(ApiBuilder api) {
        CommandExecutor executor = api.executor();
        StoreSealer seals = api.seals();
        var clouds = new StackEffectHandler(
                new StackReconciler(api.dependencies().machine().clock()), seals::open);
        var handler = new ElasticClusterHandler(executor, api.kinds(), seals, clouds, api.ids());
        new ElasticClusterApi(executor, handler).addTo(api);
        for (ApplicationKind kind : ApplicationKind.values()) {
            api.add(new ApplicationEndpoints(kind, executor, api.lists(), handler).endpoints());
        }
        api.add(new ElasticMetricsEndpoint(executor, api.dependencies().archive()).endpoint());
        api.add(new DomainEndpoints(api.reader(), api.kinds(), seals, api.ids()).endpoints());
        api.add(new CloudEndpoints(executor, api.kinds(), seals, clouds, api.ids()).endpoints());
        api.add(new ServiceLogEndpoints(new LogSearch(
                        api.reader(), api.broker(), api.dependencies().machine().time()))
                .endpoints());
        new ProjectEndpoints(
                        executor, api.broker(), api.dependencies().machine().images(), seals, api.ids())
                .addTo(api);
        api.trash().add(new TrashedServices(), new TrashedProjects(), ProjectInPlaceJob.restorer());

        api.add(LoadBalancerKind.declare());
        api.add(new AccessLogEndpoint(api.reader(), api.broker()).endpoint());
    }

    @Override
    public void addTo(TermBuilder term) {
        MasterContext context = term.context();
        Clock clock = context.time().clock();
        var connections = new CloudConnectionMetrics(context.time().cluster()::now);
        var serverCpu = new ServerCpuMonitor(clock, context.time().cluster()::now);
        term.add(
                new FirstReleaseMigration(context.secrets().seals()),
                new ElasticController(
                        new MeasuredLoads(context.metrics(), connections, serverCpu),
                        new ElasticMetrics(context.metrics())),
                new ElasticWorkerController(),
                new ImagePruner(),
                new UnsizedVolumeController(context.secrets().unsealer()),
                new OperationScheduler(new LateRollbackJob.Trigger()),
                new StackController(),
                new OperationScheduler(new DomainCertificateOrders()));
        var stacks = new StackEffectHandler(
                new StackReconciler(clock), context.secrets().unsealer());
        term.handle(
                StackEffect.class,
                stacks.effector(context.threads(), context.store().store(), connections, serverCpu));
    }

    @Override
    public void addTo(DispatchBuilder dispatch) {
        dispatch.add((context, addresses) -> {
            addresses.add(new BalancerPorts());
            return List.of(
                    new LoadBalancerAssignments(context),
                    new MemberPortAssigner(context),
                    new NextImageAssignments(context));
        });
    }

    @Override
    public List<OperationJob> jobs(JobDependencies jobs) {
        JoinCommandFormatter join = jobs.joinCommand();
        StartElasticWorker.Writer line =
                (resources, id, string, secret) -> join.line(resources, join.text(resources, id, string, secret));
        var rollout = new RolloutJob(jobs.broker(), jobs.clock(), jobs.time(), TaskRunner::pause);
        var pull = new ImagePullJob(
                new ImageReceiver(jobs.broker(), jobs.steps(), jobs.images()),
                jobs.seals()::open,
                new ManifestCache(),
                jobs.clock());
        var projects = new ProjectDeployJob(pull, rollout, jobs.steps(), jobs.seals());
        return List.of(
                projects,
                new LateRollbackJob(projects),
                new ProjectDeleteJob(jobs.steps(), TaskRunner::pause),
                new ProjectControlJob(
                        ProjectControlJob.Action.STOP, jobs.steps(), jobs.seals(), jobs.clock(), TaskRunner::pause),
                new ProjectControlJob(
                        ProjectControlJob.Action.RESTART, jobs.steps(), jobs.seals(), jobs.clock(), TaskRunner::pause),
                new ProjectBackupJob(BackupServices.of(jobs)),
                new ProjectRestoreJob(BackupServices.of(jobs), projects),
                new ProjectInPlaceJob(BackupServices.of(jobs), projects),
                rollout,
                new DeployJob(pull, rollout, jobs.steps(), jobs.seals()),
                new AcmeOrderJob(DomainSpec.OPERATION, DomainOrderTarget::of, jobs.steps(), jobs.seals(), jobs.clock()),
                new ServerSnapshotJob(jobs.clock(), jobs.seals()::open, TaskRunner::pause),
                new ElasticWorkerJoinJob(
                        jobs.steps(), line, jobs.seals(), jobs.workloads(), jobs.clock(), TaskRunner::pause),
                new ElasticWorkerLeaveJob(jobs.steps(), jobs.workloads()));
    }

    @Override
    public Optional<ProductWorkloads> workloads(ClusterMetrics metrics) {
        return Optional.of(new ElasticWorkloads());
    }

    @Override
    public List<String> rowsLeftInTrash() {
        return List.of(ProjectVersion.PREFIX);
    }

    @Override
    public Optional<FirewallSource> firewall() {
        return Optional.of(new BalancerPorts());
    }

    @Override
    public Optional<MetricsSource> metrics() {
        return Optional.of((page, views) -> new ElasticCollector(page, views).collect());
    }

    @Override
    public Optional<WatchRule> watchRule() {
        return Optional.of(new ElasticWatchRule());
    }

    @Override
    public Optional<ServiceNames> serviceNames() {
        return Optional.of(new ElasticServiceNames());
    }

    @Override
    public List<DataLossRule> dataLossRules() {
        return List.of(StatefulClusters.DATA_LOSS, StatefulClusters.UNTRUSTED_VOLUMES);
    }
}
