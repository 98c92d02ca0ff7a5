package dev.covey.master.cluster.membership;

import java.util.Optional;

/**
 * The API's interface to SSH provisioning. Credentials stay in the active master's memory and are discarded when no
 * longer needed. Thread-safe.
 */
public interface ServerProvisioner {

    /** The type of operations that bring a server into this cluster. */
    String NODE_CONNECT = "node-connect";

    /** The type of operations that bootstrap a cluster on a server. */
    String CLUSTER_CONNECT = "cluster-connect";

    /**
     * A server's SSH address and credentials.
     *
     * @param password absent if a key is given
     * @param privateKey in OpenSSH or PEM form; absent if a password is given
     * @param hostKey {@code SHA256:…}; absent if the caller does not know it
     */
    record Access(
            String host,
            int port,
            String user,
            Optional<String> password,
            Optional<String> privateKey,
            Optional<String> hostKey) {

        /** Omits the credentials. */
        @Override
        public String toString() {
            return "Access[" + user + "@" + host + ":" + port + "]";
        }
    }

    /**
     * Returns a server's host key. Blocks for a bounded time.
     *
     * @throws dev.covey.model.ProblemException if it is unreachable
     */
    SshHostKey hostKey(String host, int port);

    /** Holds SSH credentials for an operation's next attempt. */
    void remember(String operation, Access access);

    /** Holds another password for an operation, such as a registry's. */
    void remember(String operation, String password);
}
