package dev.covey.master.cluster.membership.ssh;

import dev.covey.model.FieldChecks;

/**
 * The address and user of an SSH server.
 *
 * @param user whom to log in as; root, or one that may use sudo
 */
public record SshTarget(String host, int port, String user) {

    public SshTarget {
        FieldChecks.host("server.host", host);
        FieldChecks.port("server.port", port);
        FieldChecks.that(user.matches("[a-z_][a-zA-Z0-9._-]{0,31}"), "server.user", "a user name", user);
    }

    @Override
    public String toString() {
        return user + "@" + host + (port == 22 ? "" : ":" + port);
    }
}
