package dev.covey.e2e.acceptance.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.lab.LabHost;
import dev.covey.model.Sha256Digests;
import dev.covey.pki.x509.PemCodec;
import dev.covey.pki.x509.X509Fingerprint;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Asks every public TCP port of some nodes with several names and paths, as a scanner would. */
record PortScan(LabHost scanner) {

    private static final Duration BOUND = Duration.ofMinutes(2);

    /** An inbound shows its masquerade site, which the operator may have chosen for several nodes. */
    private static final String INBOUND_PORT = "443";

    /** The lines of a certificate that differ between unrelated servers: names, dates, and key or signature bytes. */
    private static final Pattern DISTINCTIVE =
            Pattern.compile(".*(CN ?=|IP Address:|Not Before|(\\p{XDigit}{2}:){14}).*");

    private static final Pattern CERTIFICATE =
            Pattern.compile("-----BEGIN CERTIFICATE-----[^-]*-----END CERTIFICATE-----");

    private static final Pattern NEUTRAL =
            Pattern.compile("HTTP/1.1 4\\d\\d .*|Date: .*|Content-Length: 0|Connection: close|");

    /** Fails if an answer names Covey, has a body or an unusual header, or links two of the nodes. */
    void assertNothingIsRecognised(List<LabHost> nodes) {
        Map<String, String> seenOn = new HashMap<>();
        for (LabHost node : nodes) {
            for (String port : ports(node)) {
                String at = node.address() + ":" + port;
                String certificates = scanner.tried(BOUND, handshakes(at));
                assertThat(certificates).as(at).doesNotContainIgnoringCase("covey");
                assertThat(scanner.tried(BOUND, "cat /tmp/*.crt; rm /tmp/*.crt"))
                        .as(at)
                        .satisfies(PortScan::assertNoneGivesCoveyAway);
                if (port.equals(INBOUND_PORT)) {
                    continue;
                }
                certificates
                        .lines()
                        .map(String::strip)
                        .filter(DISTINCTIVE.asMatchPredicate())
                        .forEach(line -> assertThat(seenOn.computeIfAbsent(line, _ -> node.name()))
                                .as(line)
                                .isEqualTo(node.name()));
                assertThat(scanner.tried(BOUND, requests(at)).lines().map(String::strip))
                        .as(at)
                        .allMatch(NEUTRAL.asMatchPredicate());
            }
        }
        assertThat(Set.copyOf(seenOn.values()))
                .as("nodes that showed a certificate")
                .hasSizeGreaterThan(2);
    }

    /**
     * Assumes that the scanner has read Covey's source. It repeats the hash from which Covey once derived serial
     * numbers, and looks for any structure in which a self-signed certificate differs from OpenSSL's.
     */
    private static void assertNoneGivesCoveyAway(String seen) {
        for (MatchResult pem : CERTIFICATE.matcher(seen).results().toList()) {
            X509Certificate shown = PemCodec.certificates(pem.group()).getFirst();
            if (!shown.getSubjectX500Principal().equals(shown.getIssuerX500Principal())) {
                continue;
            }
            Instant from = shown.getNotBefore().toInstant();
            String derived = Sha256Digests.hex(X509Fingerprint.ofKey(shown.getPublicKey()) + from);
            assertThat(shown.getSerialNumber().toString(16)).doesNotContain(derived.substring(2, 14));
            // OpenSSL draws 159 bits, and adds these extensions.
            assertThat(shown.getSerialNumber().bitLength()).isBetween(128, 159);
            assertThat(shown.getCriticalExtensionOIDs()).containsExactly("2.5.29.19");
            assertThat(shown.getNonCriticalExtensionOIDs()).isSubsetOf("2.5.29.14", "2.5.29.35", "2.5.29.17");
        }
    }

    private static String handshakes(String at) {
        return """
            for name in -noservername '-servername cluster.covey.internal' '-servername example.org'; do
                timeout 20 openssl s_client -connect %s $name -showcerts </dev/null >/tmp/seen 2>/dev/null
                sed -n '/^Acceptable client/,/^Requested/p' /tmp/seen | grep CN
                cat /tmp/seen >>/tmp/shown.crt
                  openssl crl2pkcs7 -nocrl -certfile /tmp/seen 2>/dev/null |
                    openssl pkcs7 -print_certs -text -noout 2>/dev/null
            done; true""".formatted(at);
    }

    private static String requests(String at) {
        return """
            for path in / /healthz /install.sh /v1/openapi.json /sub/x /%%zz; do
                curl -ski --http1.1 -m 20 https://%1$s$path
            done
            curl -ski --http1.1 -m 20 -X PUT -H 'Expect: tea' https://%1$s/v1/login
            curl -si -m 20 http://%1$s/; true""".formatted(at);
    }

    private static List<String> ports(LabHost node) {
        return node.run("ss -Hltn | awk '$4 !~ /127\\.0\\.0|\\[::1\\]/ { sub(/.*:/, \"\", $4); print $4 }' | sort -u")
                .lines()
                .toList();
    }
}
