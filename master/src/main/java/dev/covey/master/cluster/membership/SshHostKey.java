package dev.covey.master.cluster.membership;

/**
 * The key that an SSH server presents.
 *
 * @param type as in the name of its file on the server: ed25519, ecdsa or rsa
 * @param fingerprint {@code SHA256:…}
 */
public record SshHostKey(String type, String fingerprint) {
    /** Returns the command that prints the same fingerprint on the server. */
    public String checkCommand() {
        return "ssh-keygen -lf /etc/ssh/ssh_host_%s_key.pub".formatted(type);
    }
}
