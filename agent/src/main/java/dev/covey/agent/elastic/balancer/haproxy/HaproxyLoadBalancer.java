package dev.covey.agent.elastic.balancer.haproxy;

import dev.covey.agent.elastic.balancer.LoadBalancerException;
import dev.covey.model.ProblemException;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import dev.covey.wire.v1.BalancerItem;
import dev.covey.wire.v1.MemberItem;
import dev.covey.wire.v1.MemberStatus;
import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the members of one load balancer up to date in an HAProxy backend. If the load balancer has an HAProxy process
 * of its own, this class also runs that process. Not thread-safe.
 */
final class HaproxyLoadBalancer implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(HaproxyLoadBalancer.class);
    static final Duration FIRST_CHECKS = Duration.ofSeconds(2);
    static final Duration POLL = Duration.ofMillis(100);

    /** The drain timeout for a server that the masters have dropped without draining it first. */
    private static final Duration LATE_DRAIN = Duration.ofMinutes(1);

    /** Longer than HAProxy needs to notice that a connection's member is gone: see {@link HaproxyConfig#defaults}. */
    private static final Duration LAST_CONNECTIONS = Duration.ofSeconds(10);

    private final HaproxyProcess process;
    private final Clock clock;
    private final String backend;
    private final HaproxyRuntimeApi api;
    private final BackendMetrics metrics;
    private final BackendTraffic totals;

    /** Since when such servers have been drained, in monotonic nanoseconds. */
    private final Map<String, Long> drainedLate = new HashMap<>();

    /** Since when servers that are being removed have got no new connections, in monotonic nanoseconds. */
    private final Map<String, Long> disabled = new HashMap<>();

    /** What this agent was told first. It may come from a disk that is behind the process. */
    private @Nullable BalancerItem initial;

    private boolean updated;
    private long commands;

    HaproxyLoadBalancer(Path program, Path directory, Clock clock) {
        this(new HaproxyProcess(() -> program, directory, clock), HaproxyConfig.BACKEND, clock);
    }

    HaproxyLoadBalancer(HaproxyProcess process, String backend, Clock clock) {
        this.process = process;
        this.clock = clock;
        this.backend = backend;
        this.api = process.api();
        this.metrics = new BackendMetrics(clock);
        this.totals = new BackendTraffic(clock);
    }

    BackendTraffic totals() {
        return totals;
    }

    DeadPeerDetector deadPeers() {
        return process.deadPeers();
    }

    BackendMetrics traffic() {
        return metrics;
    }

    List<MemberStatus> serve(BalancerItem balancer) throws LoadBalancerException {
        try {
            Optional<String> running = process.runningFingerprint();
            if (running.isEmpty()) {
                checkBeforeListening(balancer);
            }
            if (!running.orElse("").equals(process.fingerprint(balancer))) {
                // First, so that members stay up to date even if the reload keeps failing.
                syncMembers(balancer);
                process.start(
                        balancer,
                        api.servers().values().stream()
                                .filter(HaproxyRuntimeApi.Server::isUp)
                                .toList());
            }
            Map<String, HaproxyRuntimeApi.Server> servers = api.servers();
            if (balancer.getHttp()) {
                process.deadPeers().check(Map.of(backend, servers));
            }
            return statuses(balancer, syncMembers(balancer, servers) ? api.servers() : servers);
        } catch (IOException | ProblemException e) {
            throw new LoadBalancerException("HAProxy is not responding: " + e.getMessage(), e);
        }
    }

    /**
     * Runs the first checks with the ports closed. A client that is refused tries the other load balancer; one that
     * gets a 503 does not.
     */
    private void checkBeforeListening(BalancerItem balancer) throws IOException, LoadBalancerException {
        process.start(balancer.toBuilder().clearPort().clearTlsPort().build(), List.of());
        syncMembers(balancer);
        for (int i = 0;
                i < FIRST_CHECKS.dividedBy(POLL)
                        && !api.servers().values().stream().allMatch(HaproxyRuntimeApi.Server::isChecked);
                i++) {
            TaskRunner.pause(POLL);
        }
    }

    /** Closes the ports; returns whether the last connection has ended. */
    boolean drain() throws LoadBalancerException {
        metrics.count(List.of());
        totals.clear();
        try {
            process.stopGracefully();
            return process.count() == 0;
        } catch (IOException e) {
            throw new LoadBalancerException("HAProxy is not responding: " + e.getMessage(), e);
        }
    }

    /** A member whose host does not resolve keeps the address that it has, if any. */
    private static Optional<String> resolve(MemberItem member) {
        try {
            return Optional.of(address(member.getHost(), member.getPort()));
        } catch (UnknownHostException e) {
            LOG.debug("cannot resolve {}", member.getHost(), e);
            return Optional.empty();
        }
    }

    /** Normalizes an address, because HAProxy abbreviates IPv6 addresses and Java does not. */
    static String address(String host, int port) throws UnknownHostException {
        InetAddress address = InetAddress.getByName(host);
        String text = address.getHostAddress();
        return (address instanceof Inet6Address ? "[" + text + "]" : text) + ":" + port;
    }

    private void syncMembers(BalancerItem balancer) throws IOException {
        syncMembers(balancer, api.servers());
    }

    /**
     * Adds, removes and drains servers until the {@code present} ones match the members. Returns whether it changed
     * any.
     */
    boolean syncMembers(BalancerItem balancer, Map<String, HaproxyRuntimeApi.Server> present) throws IOException {
        long commandsBefore = commands;
        initial = initial == null ? balancer : initial;
        updated |= !balancer.equals(initial);
        Map<String, HaproxyRuntimeApi.Server> unlisted = new LinkedHashMap<>(present);
        // The masters may have heard from another load balancer that a successor is healthy.
        boolean hasSuccessor = balancer.getMembersList().stream()
                .filter(member -> !member.getLeaving())
                .map(member -> unlisted.get(member.getInstance()))
                .anyMatch(server -> server != null && server.isUp());
        for (MemberItem member : balancer.getMembersList()) {
            int weight = member.getLeaving() && hasSuccessor ? 0 : 1;
            syncMembers(member, weight, unlisted.remove(member.getInstance()), balancer);
        }
        drainedLate.keySet().retainAll(unlisted.keySet());
        disabled.keySet().retainAll(present.keySet());
        if (updated) {
            for (HaproxyRuntimeApi.Server server : unlisted.values()) {
                retire(server);
            }
        }
        return commands != commandsBefore;
    }

    /** The masters drain a member before they drop it, but a restored cluster does not know the newest members. */
    private void retire(HaproxyRuntimeApi.Server server) throws IOException {
        Long since = drainedLate.get(server.name());
        if (server.isUp() && !server.drains()) {
            drainedLate.put(server.name(), clock.nanos());
            sendCommand("set weight %s 0", server.name());
        } else if (since == null
                || !server.isUp()
                || server.isIdle()
                || clock.since(since).compareTo(LATE_DRAIN) >= 0) {
            remove(server);
        }
    }

    private void syncMembers(
            MemberItem member, int weight, HaproxyRuntimeApi.@Nullable Server server, BalancerItem balancer)
            throws IOException {
        Optional<String> address = resolve(member);
        if (server == null) {
            if (address.isPresent()) {
                add(member.getInstance(), address.get(), weight, new BackendSection(balancer));
            }
        } else if (server.status().startsWith("MAINT")
                || !address.orElse(server.address()).equals(server.address())) {
            // A later pass adds it again.
            remove(server);
        } else if (server.weight() != weight) {
            sendCommand("set weight %s " + weight, server.name());
        }
    }

    /** Samples the load of the {@code present} servers and returns the status of each member. */
    List<MemberStatus> statuses(BalancerItem balancer, Map<String, HaproxyRuntimeApi.Server> present)
            throws IOException {
        metrics.count(present.values());
        totals.sample(balancer.getId(), api, backend);
        StickySessions.sync(api, balancer, present.values());
        // A process from before a reload may have requests that the statistics do not show.
        boolean mayBeIdle =
                present.values().stream().anyMatch(HaproxyRuntimeApi.Server::isIdle) && process.count() == 1;
        List<MemberStatus> statuses = new ArrayList<>();
        for (MemberItem member : balancer.getMembersList()) {
            HaproxyRuntimeApi.Server server = present.get(member.getInstance());
            statuses.add(MemberStatus.newBuilder()
                    .setInstance(member.getInstance())
                    .setUp(server != null && server.isUp())
                    .setIdle(server != null && server.isIdle() && mayBeIdle)
                    .setFailedCheck(
                            server == null || server.isUp() ? "" : new BackendSection(balancer).failedCheck(server))
                    .build());
        }
        return statuses;
    }

    /**
     * HAProxy before 3.1 takes a new server for healthy, so it has no weight until it is marked down. The commands are
     * one line, so that an agent that is killed sends all or none.
     */
    private void add(String instance, String address, int weight, BackendSection section) throws IOException {
        String server = backend + "/" + instance;
        Optional<String> checker = section.checker(backend, instance);
        String options = checker.map(section::trackingOptions).orElse(section.serverOptions());
        String checked = checker.orElse(server);
        List<String> steps =
                new ArrayList<>(List.of("add server %s %s weight 0 %s".formatted(server, address, options)));
        checker.ifPresent(name -> steps.addAll(List.of(
                "set server %s addr %s".formatted(name, address.replaceFirst("^\\[?(.*?)]?:([0-9]+)$", "$1 port $2")),
                "enable server " + name)));
        steps.addAll(List.of(
                "enable health " + checked,
                "enable server " + server,
                "set server " + checked + " health down",
                "set weight " + server + " " + weight));
        commands++;
        String answer = api.execute(String.join(";", steps));
        LOG.debug("add {}: {}", instance, answer);
    }

    /**
     * Removes a server once it has no connections. HAProxy retries a connect that times out, but it drops the client of
     * a connect that it is told to abort. So the connections to a dead member are left to fail first.
     */
    private void remove(HaproxyRuntimeApi.Server server) throws IOException {
        String instance = server.name();
        sendCommand("set server %s state maint", instance);
        long since = disabled.computeIfAbsent(instance, _ -> clock.nanos());
        boolean unused = server.isIdle() || (!server.isUp() && server.connections() == 0);
        if (!unused && clock.since(since).compareTo(LAST_CONNECTIONS) < 0) {
            return;
        }
        disabled.remove(instance);
        sendCommand("shutdown sessions server %s", instance);
        sendCommand("del server %s", instance);
        StickySessions.forget(api, instance);
    }

    private void sendCommand(String command, String instance) throws IOException {
        commands++;
        String answer = api.execute(command.formatted(backend + "/" + instance));
        LOG.debug("{} {}: {}", command, instance, answer);
    }

    /** Stops the process, even if a killed agent started it, and deletes its files. */
    @Override
    public void close() {
        try {
            process.remove();
        } catch (IOException e) {
            LOG.warn("could not remove the HAProxy at {}: {}", api.socket(), e.toString());
        }
    }
}
