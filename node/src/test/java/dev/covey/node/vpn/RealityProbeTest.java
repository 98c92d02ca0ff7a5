package dev.covey.node.vpn;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.vpn.inbounds.SiteProbe;
import dev.covey.model.net.HostPort;
import dev.covey.node.master.RealityProbe;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The real core's check against real TLS servers. */
@Tag("integration")
final class RealityProbeTest {
    @ParameterizedTest
    @CsvSource({
        "0, -tls1_3, GOOD",
        "5000, -tls1_3, GOOD",
        "8600, -tls1_3, TOO_LARGE",
        "0, -tls1_2, NO_TLS_1_3",
        "0, -groups P-256, INCOMPATIBLE"
    })
    void theFindingNamesWhyRealityCannotUseASite(
            int padding, String options, SiteProbe.Finding expected, @TempDir Path directory) throws IOException {
        var probe = new RealityProbe(Optional.of(Path.of(VpnApp.program("COVEY_XRAY"))));
        String script = """
                openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=localhost \\
                    -addext nsComment=x%s -keyout key.pem -out server.pem
                exec openssl s_server -www -key key.pem -accept 127.0.0.1:0 %s
                """.formatted("x".repeat(padding), options);
        Process server = new ProcessBuilder("sh", "-ec", script)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        try {
            String listening = server.inputReader()
                    .lines()
                    .filter(line -> line.startsWith("ACCEPT"))
                    .findFirst()
                    .orElseThrow();
            var site = HostPort.parse("site", listening.replaceFirst(".*:", "localhost:"), 443);
            assertThat(probe.probe(site)).isEqualTo(expected);
            server.destroyForcibly().onExit().join();
            assertThat(probe.probe(site)).isEqualTo(SiteProbe.Finding.UNREACHABLE);
        } finally {
            server.destroyForcibly();
        }
    }
}
