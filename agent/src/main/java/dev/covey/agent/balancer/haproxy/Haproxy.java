package dev.covey.agent.balancer.haproxy;

import dev.covey.agent.balancer.Proxy;
import dev.covey.agent.balancer.ProxyException;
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
public final class Haproxy implements Proxy {

    private final Path directory;
    private final Optional<Path> program;
    private final Clock clock;
    private final Map<String, Front> fronts = new ConcurrentHashMap<>();

    /**
     * Creates a driver that uses the installed HAProxy, if any.
     *
     * @param directory holds the driver's files; must not be shared with another agent
     * @param environment provides the {@code PATH} to search
     */
    public Haproxy(Path directory, Map<String, String> environment, Clock clock) {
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
    public boolean isThere() {
        return program.isPresent();
    }

    @Override
    public List<MemberStatus> serve(BalancerItem balancer) throws ProxyException {
        return front(balancer.getId()).serve(balancer);
    }

    @Override
    public boolean drain(String balancer) throws ProxyException {
        return front(balancer).drain();
    }

    private Front front(String balancer) throws ProxyException {
        Path haproxy =
                program.orElseThrow(
                        () ->
                                new ProxyException(
                                        "This worker has no HAProxy. Install the haproxy"
                                                + " package."));
        return fronts.computeIfAbsent(
                balancer, id -> new Front(haproxy, directory.resolve(id), clock));
    }

    @Override
    public List<MemberLoad> loads() {
        return fronts.values().stream().flatMap(f -> f.traffic().loads().stream()).toList();
    }

    @Override
    public void keepOnly(Set<String> balancers) {
        for (String gone : known()) {
            if (!balancers.contains(gone)) {
                Front own = fronts.remove(gone);
                (own == null ? new Front(Path.of(""), directory.resolve(gone), clock) : own)
                        .close();
            }
        }
    }

    /** Lists load balancers by their directories, to include those of a killed agent. */
    private List<String> known() {
        String[] names = directory.toFile().list();
        return names == null ? List.of() : List.of(names);
    }
}
