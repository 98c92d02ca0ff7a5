package dev.covey.agent.vpn.xray;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.agent.platform.host.MemoryBudget;
import dev.covey.agent.platform.hoststate.HostState;
import dev.covey.agent.vpn.driver.DriverException;
import dev.covey.agent.vpn.driver.InboundConfig;
import dev.covey.agent.vpn.driver.TrafficReading.Bytes;
import dev.covey.agent.vpn.driver.VpnDriver;
import dev.covey.model.json.Json;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.time.Clock;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

/** What becomes of the core itself. */
@Tag("integration")
final class CoreLifeTest extends XrayFixture {

    @Test
    void aKilledCoreIsRestartedWithANewId() throws Exception {
        String first = driver.ensureRunning();
        InboundConfig inbound = inbound("a", RealCore.freePort());
        driver.open(inbound, Map.of(1L, ONE));
        ProcessHandle core = core();
        core.destroyForcibly();
        await().atMost(LONG).until(() -> !core.isAlive());
        assertThatThrownBy(() -> driver.open(inbound, Map.of())).isInstanceOf(DriverException.class);
        await().atMost(LONG)
                .ignoreExceptions()
                .until(() -> !driver.ensureRunning().equals(first));
        assertThat(driver.alerts()).singleElement().asString().contains("CORE_CRASHED", "was killed");
        assertThat(driver.served()).isEmpty();
        driver.open(inbound, Map.of(1L, ONE));
        try (VpnClient client = client(inbound, ONE)) {
            assertThat(client.works(lab.echo().port())).isTrue();
        }
    }

    @Test
    void aCoreThatHangsServesNothingUntilItAnswersAgain() throws Exception {
        String first = driver.ensureRunning();
        HostPrograms.system().output("sh", "-c", "kill -STOP " + core().pid());
        try {
            assertThat(driver.read()).isEmpty();
            assertThatThrownBy(driver::ensureRunning).hasMessageContaining("does not answer");
        } finally {
            HostPrograms.system().output("sh", "-c", "kill -CONT " + core().pid());
        }
        assertThat(driver.read()).isPresent();
        assertThat(driver.ensureRunning()).isEqualTo(first);
    }

    @Test
    void aCoreOutlivesItsDriverAndIsTakenOverWithItsUsersAndCounters() throws Exception {
        String core = driver.ensureRunning();
        InboundConfig inbound = inbound("a", RealCore.freePort());
        driver.open(inbound, Map.of(1L, ONE, 2L, TWO));
        try (VpnClient client = client(inbound, ONE);
                VpnClient neighbour = client(inbound, TWO);
                Socket spared = neighbour.connect(lab.echo().port());
                Socket living = client.connect(lab.echo().port())) {
            echo(spared, 10);
            echo(living, 10_000);
            driver.stop(VpnDriver.StopMode.GOES_ON);
            echo(living, 10_000);
            driver = driver();
            assertThat(driver.ensureRunning()).isEqualTo(core);
            assertThat(driver.served())
                    .isEqualTo(Map.of("a", new VpnDriver.Served(inbound.fingerprint(), Map.of(1L, ONE, 2L, TWO))));
            assertThat(counted(1)).isEqualTo(new Bytes(20_000, 20_000));

            // Both connections come from one address, and this driver has seen neither being opened.
            driver.removeUsers("a", List.of(1L));
            assertCut(living);
            echo(spared, 10);
        }
    }

    @Test
    void aCrashKeepsItsTraceAndAnOrderlyStopRaisesNothing() throws Exception {
        String first = driver.ensureRunning();
        core().destroy();
        await().atMost(LONG)
                .ignoreExceptions()
                .until(() -> !driver.ensureRunning().equals(first));
        assertThat(driver.alerts()).isEmpty();

        String second = driver.ensureRunning();
        HostPrograms.system().output("sh", "-c", "kill -ABRT " + core().pid());
        await().atMost(LONG)
                .ignoreExceptions()
                .until(() -> !driver.ensureRunning().equals(second));
        assertThat(driver.alerts()).singleElement().asString().contains("CORE_CRASHED", "SIGABRT", "crash.txt");
        assertThat(directory.resolve("core/crash.txt")).content().contains("goroutine");
    }

    @Test
    void aUserIsCutWhileNobodyChangesTheCore() throws Exception {
        driver.ensureRunning();
        InboundConfig inbound = inbound("a", RealCore.freePort());
        driver.open(inbound, Map.of(1L, ONE));
        try (VpnClient client = client(inbound, ONE);
                Socket open = client.connect(lab.echo().port())) {
            echo(open, 10);
            unassigned = Set.of(1L);
            driver.read();
            assertCut(open);
        }
    }

