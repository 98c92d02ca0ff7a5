package dev.covey.master.elastic.clusters;

import dev.covey.master.cluster.settings.ClusterView;
import dev.covey.master.elastic.balancers.ElasticNames;
import dev.covey.master.elastic.balancers.FailedChecks;
import dev.covey.master.elastic.balancers.FloatingAddresses;
import dev.covey.master.elastic.balancers.LoadBalancerView;
import dev.covey.master.elastic.control.RolloutStatus;
import dev.covey.master.elastic.control.VersionHistory;
import dev.covey.master.elastic.domains.DomainView;
import dev.covey.master.elastic.settings.ApplicationKind;
import dev.covey.master.elastic.settings.ElasticSettings;
import dev.covey.master.guests.groups.ElasticState;
import dev.covey.master.guests.groups.HeldStack;
import dev.covey.master.guests.groups.JobRun;
import dev.covey.master.guests.groups.ObservedStack;
import dev.covey.master.guests.instances.GuestView;
import dev.covey.master.guests.instances.InstanceView;
import dev.covey.master.guests.instances.LaunchFields;
import dev.covey.master.guests.networks.NetworkDirectory;
import dev.covey.master.platform.api.ViewContext;
import dev.covey.model.FlattenedFields;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.elastic.JobPolicy;
import dev.covey.model.elastic.LifecyclePolicy;
import dev.covey.model.elastic.NetworkAccess;
import dev.covey.model.elastic.ProjectSpec;
import dev.covey.model.elastic.RolloutPolicy;
import dev.covey.model.elastic.ScalingPolicy;
import dev.covey.model.elastic.WorkloadShape;
import dev.covey.model.guests.FlavorSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.HealthCommand;
import dev.covey.model.guests.InstanceOptions;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.PublishedPort;
import dev.covey.model.guests.storage.FileMount;
import dev.covey.model.guests.storage.PulledImage;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The settings and state of an elastic cluster as the API returns them.
 *
 * @param application Whether it is a service or a job; null for cloud servers and VPN workers.
 * @param login The secret that its image was pulled with, if the cluster names a registry; otherwise empty.
 * @param cpuMillis The processor limit of each instance, unless it has a flavor; 0 for none. The same holds for memory
 *     and disk.
 * @param version The version that new instances get.
 * @param versions The kept versions, newest first.
 * @param shutdownSeconds How long a drained instance has between SIGTERM and SIGKILL.
 * @param hostPorts The ports that its one instance publishes on its worker.
 * @param hostFolders The folders of its worker that it mounts. Their data is not protected.
 * @param stateful Whether its one instance keeps its data, and is updated in place.
 * @param project The name of the project that owns it; empty for none.
 * @param runs The latest runs of commands, newest first.
 * @param nextRunAt When a job's schedule is next due.
 * @param rollout The settings of a roll-out that has none of its own.
 * @param rolloutOverride The settings of the unfinished roll-out, if it has its own.
 * @param rolloutStatus The state of the rollout of the newest version.
 * @param rebalance Whether instances are moved to keep them spread over zones and workers.
 * @param stopped Whether it runs no instance and no command.
 * @param dnsName A full name, or a label in Covey's or the cloud's DNS zone; empty for the cluster's name. Covey keeps
 *     the record of a name in that zone.
 * @param publishedName The name that Covey or the cloud points at its load balancers; empty without a DNS zone.
 * @param stack Its Heat stack, if it runs in a cloud.
 * @param internalNames The host names that lead to its healthy instances inside its network; none without a network.
 * @param release The latest run of the release command.
 * @param size Desired number of instances.
 */
