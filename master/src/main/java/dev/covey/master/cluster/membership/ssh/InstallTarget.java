package dev.covey.master.cluster.membership.ssh;

import java.nio.file.Path;

/**
 * The server and settings for one installation.
 *
 * @param hostKey the fingerprint of the host key that the server must present
 * @param bundle the self-contained package, a gzipped tar archive of one folder {@code covey}
 * @param digest SHA-256 of the package, hex
 * @param version of Covey in the package
 */
record InstallTarget(
        SshTarget server, String hostKey, SshCredentials credentials, Path bundle, String digest, String version) {

    @Override
    public String toString() {
        return "Order[" + server + "]";
    }
}
