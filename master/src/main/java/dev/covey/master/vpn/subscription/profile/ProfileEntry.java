package dev.covey.master.vpn.subscription.profile;

/** One item in the server list of a user's VPN app: a server or a notice. */
public sealed interface ProfileEntry {

    /** Returns the display name, unique within a subscription. */
    String name();

    /**
     * A server that works.
     *
     * @param credential the user's UUID
     */
    record Server(String name, InboundEndpoint target, String credential) implements ProfileEntry {

        /** Name and target without the credential. */
        @Override
        public String toString() {
            return "Server[" + name + ", " + target + "]";
        }
    }

    /** A placeholder that explains why there is no server. */
    record Notice(String name) implements ProfileEntry {}
}
