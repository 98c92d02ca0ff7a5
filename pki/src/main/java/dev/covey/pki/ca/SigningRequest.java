package dev.covey.pki.ca;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.pki.x509.P256Curve;
import dev.covey.pki.x509.P256Key;
import java.io.IOException;
import java.security.interfaces.ECPublicKey;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.operator.jcajce.JcaContentVerifierProviderBuilder;
import org.bouncycastle.pkcs.PKCS10CertificationRequest;
import org.bouncycastle.pkcs.PKCSException;
import org.bouncycastle.pkcs.jcajce.JcaPKCS10CertificationRequestBuilder;

/**
 * A certificate signing request (PKCS#10, RFC 2986) with verified proof of possession. Only the key is used; requested
 * names are ignored.
 *
 * @param key the sender's validated P-256 public key
 */
public record SigningRequest(ECPublicKey key) {

    /** Maximum size of a request, in bytes. */
    public static final int MAX_BYTES = 4096;

    /** Creates a DER-encoded request for a key. */
    public static byte[] create(P256Key key) {
        try {
            var signer = new JcaContentSignerBuilder("SHA256withECDSA").build(key.privateKey());
            return new JcaPKCS10CertificationRequestBuilder(new X500Principal("CN=covey"), key.publicKey())
                    .build(signer)
                    .getEncoded();
        } catch (OperatorCreationException | IOException e) {
            throw new IllegalStateException("failed to sign a request with a P-256 key", e);
        }
    }

    /** Reads a request and checks that its sender holds the key. */
    public static SigningRequest read(byte[] der) {
        if (der.length > MAX_BYTES) {
            throw refused("it is longer than " + MAX_BYTES + " bytes");
        }
        try {
            var request = new PKCS10CertificationRequest(der);
            ECPublicKey key = P256Curve.read(request.getSubjectPublicKeyInfo().getEncoded());
            var verifier = new JcaContentVerifierProviderBuilder().build(key);
            if (request.isSignatureValid(verifier)) {
                return new SigningRequest(key);
            }
        } catch (ProblemException e) {
            throw e;
        } catch (IOException | PKCSException | OperatorCreationException | RuntimeException e) {
            // The parser throws many kinds of runtime exceptions on hostile input.
            throw refused("it cannot be read");
        }
        throw refused("its signature does not match its key");
    }

    private static ProblemException refused(String why) {
        return new ProblemException(new Problem.Malformed(
                "bad_signing_request",
                "The PKCS#10 signing request is invalid: " + why + ". Create a new one with this version of covey."));
    }
}
