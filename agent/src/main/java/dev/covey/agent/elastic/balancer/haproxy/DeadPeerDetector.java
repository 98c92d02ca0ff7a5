package dev.covey.agent.elastic.balancer.haproxy;

import dev.covey.agent.elastic.balancer.haproxy.HaproxyRuntimeApi.Server;
import dev.covey.agent.platform.host.SocketDiag;
import dev.covey.agent.platform.host.SocketDiag.Liveness;
import dev.covey.agent.platform.process.ManagedDaemon;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends an HAProxy's connections to members whose machine no longer answers, as after a power loss. HAProxy then retries
 * their safe requests on another member. Otherwise a request on a pooled connection would wait for the response
 * timeout.
 *
 * <p>The evidence comes from TCP, so a slow or overloaded application is never taken for dead. Decision 97 says why
 * HAProxy's own options do not do this job. Not thread-safe.
 */
final class DeadPeerDetector {

    private static final Logger LOG = LoggerFactory.getLogger(DeadPeerDetector.class);

    /** HAProxy probes an idle connection after one second, so a machine that runs is hardly silent for longer. */
    private static final Duration SUSPECT_AFTER = Duration.ofMillis(1100);

    private static final Duration DEAD_AFTER = Duration.ofSeconds(2);

    private record Member(String backend, Server server) {}

    private final ManagedDaemon daemon;
    private final HaproxyRuntimeApi api;
    private final SocketDiag sockets = new SocketDiag();
    private boolean suspects;

    DeadPeerDetector(ManagedDaemon daemon, HaproxyRuntimeApi api) {
        this.daemon = daemon;
        this.api = api;
    }

    /** Returns whether a member was about to count as dead at a check since the last call. */
    boolean takeSuspicion() {
        boolean was = suspects;
        suspects = false;
        return was;
    }

    /**
     * Checks the servers of these backends. It asks the kernel only about those that have requests or are unreachable.
     */
    void check(Map<String, Map<String, Server>> backends) {
        Map<InetSocketAddress, List<Member>> watched = backends.entrySet().stream()
                .flatMap(backend ->
                        backend.getValue().values().stream().map(server -> new Member(backend.getKey(), server)))
                .filter(member ->
                        member.server().connections() > 0 || member.server().unreachable())
                .collect(Collectors.groupingBy(member -> member.server().socketAddress()));
        if (watched.isEmpty()) {
            return;
        }
        try {
            int user = (Integer) Files.getAttribute(daemon.runDirectory(), "unix:uid");
            var byPeer = sockets.listTo(watched.keySet(), user).stream()
                    .collect(Collectors.groupingBy(each -> each.flow().remote()));
            for (var peer : byPeer.entrySet()) {
                check(watched.getOrDefault(peer.getKey(), List.of()), peer.getValue());
            }
        } catch (IOException e) {
            LOG.debug("cannot check the connections to members", e);
        }
    }

    private void check(List<Member> members, List<Liveness> connections) throws IOException {
        Duration silence =
                Collections.min(connections.stream().map(Liveness::silence).toList());
        // Silence alone is not enough: a lossy network drops some probes, and a full window makes them rare.
        boolean unanswered = connections.stream().anyMatch(Liveness::retransmitting)
                || members.stream().anyMatch(member -> member.server().unreachable());
        if (unanswered && silence.compareTo(DEAD_AFTER) >= 0) {
            LOG.info(
                    "the member at {} does not answer; closing its {} connections",
                    members.getFirst().server().address(),
                    connections.size());
            close(members, connections);
        } else {
            suspects |= silence.compareTo(SUSPECT_AFTER) >= 0;
        }
    }

    /** Where the kernel refuses, HAProxy ends the requests itself. It then retries none of them. */
    private void close(List<Member> members, List<Liveness> connections) throws IOException {
        boolean refused = false;
        for (Liveness connection : connections) {
            refused |= switch (sockets.destroy(connection.flow())) {
                case ENDED, GONE -> false;
                case UNSUPPORTED, FORBIDDEN -> true;
            };
        }
        if (refused) {
            for (Member member : members) {
                api.execute("shutdown sessions server %s/%s"
                        .formatted(member.backend(), member.server().name()));
            }
        }
    }
}
