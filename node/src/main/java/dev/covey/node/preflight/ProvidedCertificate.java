package dev.covey.node.preflight;

import dev.covey.model.ProblemException;
import dev.covey.pki.identity.CertificateFiles;
import dev.covey.pki.x509.HostNames;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/** Validates a certificate and key that the operator provides for the console and API. */
public final class ProvidedCertificate {

    private ProvidedCertificate() {}

    /** Returns one message per problem with the files; {@code address} is what users connect to. */
    public static List<String> faults(Path certificate, Path key, String address, Instant now) {
        X509Certificate held;
        try {
            held = CertificateFiles.load(certificate, key).certificate();
        } catch (ProblemException e) {
            return List.of(String.valueOf(e.getMessage()));
        }
        List<String> faults = new ArrayList<>();
        Instant from = held.getNotBefore().toInstant();
        Instant until = held.getNotAfter().toInstant();
        if (now.isBefore(from) || now.isAfter(until)) {
            faults.add("%s is not valid now, only from %s to %s. Renew it, or set this machine's clock."
                    .formatted(certificate, from, until));
        }
        if (!HostNames.cover(held, address)) {
            List<String> names = HostNames.of(held);
            faults.add(
                    "%s does not cover '%s': it is for %s. Give --public-address one of its names, or another certificate."
                            .formatted(certificate, address, names.isEmpty() ? "no host" : String.join(", ", names)));
        }
        return List.copyOf(faults);
    }

    /** Returns true if the default trust store accepts the certificate, as browsers would. */
    public static boolean trusted(Path certificate, Path key) {
        try {
            List<X509Certificate> chain =
                    CertificateFiles.load(certificate, key).chain();
            TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            factory.init((KeyStore) null);
            X509TrustManager usual = (X509TrustManager) factory.getTrustManagers()[0];
            if (usual.getAcceptedIssuers().length == 0) {
                return false; // PKIX would fail instead of answering
            }
            usual.checkServerTrusted(chain.toArray(X509Certificate[]::new), "UNKNOWN");
            return true;
        } catch (CertificateException | ProblemException e) {
            return false;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has a PKIX trust manager", e);
        }
    }
}
