package dev.covey.master.cluster.membership.ssh;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import org.apache.sshd.client.session.ClientSession;
import org.apache.sshd.common.NamedResource;
import org.apache.sshd.common.config.keys.FilePasswordProvider;
import org.apache.sshd.common.util.security.SecurityUtils;

/** Adds credentials to an SSH session. */
final class SshAuthentication {

    private static final int LARGEST_KEY = 64 * 1024;

    private SshAuthentication() {}

    static void add(ClientSession session, SshCredentials credentials) {
        switch (credentials) {
            case SshCredentials.Password password -> session.addPasswordIdentity(password.value());
            case SshCredentials.PrivateKey key -> session.addPublicKeyIdentity(read(key.text()));
        }
    }

    /** Parses a private key. Also used to validate it before connecting. */
    static KeyPair read(String text) {
        if (text.length() > LARGEST_KEY) {
            throw unreadable("it is too long");
        }
        byte[] content = (text.strip() + "\n").getBytes(StandardCharsets.UTF_8);
        try {
            Iterable<KeyPair> pairs = SecurityUtils.loadKeyPairIdentities(
                    null, NamedResource.ofName("key"), new ByteArrayInputStream(content), FilePasswordProvider.EMPTY);
            if (pairs != null && pairs.iterator().hasNext()) {
                return pairs.iterator().next();
            }
            throw unreadable("it contains no private key");
        } catch (IOException | GeneralSecurityException e) {
            throw unreadable(
                    text.contains("ENCRYPTED") || String.valueOf(e.getMessage()).contains("passw")
                            ? "it is protected by a passphrase"
                            : "its format is not recognized");
        }
    }

    private static ProblemException unreadable(String why) {
        return new ProblemException(new Problem.Malformed(
                "malformed_private_key",
                "Cannot use the SSH key: " + why + ". Give an unencrypted private key in OpenSSH or PEM form."));
    }
}
