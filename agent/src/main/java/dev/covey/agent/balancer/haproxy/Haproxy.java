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
     * Uses the program that is on this machine, if there is one.
     *
     * @param directory for its files; must be this agent's alone
     * @param environment whose {@code PATH} is searched
     */
    public Haproxy(Path directory, Map<String, String> environment, Clock clock) {
        this.directory = directory;
        this.program = find(environment.getOrDefault("PATH", ""));
        this.clock = clock;
    }

    /** Packages put it where only administrators look. */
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

    /** Each has a directory, also those of an agent that was killed. */
    private List<String> known() {
        String[] names = directory.toFile().list();
        return names == null ? List.of() : List.of(names);
    }
}
