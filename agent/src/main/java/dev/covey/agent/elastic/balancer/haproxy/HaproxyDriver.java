package dev.covey.agent.elastic.balancer.haproxy;

import dev.covey.agent.elastic.balancer.LoadBalancerDriver;
import dev.covey.agent.elastic.balancer.LoadBalancerException;
import dev.covey.runtime.time.Clock;
import dev.covey.wire.v1.BalancerItem;
import dev.covey.wire.v1.MemberLoad;
import dev.covey.wire.v1.MemberStatus;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Has HAProxy carry out load balancers. Its processes outlive this object and the agent. */
public final class HaproxyDriver implements LoadBalancerDriver {

    private final Path directory;
    private final Optional<Path> program;
    private final Clock clock;
    private final Map<String, HaproxyLoadBalancer> processes = new ConcurrentHashMap<>();

    /**
     * Creates a driver that uses the installed HAProxy, if any.
     *
     * @param directory holds the driver's files; must not be shared with another agent
     * @param environment provides the {@code PATH} to search
     */
    public HaproxyDriver(Path directory, Map<String, String> environment, Clock clock) {
        this.directory = directory;
        this.program = find(environment.getOrDefault("PATH", ""));
        this.clock = clock;
    }

    /** Also searches {@code /usr/sbin}, which is often not on the PATH. */
    private static Optional<Path> find(String path) {
        return Stream.concat(Stream.of(path.split(":", -1)), Stream.of("/usr/sbin"))
                .filter(folder -> !folder.isEmpty())
                .map(folder -> Path.of(folder, "haproxy"))
                .filter(Files::isExecutable)
                .findFirst();
    }

    @Override
    public boolean isAvailable() {
        return program.isPresent();
    }

    @Override
    public List<MemberStatus> serve(BalancerItem balancer) throws LoadBalancerException {
        return front(balancer.getId()).serve(balancer);
    }

    @Override
    public boolean drain(String balancer) throws LoadBalancerException {
        return front(balancer).drain();
    }

    private HaproxyLoadBalancer front(String balancer) throws LoadBalancerException {
        Path haproxy = program.orElseThrow(
                () -> new LoadBalancerException("This worker has no HAProxy. Install the haproxy" + " package."));
        return processes.computeIfAbsent(
                balancer, id -> new HaproxyLoadBalancer(haproxy, directory.resolve(id), clock));
    }

    @Override
    public List<MemberLoad> loads() {
        return processes.values().stream()
                .flatMap(f -> f.traffic().loads().stream())
                .toList();
    }

    @Override
    public void keepOnly(Set<String> balancers) {
        for (String gone : known()) {
            if (!balancers.contains(gone)) {
                HaproxyLoadBalancer own = processes.remove(gone);
                (own == null ? new HaproxyLoadBalancer(Path.of(""), directory.resolve(gone), clock) : own).close();
            }
        }
    }

    /** Lists load balancers by their directories, to include those of a killed agent. */
    private List<String> known() {
        String[] names = directory.toFile().list();
        return names == null ? List.of() : List.of(names);
    }
}
