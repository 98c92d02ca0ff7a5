package dev.covey.agent.guests.forwarding;

import dev.covey.agent.platform.hoststate.ChangeCounters;
import dev.covey.agent.platform.hoststate.HostResource;
import java.io.IOException;

/**
 * Rules that let guests' traffic through a firewall that another program manages. Applying the rules does nothing while
 * that firewall blocks nothing.
 */
interface FirewallPassage extends HostResource {
    /** Removes the rules, also those of an earlier agent. */
    void remove() throws IOException;

    @Override
    default long changeCounter(long now) {
        return ChangeCounters.netfilter(now);
    }
}
