package dev.covey.agent.elastic.balancer.haproxy;

import dev.covey.agent.elastic.balancer.LoadBalancerDriver;
import dev.covey.agent.elastic.balancer.LoadBalancerException;
import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.agent.platform.packages.InstalledVersion;
import dev.covey.agent.platform.packages.SupportedProgram;
import dev.covey.runtime.time.Clock;
import dev.covey.wire.v1.BalancerItem;
import dev.covey.wire.v1.BalancerTraffic;
import dev.covey.wire.v1.MemberLoad;
import dev.covey.wire.v1.MemberStatus;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs load balancers with HAProxy. The HAProxy processes outlive this object and the agent. */
public final class HaproxyDriver implements LoadBalancerDriver {

    /** The directory of the process on the shared ports, beside those that are named after load balancers. */
    private static final String SHARED = "sites";

    private final Path directory;
    private final HostPrograms programs;
    private final InstalledVersion installed;
    private final Clock clock;
    private final Map<String, HaproxyLoadBalancer> processes = new ConcurrentHashMap<>();
    private final SharedHaproxy shared;
    private final AccessLogs accessLogs = new AccessLogs();

    /**
     * Creates a driver that uses the installed HAProxy, if any.
     *
     * @param directory holds the driver's files; must not be shared with another agent
     * @param environment provides the {@code PATH} to search
     */
    public HaproxyDriver(Path directory, Map<String, String> environment, Clock clock) {
        this.directory = directory;
        this.programs = new HostPrograms(environment.getOrDefault("PATH", ""));
        this.installed = new InstalledVersion(SupportedProgram.HAPROXY, programs);
        this.clock = clock;
        this.shared = new SharedHaproxy(() -> program().orElse(Path.of("")), directory.resolve(SHARED), clock);
    }

    /** Looks each time, because HAProxy may be installed while the agent runs. */
    private Optional<Path> program() {
        return programs.find("haproxy").filter(_ -> installed.objection().isEmpty());
    }

    @Override
    public boolean isAvailable() {
        return program().isPresent();
    }

    @Override
    public void share(Collection<BalancerItem> balancers) {
        if (isAvailable()) {
            List<BalancerItem> logging =
                    balancers.stream().filter(AccessLogRules::isEnabled).toList();
            accessLogs.keepFor(
                    logging.stream().map(BalancerItem::getId).collect(Collectors.toSet()),
                    logging.stream().flatMap(this::directoriesOf).collect(Collectors.toSet()));
            shared.reconcile(balancers.stream()
                    .filter(BalancerItem::hasSite)
                    .sorted(Comparator.comparing(BalancerItem::getId))
                    .toList());
        }
    }

    /** Returns the directories of the one or two processes that serve a load balancer. */
    private Stream<Path> directoriesOf(BalancerItem balancer) {
        return Stream.concat(
                        Stream.of(SHARED).filter(_ -> balancer.hasSite()),
                        Stream.of(balancer.getId()).filter(_ -> HaproxyConfig.hasOwnPort(balancer)))
                .map(directory::resolve);
    }

    @Override
    public List<MemberStatus> serve(BalancerItem balancer) throws LoadBalancerException {
        HaproxyLoadBalancer own = front(balancer.getId());
        List<MemberStatus> statuses = new ArrayList<>();
        if (HaproxyConfig.hasOwnPort(balancer)) {
            statuses.addAll(own.serve(balancer));
        } else if (Files.exists(directory.resolve(balancer.getId())) && own.drain()) {
            own.close();
            processes.remove(balancer.getId());
        }
        statuses.addAll(shared.statuses(balancer.getId()));
        return merged(
                statuses.stream(),
                MemberStatus::getInstance,
                (one, other) -> one.toBuilder()
                        .setUp(one.getUp() || other.getUp())
                        .setIdle(one.getIdle() && other.getIdle())
                        .build());
    }

    /** A load balancer with a port of its own and a part in the shared ones has each member in two processes. */
    private static <T> List<T> merged(Stream<T> all, Function<T, String> instance, BinaryOperator<T> merge) {
        return List.copyOf(all.collect(Collectors.toMap(instance, each -> each, merge, LinkedHashMap::new))
                .values());
    }

    @Override
    public boolean drain(String balancer) throws LoadBalancerException {
        return front(balancer).drain() && !shared.mayHaveConnections(balancer);
    }

    @Override
    public boolean suspectsMember() {
        return backends().map(each -> each.deadPeers().takeSuspicion()).reduce(false, Boolean::logicalOr);
    }

    /** Returns the access logs of the load balancers. */
    public AccessLogs accessLogs() {
        return accessLogs;
    }

    /** Returns the backends of all processes. Thread-safe. */
    private Stream<HaproxyLoadBalancer> backends() {
        return Stream.concat(processes.values().stream(), shared.balancers().stream());
    }

    private HaproxyLoadBalancer front(String balancer) throws LoadBalancerException {
        Path haproxy = program()
                .orElseThrow(() -> new LoadBalancerException(installed
                        .objection()
                        .orElse("This worker has no HAProxy. Install the haproxy package with 'covey node prepare'.")));
        return processes.computeIfAbsent(
                balancer, id -> new HaproxyLoadBalancer(haproxy, directory.resolve(id), clock));
    }

    @Override
    public List<MemberLoad> loads() {
        Stream<MemberLoad> all = backends().flatMap(each -> each.traffic().loads().stream());
        return merged(
                all,
                MemberLoad::getInstance,
                (one, other) -> one.toBuilder()
                        .setRequestsPerSecond(one.getRequestsPerSecond() + other.getRequestsPerSecond())
                        .setConnections(one.getConnections() + other.getConnections())
                        .build());
    }

    @Override
    public List<BalancerTraffic> rates() {
        return backends().flatMap(each -> each.totals().rates().stream()).toList();
    }

    @Override
    public void keepOnly(Set<String> balancers) {
        if (balancers.isEmpty()) {
            share(List.of());
        }
        for (String gone : known()) {
            if (gone.equals(SHARED) ? balancers.isEmpty() : !balancers.contains(gone)) {
                HaproxyLoadBalancer own = processes.remove(gone);
                (own == null ? new HaproxyLoadBalancer(Path.of(""), directory.resolve(gone), clock) : own).close();
            }
        }
        processes.keySet().retainAll(balancers);
    }

    /** Lists load balancers by their directories, to include those of a killed agent. */
    private List<String> known() {
        String[] names = directory.toFile().list();
        return names == null ? List.of() : List.of(names);
    }
}
