package dev.covey.agent.vpn.xray;

import dev.covey.agent.vpn.driver.AddressLimiter;
import dev.covey.agent.vpn.driver.DriverException;
import dev.covey.model.net.HostLiterals;
import dev.covey.wire.AccountNumbers;
import java.time.Duration;
import java.util.Map;
import java.util.function.LongPredicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Closes the connections of clients that exceed their address limit, or whose user is no longer assigned. The
 * reconciler removes such a user too, but it may be waiting for a slow program. Blocking and thread-safe.
 */
record ClientEnforcer(LongPredicate isAssigned, AddressLimiter limiter, CoreConnections connections) {
    private static final Logger LOG = LoggerFactory.getLogger(ClientEnforcer.class);

    /** An address that has carried no data for this long begins to lose its place. */
    private static final Duration ACTIVE = Duration.ofSeconds(10);

    /** Checks a client that has a new connection or is active. */
    void check(CoreClient client) {
        boolean admitted = isAssigned.test(client.account())
                && HostLiterals.parse(client.address())
                        .map(address -> limiter.admit(AccountNumbers.user(client.account()), client.inbound(), address))
                        .orElse(false);
        try {
            if (!admitted) {
                connections.close(client);
            }
        } catch (DriverException e) {
            LOG.warn("cannot close the connections of a client: {}", e.getMessage());
        }
    }

    /** Checks those clients that have not been idle for long. */
    void checkActive(Map<CoreClient, Duration> idle) {
        boolean limited = limiter.hasLimits();
        idle.forEach((client, time) -> {
            if ((limited && time.compareTo(ACTIVE) <= 0) || !isAssigned.test(client.account())) {
                check(client);
            }
        });
    }
}
