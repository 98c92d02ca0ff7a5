package dev.covey.agent.vpn.xray;

import dev.covey.agent.platform.host.SocketDiag;
import dev.covey.agent.platform.host.TcpFlow;
import dev.covey.agent.vpn.driver.AddressLimiter;
import dev.covey.wire.AccountNumbers;
import java.io.IOException;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Enforces users' address limits. It tells the address limiter which connections are active, and closes the connections
 * that the limiter refuses.
 */
final class AddressEnforcer {
    private static final Logger LOG = LoggerFactory.getLogger(AddressEnforcer.class);
    private static final Duration INTERVAL = Duration.ofSeconds(5);

    private final AddressLimiter limiter;
    private final UserConnections connections;
    private final ConnectionKiller killer;
    private long dueAt = Long.MIN_VALUE;

    AddressEnforcer(AddressLimiter limiter, UserConnections connections, ConnectionKiller killer) {
        this.limiter = limiter;
        this.connections = connections;
        this.killer = killer;
    }

    AddressLimiter limiter() {
        return limiter;
    }

    /** Checks a connection that is new or active. Thread-safe. */
    void check(TcpFlow flow, UserConnections.Owner owner) {
        if (!limiter.admit(
                AccountNumbers.user(owner.user()),
                owner.inbound(),
                flow.remote().getAddress())) {
            killer.kill(flow);
        }
    }

    /** Checks all active connections if that is due. One thread calls it, once a second. */
    void sweep(long now) {
        if (!limiter.hasLimits() || (!limiter.takeNewRefusals() && now < dueAt)) {
            return;
        }
        dueAt = now + INTERVAL.toNanos();
        try {
            for (int port : connections.ports()) {
                new SocketDiag()
                        .listActiveOnPort(port, INTERVAL.multipliedBy(2))
                        .forEach(flow -> connections.owners(flow).forEach(owner -> check(flow, owner)));
            }
        } catch (IOException e) {
            LOG.warn("cannot list the active connections: {}", e.getMessage());
        }
    }
}
