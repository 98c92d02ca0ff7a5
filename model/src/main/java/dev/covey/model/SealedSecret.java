package dev.covey.model;

/**
 * A secret that only masters can decrypt: encrypted with the cluster's sealing key and bound to its row. Redacted when
 * printed.
 *
 * @param box base64url of key id, nonce and ciphertext
 */
public record SealedSecret(String box) {

    @Override
    public String toString() {
        return "•••";
    }
}
