package dev.covey.agent.vpn;

import dev.covey.agent.vpn.driver.InboundConfig;
import java.util.Map;
import java.util.Optional;

/**
 * An inbound that the masters have assigned to this worker.
 *
 * @param inbound empty if the assignment is not a valid inbound
 * @param why the reason why the assignment is not valid
 * @param probeCredential of the probe user; empty if the masters sent none
 */
record AssignedInbound(
        String id, long generation, String route, Optional<InboundConfig> inbound, String why, String probeCredential) {

    boolean admitsUsers() {
        return inbound.filter(config -> config.egress().admitsUsers()).isPresent();
    }

    Map<Long, String> peerCredentials() {
        return inbound.<Map<Long, String>>map(config -> config.egress().peers().credentials())
                .orElse(Map.of());
    }

    Optional<String> hopCredential() {
        return inbound.flatMap(config -> config.egress().hopCredential());
    }

    /** Returns whether another version of this inbound has the same accounts with the same credentials. */
    boolean admitsSameUsers(AssignedInbound other) {
        return route.equals(other.route)
                && inbound.map(InboundConfig::stack).equals(other.inbound.map(InboundConfig::stack))
                && admitsUsers() == other.admitsUsers()
                && probeCredential.equals(other.probeCredential)
                && peerCredentials().equals(other.peerCredentials())
                && hopCredential().equals(other.hopCredential());
    }

    @Override
    public String toString() {
        return "AssignedInbound[" + inbound + "]";
    }
}
