package dev.covey.master.elastic.openstack;

import dev.covey.master.elastic.openstack.DesiredStack.ListenerConfig;
import dev.covey.master.elastic.openstack.DesiredStack.Server;
import dev.covey.master.guests.groups.ElasticState;
import dev.covey.master.guests.groups.ElasticWorkerSetup;
import dev.covey.master.guests.groups.HeldStack;
import dev.covey.master.guests.groups.ObservedStack;
import dev.covey.master.platform.command.SecretUnsealer;
import dev.covey.model.Key;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.elastic.CloudSpec;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.elastic.ElasticSpec.ListenerSpec.Protocol;
import dev.covey.model.elastic.ScalingPolicy;
import dev.covey.model.elastic.WorkloadShape;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.LaunchSettings;
import dev.covey.model.json.Json;
import dev.covey.runtime.control.EffectExecutor;
import dev.covey.runtime.control.EffectScope;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.Store;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;

/** Runs stack effects, reading the desired stack from the store. Safe for use by many threads. */
public final class StackEffectHandler {

    private final StackReconciler stacks;
    private final SecretUnsealer unsealer;

    /** Creates a handler that unseals cloud credentials with {@code unsealer}. */
    public StackEffectHandler(StackReconciler stacks, SecretUnsealer unsealer) {
        this.stacks = stacks;
        this.unsealer = unsealer;
    }

    /** Returns the executor for {@link StackEffect}s. */
    public EffectExecutor effector(
            Executor threads, Store store, CloudConnectionMetrics metrics, ServerCpuMonitor cpu) {
        return EffectExecutor.blocking(
                threads, (effect, scope) -> step((StackEffect) effect, scope, store, metrics, cpu));
    }

    private String step(
            StackEffect effect, EffectScope scope, Store store, CloudConnectionMetrics metrics, ServerCpuMonitor cpu) {
        Resources resources = new Resources(store.view());
        Optional<HeldStack> held = HeldStack.of(resources.view(), effect.cluster());
        if (held.isEmpty()) {
            return StackEffect.GONE;
        }
        Resource<CloudSpec, NoStatus> cloud =
                resources.require(ElasticKinds.CLOUD, held.get().cloud());
        CloudCredentials credentials = login(cloud);
        String name = held.get().name();
        Optional<ElasticSpec> wanted = resources
                .get(CoreKinds.CLUSTER, effect.cluster())
                .map(Resource::spec)
                .flatMap(ElasticSpec::of);
        if (wanted.isEmpty()) {
            metrics.forget(effect.cluster());
            cpu.forget(effect.cluster());
            return stacks.remove(credentials, name, effect.cluster(), () -> confirm(scope))
                    ? StackEffect.GONE
                    : StackEffect.GOING;
        }
        DesiredStack order = new DesiredStack(
                name,
                effect.cluster(),
                listener(wanted.get(), cloud.spec()),
                servers(resources, effect.cluster()),
                bastion(wanted.get()));
        ObservedStack stack = stacks.reconcile(credentials, order, () -> confirm(scope));
        if (wanted.get().scale().metric() == ScalingPolicy.Metric.CONNECTIONS) {
            count(credentials, stack, effect.cluster(), metrics);
        }
        if (scalesByCpu(wanted.get())) {
            cpu.poll(stacks.cloud(credentials), order, serving(stack));
        }
        return Json.text(stack);
    }

    private static boolean scalesByCpu(ElasticSpec cluster) {
        ScalingPolicy policy = cluster.scale();
        return policy.metric() == ScalingPolicy.Metric.CPU
                && policy.minSize() < policy.maxSize()
                && cluster.shape() instanceof WorkloadShape.CloudServers;
    }

    private static Set<String> serving(ObservedStack stack) {
        return stack.servers().entrySet().stream()
                .filter(server -> server.getValue().answers())
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /** Records the average connections per healthy server; Octavia reports only the total. */
    private void count(
            CloudCredentials credentials, ObservedStack stack, String cluster, CloudConnectionMetrics metrics) {
        long healthy = stack.servers().values().stream()
                .filter(ObservedStack.Server::answers)
                .count();
        if (healthy > 0 && !stack.balancer().isEmpty()) {
            double all = stacks.connections(credentials, stack.balancer());
            metrics.heard(cluster, all / healthy);
        }
    }

    /** Returns the inventory of a registered cloud. */
    public ProjectInventory inventory(Resource<CloudSpec, NoStatus> cloud) {
        return inventory(login(cloud));
    }

    /** Returns the inventory of a cloud that need not be registered. */
    public ProjectInventory inventory(CloudCredentials credentials) {
        return stacks.inventory(credentials);
    }

    /** Returns a snapshot client for a cloud. */
    NovaSnapshotClient snapshots(Resource<CloudSpec, NoStatus> cloud) {
        return stacks.snapshots(login(cloud));
    }

    private CloudCredentials login(Resource<CloudSpec, NoStatus> cloud) {
        return CloudCredentials.of(
                cloud.spec(), unsealer.open(cloud.key().specRow(), cloud.spec().secret()));
    }

    private static void confirm(EffectScope scope) {
        try {
            scope.confirmNow();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("this process is shutting down", e);
        }
    }

    private static ListenerConfig listener(ElasticSpec cluster, CloudSpec cloud) {
        ElasticSpec.ListenerSpec listenerSpec = cluster.listener();
        return new ListenerConfig(
                cluster.member().setting().network(),
                cloud.publicNetwork(),
                cloud.dnsZone(),
                cluster.labelIn(cloud.dnsZone()).orElse(""),
                cluster.shape() instanceof WorkloadShape.VpnWorkers ? 0 : listenerSpec.port(),
                cluster.shape() instanceof WorkloadShape.VpnWorkers
                        ? ElasticWorkerSetup.PORT
                        : listenerSpec.instancePort(),
                listenerSpec.protocol() == Protocol.HTTP,
                listenerSpec.healthPath());
    }

    private static Optional<DesiredStack.Bastion> bastion(ElasticSpec cluster) {
        InstanceSpec member = cluster.member();
        return cluster.bastion()
                .map(bastion -> new DesiredStack.Bastion(
                        bastion.image(), member.flavor(), member.setting().keypair()));
    }

    private List<Server> servers(Resources resources, String cluster) {
        Set<String> leaving = ElasticState.of(resources.view(), cluster)
                .map(state -> state.leaving().keySet())
                .orElse(Set.of());
        return resources.list(GuestKinds.INSTANCE).stream()
                .filter(i -> i.spec()
                        .owner()
                        .filter(o -> o.cluster().equals(cluster))
                        .isPresent())
                .filter(i -> i.spec().running())
                .sorted(Comparator.comparing(Resource::id))
                .map(i -> server(i, leaving.contains(i.id())))
                .toList();
    }

    private Server server(Resource<InstanceSpec, InstanceStatus> instance, boolean leaving) {
        InstanceSpec spec = instance.spec();
        String row = new Key(CoreKinds.CLUSTER, spec.owner().orElseThrow().cluster()).specRow();
        LaunchSettings setting = spec.setting();
        String userData =
                setting.userData().map(secret -> unsealer.open(row, secret)).orElse("");
        return new Server(
                instance.id(),
                instance.name(),
                spec.image(),
                spec.flavor(),
                setting.network(),
                setting.keypair(),
                setting.cpuReporting() == LaunchSettings.CpuReporting.CONSOLE ? CpuReporter.addTo(userData) : userData,
                leaving);
    }
}
