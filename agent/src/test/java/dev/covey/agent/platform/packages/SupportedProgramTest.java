package dev.covey.agent.platform.packages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.covey.agent.elastic.balancer.haproxy.HaproxyDriver;
import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.model.cluster.nodes.ProgramSet;
import dev.covey.runtime.time.Clock;
import dev.covey.wire.v1.BalancerItem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SupportedProgramTest {

    private final Path bin;
    private final HostPrograms programs;
    private long installations;

    SupportedProgramTest(@TempDir Path bin) {
        this.bin = bin;
        programs = new HostPrograms(bin.toString());
    }

    private void install(SupportedProgram program, String banner) throws IOException {
        Path file = Files.writeString(
                bin.resolve(program.command().getFirst()), "#!/bin/sh\necho '%s'\n".formatted(banner));
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
        Files.setLastModifiedTime(file, FileTime.fromMillis(++installations * 1000));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            HAPROXY  | HA-Proxy version 2.2.9-2+deb11u6 2023/10/23     | HAProxy 2.2                      | true
            HAPROXY  | HAProxy version 2.4.24-0ubuntu0.22.04.1         | HAProxy 2.4                      | true
            HAPROXY  | HAProxy version 2.10-dev3                       | HAProxy 2.10                     | false
            PODMAN   | podman version 3.4.4                            | Podman 3.4                       | true
            DOCKER   | Docker version 99.0.1, build 198b5e3            | Docker 99.0 (tested up to 28.5)  | false
            RESTIC   | restic 0.9.6 compiled with go1.13 on linux/amd64 | restic 0.9                      | true
            QEMU     | QEMU emulator version 6.2.0 (Debian 1:6.2+dfsg) | QEMU 6.2                         | false
            XFSPROGS | mkfs.xfs version 5.13.0                         | xfsprogs 5.13                    | false
            """)
    void aVersionIsReadAndJudged(SupportedProgram program, String banner, String description, boolean refused)
            throws IOException {
        install(program, "warning: 1.0 things\n" + banner);
        var installed = new InstalledVersion(program, programs);
        assertThat(installed.description()).hasValue(description);
        assertThat(installed.objection().isPresent()).isEqualTo(refused);
    }

    @Test
    void aWorkerOffersNoLoadBalancerUntilItsHaproxyIsUpgraded() throws IOException {
        install(SupportedProgram.HAPROXY, "HAProxy version 2.4.24");
        var driver = new HaproxyDriver(bin.resolve("state"), Map.of("PATH", bin.toString()), Clock.system());
        String refusal = "HAProxy 2.4 is too old: Covey needs 2.6 or later. Install a newer package";
        assertThat(driver.isAvailable()).isFalse();
        assertThatThrownBy(() ->
                        driver.serve(BalancerItem.newBuilder().setId("web").build()))
                .hasMessageStartingWith(refusal);
        assertThat(SystemPackages.outdated(programs, List.of(ProgramSet.BALANCER)))
                .singleElement()
                .asString()
                .startsWith(refusal);

        install(SupportedProgram.HAPROXY, "HAProxy version 2.8.5");
        assertThat(driver.isAvailable()).isTrue();
    }

    /** Prints the versions that a run has used. */
    @Test
    @Tag("integration")
    void eachInstalledProgramSaysItsVersion() {
        HostPrograms system = HostPrograms.system();
        assumeTrue(system.find("haproxy").isPresent(), "needs the programs of a worker");
        for (SupportedProgram program : SupportedProgram.values()) {
            if (system.find(program.command().getFirst()).isPresent()) {
                var installed = new InstalledVersion(program, system);
                assertThat(installed.version()).as(program.title()).isPresent();
                System.out.println(
                        installed.objection().or(installed::description).orElseThrow());
            }
        }
    }
}
