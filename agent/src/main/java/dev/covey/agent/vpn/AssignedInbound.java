package dev.covey.agent.vpn;

import dev.covey.agent.vpn.driver.InboundConfig;
import java.util.Optional;

/**
 * An inbound as the masters want it.
 *
 * @param inbound empty if what they sent is none
 * @param why it is none
 * @param probeCredential of the probe user; empty if the masters sent none
 */
record AssignedInbound(
        String id, long generation, String route, Optional<InboundConfig> inbound, String why, String probeCredential) {

    boolean admitsUsers() {
        return inbound.filter(config -> config.egress().admitsUsers()).isPresent();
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
                && hopCredential().equals(other.hopCredential());
    }

    @Override
    public String toString() {
        return "AssignedInbound[" + inbound + "]";
    }
}