public record ElasticView(
        Provider provider,
        Optional<ApplicationKind> application,
        String cloud,
        String cloudName,
        @FlattenedFields LaunchFields launch,
        String login,
        Optional<Integer> cpuMillis,
        Optional<Long> memoryBytes,
        Optional<Long> diskBytes,
        Optional<Long> memoryReservationBytes,
        int version,
        List<VersionView> versions,
        int shutdownSeconds,
        @FlattenedFields ScalingPolicy scale,
        @FlattenedFields ElasticSpec.ListenerSpec listener,
        @FlattenedFields LifecyclePolicy lifecycle,
        @FlattenedFields JobPolicy jobs,
        @FlattenedFields HealthCommand health,
        List<GuestView.MountView> volumes,
        List<PublishedPort> hostPorts,
        List<String> hostFolders,
        boolean stateful,
        String together,
        boolean protect,
        InstanceOptions.RestartPolicy restartPolicy,
        List<FileMount> files,
        @FlattenedFields NetworkAccess access,
        String project,
        List<String> aliases,
        List<JobRun> runs,
        Optional<Instant> nextRunAt,
        @FlattenedFields ElasticSettings.BastionSettings bastionSettings,
        @FlattenedFields ElasticSettings.ElasticVpnSettings vpn,
        RolloutPolicy rollout,
        Optional<RolloutPolicy> rolloutOverride,
        RolloutStatus rolloutStatus,
        boolean rebalance,
        boolean stopped,
        String dnsName,
        String publishedName,
        Optional<StackState> stack,
        List<String> internalNames,
        Optional<FloatingAddresses.FloatingAddressState> floating,
        Optional<JobRun> release,
        int size,
        int healthy,
        List<ElasticState.Decision> decisions,
        List<MemberState> instances,
        Optional<BastionState> bastion,
        List<DomainState> domains,
        List<BalancerState> balancers)
        implements ClusterView.Workload {
    /** Where the instances run. */
    public enum Provider {
        WORKERS,
        OPENSTACK
    }

    /**
     * One instance of the cluster.
     *
     * @param nodeAddress The public address of its worker, at which the cluster's host ports are reached.
     * @param current Whether it runs the cluster's current version.
     * @param address Address in its private network; empty if it has none.
     */
    public record MemberState(
            String id,
            String name,
            String imageName,
            boolean current,
            String node,
            String nodeName,
            String nodeAddress,
            InstanceStatus.State state,
            String why,
            boolean healthy,
            boolean leaving,
            Optional<Double> cpu,
            String address) {}

    /**
     * A Heat stack.
     *
     * @param id Empty until the cloud has created it.
     */
    public record StackState(String name, String id) {}

    /** The SSH address of the bastion. */
    public record BastionState(String address, int port, InstanceStatus.State state) {}

    /**
     * One domain of the cluster.
     *
     * @param passthrough Whether the application terminates TLS.
     * @param acme Whether an ACME service issues its certificate, which is renewed then.
     * @param serves Whether it has a certificate.
     */
    public record DomainState(
            String id,
            String name,
            String cluster,
            boolean passthrough,
            boolean acme,
            boolean serves,
            Optional<Instant> expiresAt,
            String why) {}

    /** A load balancer on a worker or in a cloud. */
    public record BalancerState(
            String id, String node, String nodeName, String address, int port, boolean serves, String why) {}

    /** Builds the view of the elastic cluster with this id. */
    public static ElasticView of(String id, ElasticSpec spec, ElasticState state, ViewContext context) {
        ElasticSettings settings = ElasticSettings.of(spec);
        Instant now = context.live().time().instant();
        String cloud = spec.member().setting().cloud();
        ObservedStack stack = ObservedStack.of(context.resources().view(), id).orElse(ObservedStack.NONE);
        Optional<FlavorSpec> size =
                spec.member().onWorker().flatMap(member -> member.options().size());
        return new ElasticView(
                spec.shape().inCloud() ? Provider.OPENSTACK : Provider.WORKERS,
                ApplicationKind.of(spec.shape()),
                cloud,
                context.name(ElasticKinds.CLOUD, cloud),
                LaunchFields.of(spec.member(), context),
                loginOf(spec, context),
                size.map(FlavorSpec::cpuMillis),
                size.map(FlavorSpec::memoryBytes),
                size.map(FlavorSpec::diskBytes),
                size.map(FlavorSpec::memoryReservationBytes),
                spec.version(),
                new VersionHistory(context.resources().view(), id)
                        .list().stream()
                                .map(each -> VersionView.of(each, spec, context.resources()))
                                .toList(),
                settings.template().shutdownSeconds(),
                settings.scale(),
                settings.listener(),
                settings.lifecycle(),
                spec.jobs(),
                settings.template().health(),
                GuestView.MountView.of(spec.member(), context.resources()),
                spec.hostPorts(),
                settings.template().hostFolders(),
                spec.shape().keepsData(),
                settings.template().together(),
                settings.template().protect(),
                settings.template().restartPolicy(),
                settings.template().files(),
                spec.access(),
                ProjectSpec.owning(context.resources(), id).map(Resource::name).orElse(""),
                spec.aliases(),
                JobRun.list(context.resources().view(), id),
                state.nextRun().map(ElasticState.NextRun::at),
                settings.bastion(),
                settings.vpn(),
                settings.rollout(),
                spec.savedRollout()
                        .filter(_ -> !RolloutStatus.current(context.resources(), id, spec, state, now)
                                .isSettled())
                        .map(_ -> spec.rollout()),
                RolloutStatus.latest(context.resources(), id, spec, state, now),
                settings.rebalance(),
                settings.stopped(),
                settings.dnsName(),
                spec.shape().hasWorkerBalancers()
                        ? ElasticNames.published(context.resources(), id).orElse("")
                        : stack.domain(),
                HeldStack.of(context.resources().view(), id).map(held -> new StackState(held.name(), stack.stack())),
                new NetworkDirectory(
                                context.resources(), spec.member().setting().network())
                        .names(id),
                spec.listener().floatingAddress().isEmpty()
                        ? Optional.empty()
                        : Optional.of(new FloatingAddresses(context.resources()).state(id)),
                state.release(),
                state.size(),
                state.healthy(),
                state.decisions().reversed(),
                owned(id, false, context).stream()
                        .map(each -> member(each, spec, state, stack, context))
                        .toList(),
                spec.bastion().map(_ -> bastionOf(id, stack, context)),
                domainsOf(id, context),
                balancersOf(id, spec, stack, context));
    }

    private static String loginOf(ElasticSpec spec, ViewContext context) {
        return context.resources()
                .get(GuestKinds.IMAGE, spec.member().image())
                .flatMap(image -> image.spec().pulled())
                .filter(PulledImage::automatic)
                .map(pulled -> context.name(GuestKinds.SECRET, pulled.login()))
                .orElse("");
    }

    private static List<Resource<InstanceSpec, InstanceStatus>> owned(
            String cluster, boolean bastion, ViewContext context) {
        Predicate<InstanceSpec.Owner> matches =
                owner -> owner.cluster().equals(cluster) && (bastion ? owner.isBastion() : owner.isMember());
        return context.resources().list(GuestKinds.INSTANCE).stream()
                .filter(each -> each.spec().owner().filter(matches).isPresent())
                .toList();
    }

    private static MemberState member(
            Resource<InstanceSpec, InstanceStatus> instance,
            ElasticSpec spec,
            ElasticState state,
            ObservedStack stack,
            ViewContext context) {
        String id = instance.id();
        InstanceView view = InstanceView.of(instance, instance.spec(), context);
        InstanceStatus status = view.status().stored();
        int version = instance.spec()
                .owner()
                .flatMap(InstanceSpec.Owner::memberVersion)
                .orElseThrow();
        var seen = state.seen().get(id);
        var server = stack.servers().get(id);
        return new MemberState(
                id,
                instance.name(),
                view.launch().imageName(),
                version == spec.version(),
                status.node(),
                view.status().nodeName(),
                addressOf(status.node(), context),
                status.state(),
                status.why().isEmpty() ? FailedChecks.why(context.resources(), instance) : status.why(),
                seen != null && seen.presence() == ElasticState.Presence.HEALTHY,
                state.leaving().containsKey(id) || state.drains().suspended().containsKey(id),
                context.metrics()
                        .latest(status.node())
                        .flatMap(node -> node.instance(id))
                        .map(load -> load.contention().cpuDemand()),
                server == null ? view.address() : server.address());
    }

    private static BastionState bastionOf(String cluster, ObservedStack stack, ViewContext context) {
        for (var instance : owned(cluster, true, context)) {
            if (instance.status().isPresent()) {
                InstanceStatus status = instance.status().get();
                return new BastionState(
                        addressOf(status.node(), context),
                        instance.spec().ports().getFirst().outside(),
                        status.state());
            }
        }
        return stack.bastion().isEmpty()
                ? new BastionState("", 0, InstanceStatus.State.PENDING)
                : new BastionState(stack.bastion(), ElasticSpec.Bastion.SSH, InstanceStatus.State.RUNNING);
    }

    private static List<DomainState> domainsOf(String cluster, ViewContext context) {
        List<DomainState> domains = new ArrayList<>();
        for (var domain : context.resources().list(ElasticKinds.DOMAIN)) {
            if (domain.spec().cluster().equals(cluster)) {
                DomainView view = DomainView.of(domain, domain.spec(), context);
                domains.add(new DomainState(
                        domain.id(),
                        domain.name(),
                        cluster,
                        view.passthrough(),
                        view.acme(),
                        view.serves(),
                        view.expiresAt(),
                        view.why()));
            }
        }
        return domains;
    }

    private static List<BalancerState> balancersOf(
            String cluster, ElasticSpec spec, ObservedStack stack, ViewContext context) {
        List<BalancerState> balancers = new ArrayList<>();
        for (var balancer : context.resources().list(ElasticKinds.LOAD_BALANCER)) {
            if (balancer.spec().cluster().equals(cluster)) {
                LoadBalancerView view = LoadBalancerView.of(balancer, balancer.spec(), context);
                balancers.add(new BalancerState(
                        balancer.id(),
                        view.node(),
                        view.nodeName(),
                        addressOf(view.node(), context),
                        view.port(),
                        view.serves(),
                        view.why()));
            }
        }
        if (spec.shape() instanceof WorkloadShape.CloudServers) {
            String cloud = spec.member().setting().cloud();
            balancers.add(new BalancerState(
                    stack.stack(),
                    cloud,
                    context.name(ElasticKinds.CLOUD, cloud),
                    stack.domain().isEmpty() ? stack.address() : stack.domain(),
                    spec.listener().port(),
                    !stack.address().isEmpty(),
                    stack.why()));
        }
        return balancers;
    }

    private static String addressOf(String node, ViewContext context) {
        return context.resources()
                .get(CoreKinds.NODE, node)
                .map(each -> each.spec().publicAddress())
                .orElse("");
    }
}
