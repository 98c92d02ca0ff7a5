package dev.covey.master.vpn.connections;

import java.time.Instant;
import java.util.List;

/**
 * The users who reached an address.
 *
 * @param items The connections, the earliest first.
 * @param gaps Why connections may be missing, in sentences.
 */
public record ConnectionSearchView(List<LoggedConnection> items, List<String> gaps) {

    /**
     * The connections that one user opened to one destination.
     *
     * @param user The user's id; empty if the user was deleted.
     * @param destination As the app asked for it, such as tcp:example.org:443.
     */
    public record LoggedConnection(
            String user, String userName, String inboundName, String destination, Instant firstAt, Instant lastAt) {}
}
