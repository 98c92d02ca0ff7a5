package dev.covey.agent.vpn.xray;

import static dev.covey.wire.v1.ProbeOutcome.FAILED;
import static dev.covey.wire.v1.ProbeOutcome.PASSED;
import static dev.covey.wire.v1.ProbeOutcome.SITE_DOWN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.covey.agent.platform.report.StatusReporter;
import dev.covey.agent.vpn.driver.InboundConfig;
import dev.covey.agent.vpn.driver.TrafficReading;
import dev.covey.agent.vpn.driver.VpnDriver;
import dev.covey.agent.vpn.probe.InboundProber;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.time.Clock;
import dev.covey.wire.v1.ProbeOutcome;
import dev.covey.wire.v1.ProbeReport;
import dev.covey.wire.v1.ProbeRequest;
import dev.covey.wire.v1.ProbeTarget;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The real probing client against the real core. */
@Tag("integration")
final class InboundProberTest extends XrayFixture {

    private final StatusReporter report = new StatusReporter();

    @Test
    void onlyACompleteHandshakeAndRequestPassAndNothingIsCounted() throws Exception {
        ProbeTarget good = target(open());
        List<ProbeTarget> targets = List.of(
                good,
                good.toBuilder()
                        .setInbound("closed")
                        .setPort(RealCore.freePort())
                        .build(),
                good.toBuilder()
                        .setInbound("only-tls")
                        .setPort(lab.site().port())
                        .build(),
                good.toBuilder()
                        .setInbound("wrong-user")
                        .setCredential(TWO)
                        .setOwn(true)
                        .build());
        try (InboundProber prober = prober(xray, "long-path-".repeat(10))) {
            awaitOutcomes(
                    prober, targets, Map.of("a", PASSED, "closed", FAILED, "only-tls", FAILED, "wrong-user", FAILED));
        }
        TrafficReading reading = driver.read().orElseThrow();
        assertThat(reading.users()).isEmpty();
        assertThat(reading.inbounds().values())
                .singleElement()
                .matches(load -> load.users().isEmpty());
        assertThat(ProcessHandle.current().descendants())
                .noneMatch(process -> process.info().commandLine().orElse("").contains("long-path-"));
    }

    @Test
    void aSiteThatRefusesOrStaysSilentIsReportedByTheInboundsOwnWorker() throws Exception {
        List<ProbeTarget> own = List.of(target(open()).toBuilder().setOwn(true).build());
        try (InboundProber prober = prober(xray, "probe")) {
            awaitOutcomes(prober, own, Map.of("a", PASSED));
            lab.site().close();
            awaitOutcomes(prober, own, Map.of("a", SITE_DOWN));
            try (var _ = new ServerSocket(lab.site().port(), 50, InetAddress.getLoopbackAddress())) {
                awaitOutcomes(prober, own, Map.of("a", SITE_DOWN));
            }
        }
    }

    @Test
    void aQuickCheckNeedsNoClientAndFailsWithThePortOrTheSite() throws Exception {
        ProbeTarget good = target(open()).toBuilder().clearCredential().build();
        List<ProbeTarget> targets = List.of(
                good,
                good.toBuilder()
                        .setInbound("closed")
                        .setPort(RealCore.freePort())
                        .build());
        try (InboundProber prober = prober(directory.resolve("missing"), "probe")) {
            awaitOutcomes(prober, targets, Map.of("a", PASSED, "closed", FAILED));
            lab.site().close();
            awaitOutcomes(prober, targets, Map.of("a", FAILED, "closed", FAILED));
        }
    }

    @Test
    void theProbeCredentialCannotReachOtherHosts() throws Exception {
        try (VpnClient client = client(open(), ONE);
                Socket socket = client.connect(lab.echo().port())) {
            socket.getOutputStream().write(new byte[12]);
            assertThat(socket.getInputStream().readNBytes(12)).asString().isEqualTo("HTTP/1.1 403");
        }
    }

    @Test
    void aWorkerWithoutAClientAbstainsAndWarns() {
        try (InboundProber prober = prober(directory.resolve("missing"), "probe")) {
            awaitOutcomes(prober, List.of(target(inbound("a", 443))), Map.of());
            assertThat(report.current().getWarningsList())
                    .singleElement()
                    .asString()
                    .contains("probes inbounds");
        }
    }

    private InboundConfig open() throws Exception {
        InboundConfig inbound = inbound("a", RealCore.freePort());
        driver.ensureRunning();
        driver.open(inbound, Map.of(VpnDriver.PROBE_USER, ONE));
        return inbound;
    }

    private InboundProber prober(Path binary, String home) {
        return new InboundProber(binary, directory.resolve(home), report, tasks, Clock.system(), IdGenerator.secure());
    }

    private ProbeTarget target(InboundConfig inbound) {
        return ProbeTarget.newBuilder()
                .setInbound(inbound.id())
                .setHost("127.0.0.1")
                .setPort(inbound.port())
                .setMasqueradeHost(inbound.masquerade().host())
                .setMasqueradePort(inbound.masquerade().port())
                .setPublicKey(keys.publicKey())
                .setShortId(inbound.shortIds().getFirst())
                .setCredential(ONE)
                .build();
    }

    private void awaitOutcomes(InboundProber prober, List<ProbeTarget> targets, Map<String, ProbeOutcome> expected) {
        await().atMost(LONG.multipliedBy(2)).untilAsserted(() -> {
            CompletableFuture<ProbeReport> answer = new CompletableFuture<>();
            prober.start(ProbeRequest.newBuilder().addAllTargets(targets).build(), answer::complete);
            assertThat(answer.get().getOutcomesMap()).as("%s", report.current()).isEqualTo(expected);
        });
    }
}
