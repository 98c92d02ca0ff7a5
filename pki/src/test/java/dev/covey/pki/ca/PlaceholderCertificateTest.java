package dev.covey.pki.ca;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.model.Sha256Digests;
import dev.covey.pki.x509.P256Key;
import dev.covey.pki.x509.PemCodec;
import dev.covey.pki.x509.X509Fingerprint;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A scanner that knows Covey's source must not be able to tell a placeholder from OpenSSL's certificates. */
final class PlaceholderCertificateTest {

    private static final Instant NOW = Instant.parse("2027-01-01T00:00:00Z");
    private static final Duration YEAR = Duration.ofDays(365);

    @Test
    @Tag("integration")
    void itHasTheStructureOfOpenSslsDefault(@TempDir Path directory) throws Exception {
        Process openssl = new ProcessBuilder(
                        ("openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 365"
                                        + " -subj /CN=example.org -addext subjectAltName=DNS:example.org -keyout key")
                                .split(" ", -1))
                .directory(directory.toFile())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        X509Certificate usual = PemCodec.certificates(
                        new String(openssl.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .getFirst();

        assertThat(structure(PlaceholderCertificate.of(P256Key.generate(), "example.org", NOW, YEAR)))
                .isEqualTo(structure(usual));
    }

    private static List<Object> structure(X509Certificate certificate) throws CertificateEncodingException {
        var parsed = org.bouncycastle.asn1.x509.Certificate.getInstance(certificate.getEncoded());
        var extensions = parsed.getTBSCertificate().getExtensions();
        return List.of(
                HexFormat.of().formatHex(certificate.getSubjectX500Principal().getEncoded()),
                parsed.getSignatureAlgorithm(),
                Duration.between(
                        certificate.getNotBefore().toInstant(),
                        certificate.getNotAfter().toInstant()),
                Stream.of(extensions.getExtensionOIDs())
                        .map(extensions::getExtension)
                        .map(each -> List.of(
                                each.getExtnId(),
                                each.isCritical(),
                                each.getExtnValue().getOctets().length))
                        .toList());
    }

    @Test
    void itsSerialNumberAndDatesDoNotFollowFromWhatIsPublic() {
        List<X509Certificate> many = Stream.generate(
                        () -> PlaceholderCertificate.of(P256Key.generate(), "a", NOW, YEAR))
                .limit(64)
                .toList();

        assertThat(many.stream()
                        .mapToInt(each -> each.getSerialNumber().bitLength())
                        .max())
                .hasValue(159);
        assertThat(many.stream().map(X509Certificate::getNotBefore).distinct()).hasSizeGreaterThan(60);
        assertThat(many).allSatisfy(each -> {
            Instant from = each.getNotBefore().toInstant();
            assertThat(from).isBetween(NOW.minus(Duration.ofDays(90)), NOW.minus(Duration.ofDays(1)));
            String guess = Sha256Digests.hex(X509Fingerprint.ofKey(each.getPublicKey()) + from);
            assertThat(each.getSerialNumber().toString(16)).doesNotContain(guess.substring(1, 17));
        });
    }
}
