package dev.covey.master.provision;

/** The password or key for an SSH login. Never stored, never printed. */
public sealed interface Login {

    /** A password, also used for sudo if required. */
    record Password(String value) implements Login {
        @Override
        public String toString() {
            return "Password[•••]";
        }
    }

    /** An unencrypted private key in OpenSSH, PKCS#8 or PEM format. */
    record PrivateKey(String text) implements Login {
        @Override
        public String toString() {
            return "PrivateKey[•••]";
        }
    }
}
