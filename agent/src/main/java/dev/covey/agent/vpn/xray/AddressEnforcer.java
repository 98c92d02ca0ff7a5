package dev.covey.agent.vpn.xray;

import dev.covey.agent.vpn.driver.AddressLimiter;
import dev.covey.agent.vpn.driver.DriverException;
import dev.covey.model.net.HostLiterals;
import dev.covey.wire.AccountNumbers;
import java.time.Duration;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Enforces users' address limits. It tells the address limiter which connections are active, and closes the connections
 * that the limiter refuses. Thread-safe.
 */
record AddressEnforcer(AddressLimiter limiter, CoreConnections connections) {
    private static final Logger LOG = LoggerFactory.getLogger(AddressEnforcer.class);

    /** An address that has carried no data for this long begins to lose its place. */
    private static final Duration ACTIVE = Duration.ofSeconds(10);

    /** Checks a client that has a new connection or is active. */
    void check(CoreClient client) {
        boolean admitted = HostLiterals.parse(client.address())
                .map(address -> limiter.admit(AccountNumbers.user(client.account()), client.inbound(), address))
                .orElse(false);
        try {
            if (!admitted) {
                connections.close(client);
            }
        } catch (DriverException e) {
            LOG.warn("cannot enforce an address limit: {}", e.getMessage());
        }
    }

    /** Checks those clients that have not been idle for long. */
    void checkActive(Map<CoreClient, Duration> idle) {
        if (limiter.hasLimits()) {
            idle.entrySet().stream()
                    .filter(each -> each.getValue().compareTo(ACTIVE) <= 0)
                    .forEach(each -> check(each.getKey()));
        }
    }
}
