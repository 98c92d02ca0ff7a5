package dev.covey.node.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.model.cluster.nodes.NodeLink;
import dev.covey.model.cluster.nodes.NodePorts;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.node.bootstrap.ClusterBootstrap;
import dev.covey.node.bootstrap.NodePlan;
import dev.covey.node.directory.DataDirectory;
import dev.covey.node.doctor.CheckResult.Verdict;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.time.Clock;
import dev.covey.runtime.time.FakeClock;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DoctorChecksTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    @TempDir
    Path place;

    private static Set<String> bad(List<CheckResult> findings) {
        return findings.stream()
                .filter(f -> f.verdict() == Verdict.BAD)
                .map(CheckResult::check)
                .collect(Collectors.toSet());
    }

    private DataDirectory founded() throws Exception {
        int base;
        try (ServerSocket free = new ServerSocket(0)) {
            base = Math.min(free.getLocalPort(), 65_000);
        }
        DataDirectory directory = new DataDirectory(place.resolve("data"));
        NodePlan plan = new NodePlan(
                "n1",
                "",
                List.of(new NodeLink(0, "127.0.0.1", 0)),
                "127.0.0.1",
                NodePorts.at(base),
                "127.0.0.1",
                Optional.empty(),
                Optional.empty());
        Clock clock = Clock.system();
        new ClusterBootstrap(clock, IdGenerator.secure())
                .bootstrap(directory, "c1", plan, Set.of(NodeRole.MASTER), "a long first password");
        return directory;
    }

    @Test
    void withoutANodeTheDoctorSuggestsCoveyUp() {
        List<CheckResult> findings = new DoctorChecks(new DataDirectory(place), Clock.system(), TIMEOUT).examine();
        assertThat(bad(findings)).containsExactly("node");
        assertThat(findings.getFirst().remedy()).contains("covey up");
    }

    @Test
    void aNodeThatDoesNotRunIsNamedWithARemedy() throws Exception {
        List<CheckResult> findings = new DoctorChecks(founded(), Clock.system(), TIMEOUT).examine();
        assertThat(bad(findings)).contains("process", "quorum").doesNotContain("certificate");

        assertThat(findings)
                .filteredOn(f -> f.verdict() != Verdict.OK)
                .allSatisfy(f -> assertThat(f.remedy()).isNotEmpty());
    }

    @Test
    void anExpiredCertificateFailsAndAnExpiringOneWarns() throws Exception {
        DataDirectory directory = founded();
        Clock later = new FakeClock(Instant.now().plus(Duration.ofDays(40)));
        assertThat(bad(new DoctorChecks(directory, later, TIMEOUT).examine())).contains("certificate");
        Clock soon = new FakeClock(Instant.now().plus(Duration.ofHours(23)));
        assertThat(new DoctorChecks(directory, soon, TIMEOUT).examine())
                .filteredOn(f -> f.check().equals("certificate"))
                .allMatch(f -> f.verdict() == Verdict.WARN);
    }
}
