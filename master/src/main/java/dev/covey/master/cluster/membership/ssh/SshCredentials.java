package dev.covey.master.cluster.membership.ssh;

/** The password or key for an SSH login. Never stored, never printed. */
public sealed interface SshCredentials {

    /** A password, also used for sudo if required. */
    record Password(String value) implements SshCredentials {
        @Override
        public String toString() {
            return "Password[•••]";
        }
    }

    /** An unencrypted private key in OpenSSH, PKCS#8 or PEM format. */
    record PrivateKey(String text) implements SshCredentials {
        @Override
        public String toString() {
            return "PrivateKey[•••]";
        }
    }
}