    @Test
    void usersOfASmallMasterAreServedBesideThousandsOfSilentStrangers() throws Exception {
        memoryBytes = new MemoryBudget(512L << 20).usableBytes(true);
        driver.ensureRunning();
        InboundConfig inbound = inbound("a", RealCore.freePort());
        driver.open(inbound, Map.of(1L, ONE));
        List<Socket> silent = new ArrayList<>();
        try (VpnClient client = client(inbound, ONE);
                Socket early = client.connect(lab.echo().port())) {
            echo(early, 10);
            for (int i = 0; i < 4500; i++) {
                silent.add(new Socket("127.0.0.1", inbound.port(), InetAddress.ofLiteral("127.0.0.9"), 0));
            }
            await().atMost(LONG).until(() -> driver.alerts().toString().contains("a stranger at 127.0.0.9/32"));
            assertThat(client.works(lab.echo().port())).isTrue();
            echo(early, 10);
            System.out.println("The core's peak memory: " + (peakBytes() >> 20) + " MiB");
            assertThat(peakBytes()).as("without a limit it takes 309 MiB").isLessThan(memoryBytes / 4 * 5);
        } finally {
            for (Socket each : silent) {
                each.close();
            }
        }
    }

    @Test
    void aPortInUseIsRefusedUntilItIsFree() throws Exception {
        driver.ensureRunning();
        InboundConfig inbound = inbound("a", RealCore.freePort());
        try (ServerSocket taken = new ServerSocket(inbound.port())) {
            assertThatThrownBy(() -> driver.open(inbound, Map.of()))
                    .hasMessageContaining("port " + taken.getLocalPort());
        }
        driver.open(inbound, Map.of(1L, ONE));
        assertThat(driver.served()).containsOnlyKeys("a");
    }

    @Test
    void thirtyThousandUsersAreAddedAtOnceAndListed() throws Exception {
        driver.ensureRunning();
        InboundConfig inbound = inbound("a", RealCore.freePort());
        Map<Long, String> many = new HashMap<>();
        for (long number = 1; number <= 30_000; number++) {
            many.put(number, "%08x-1111-4111-8111-111111111111".formatted(number));
        }
        driver.open(inbound, many);
        assertThat(driver.served()).isEqualTo(Map.of("a", new VpnDriver.Served(inbound.fingerprint(), many)));
        driver.addUsers("a", Map.of(1L, ONE));
        driver.removeUsers("a", List.of(2L, 77_777L));
        many.put(1L, ONE);
        many.remove(2L);
        assertThat(driver.served()).isEqualTo(Map.of("a", new VpnDriver.Served(inbound.fingerprint(), many)));
    }

    @Test
    void theCoreDirectoryIsPrivateAndHoldsNoSecret() throws Exception {
        driver.ensureRunning();
        InboundConfig inbound = inbound("a", RealCore.freePort());
        driver.open(inbound, Map.of(1L, ONE));
        Path home = directory.resolve("core");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(home)))
                .isEqualTo("rwx------");
        try (Stream<Path> files = Files.list(home)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                assertThat(Files.readString(file)).doesNotContain(ONE, keys.privateKey());
            }
        }
        String arguments = String.join(" ", core().info().arguments().orElse(new String[0]));
        assertThat(arguments).doesNotContain(ONE, keys.privateKey());
    }

    @Test
    void aMissingCoreIsReportedWithInstallAdvice() {
        VpnDriver bare = new XrayDriver(
                new XraySettings(directory.resolve("missing"), directory.resolve("bare")),
                new HostState(HostPrograms.system(), tasks, Clock.system()),
                Clock.system(),
                IdGenerator.secure(),
                tasks);
        assertThatThrownBy(bare::ensureRunning).hasMessageContaining("Install");
        assertThat(bare.read()).isEmpty();
        bare.stop(VpnDriver.StopMode.ENDS);
    }

    @Test
    void onlyAChangedStartupSettingRestartsTheCoreAndTheAlertNamesIt() throws Exception {
        String core = driver.ensureRunning();
        Path file = directory.resolve("core/config.json");
        ObjectNode config = Json.object();
        List.copyOf(Json.readObject(Files.readAllBytes(file)).properties())
                .reversed()
                .forEach(section -> config.set(section.getKey(), section.getValue()));
        restartDriverWith(file, config);
        assertThat(driver.ensureRunning()).as("other order of keys").isEqualTo(core);
        assertThat(driver.alerts()).isEmpty();

        config.remove("policy");
        restartDriverWith(file, config);
        assertThat(driver.alerts()).singleElement().asString().contains("while it runs: policy.");
        await().atMost(LONG)
                .ignoreExceptions()
                .until(() -> !driver.ensureRunning().equals(core));
    }

    private void restartDriverWith(Path file, ObjectNode config) throws Exception {
        driver.stop(VpnDriver.StopMode.GOES_ON);
        Files.writeString(file, config.toString());
        driver = driver();
        driver.ensureRunning();
        assertThat(driver.read()).isPresent();
    }
}
