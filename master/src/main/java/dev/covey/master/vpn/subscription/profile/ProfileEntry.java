package dev.covey.master.vpn.subscription.profile;

import dev.covey.model.vpn.InboundEndpoint;
import dev.covey.model.vpn.VpnAccount;

/** One item in the server list of a user's VPN app: a server or a notice. */
public sealed interface ProfileEntry {

    /** Returns the display name, unique within a subscription. */
    String name();

    /**
     * A server that works.
     *
     * @param group the name under which apps switch between the protocols and transports of its route; empty if the
     *     route offers only one
     */
    record Server(String name, InboundEndpoint target, VpnAccount account, String group) implements ProfileEntry {

        /** Creates a server in no group, for the user with this UUID. */
        public Server(String name, InboundEndpoint target, String credential) {
            this(name, target, target.stack().account(credential), "");
        }

        /** Name and target without the credential. */
        @Override
        public String toString() {
            return "Server[" + name + ", " + target + "]";
        }
    }

    /** A placeholder that explains why there is no server. */
    record Notice(String name) implements ProfileEntry {}
}
