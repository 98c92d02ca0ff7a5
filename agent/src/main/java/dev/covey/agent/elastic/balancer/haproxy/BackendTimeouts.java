package dev.covey.agent.elastic.balancer.haproxy;

import dev.covey.wire.v1.BalancerItem;
import java.util.ArrayList;
import java.util.List;

/**
 * Generates the timeout lines of an HAProxy backend. They limit how long an instance may take to respond, and how long
 * an open connection may stay idle.
 */
final class BackendTimeouts {

    private BackendTimeouts() {}

    /** A timeout of 0 leaves the one of the {@code defaults} section. */
    static List<String> lines(BalancerItem balancer) {
        List<String> lines = new ArrayList<>();
        if (balancer.getResponseTimeoutSeconds() > 0) {
            lines.add("    timeout server " + balancer.getResponseTimeoutSeconds() + "s");
        }
        if (balancer.getIdleTimeoutSeconds() > 0) {
            lines.add("    timeout tunnel " + balancer.getIdleTimeoutSeconds() + "s");
        }
        return lines;
    }
}
