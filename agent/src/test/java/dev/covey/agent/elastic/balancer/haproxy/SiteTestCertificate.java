package dev.covey.agent.elastic.balancer.haproxy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;

/** A certificate that says who it is for, by no authority that anybody knows. */
record SiteTestCertificate(String certificate, String key) {

    static SiteTestCertificate of(String name) throws IOException, InterruptedException {
        String both = outputOf("openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days"
                + " 2"
                + " -subj /CN=%1$s -addext subjectAltName=DNS:%1$s -keyout - -out -".formatted(name));
        int end = both.indexOf("-----BEGIN CERTIFICATE-----");
        return new SiteTestCertificate(both.substring(end), both.substring(0, end));
    }

    /** Whose certificate is shown to who asks for a name. */
    static String shown(int port, String name) throws IOException, InterruptedException {
        return outputOf(
                "openssl s_client -connect 127.0.0.1:%d -servername %s -alpn h2 </dev/null | openssl x509 -noout -subject -nameopt rfc2253"
                        .formatted(port, name));
    }

    private static String outputOf(String command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder("sh", "-c", command)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        String outputOf = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(command).isZero();
        return outputOf;
    }
}
