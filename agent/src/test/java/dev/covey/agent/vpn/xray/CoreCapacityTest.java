package dev.covey.agent.vpn.xray;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.agent.platform.host.MemoryBudget;
import dev.covey.agent.vpn.driver.InboundConfig;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Proves the table of connections in {@code docs/shared-resources.md}, and prints the memory that they take. */
@Tag("integration")
@Tag("long")
final class CoreCapacityTest extends XrayFixture {
    /** A larger server needs more than the 20,000 descriptors that some test machines allow. */
    @ParameterizedTest
    @CsvSource({"512, true, 1400", "512, false, 2300", "880, true, 3900"})
    void aServerCarriesItsRealityConnections(long serverMib, boolean master, int connections) throws Exception {
        MemoryBudget budget = new MemoryBudget(serverMib << 20);
        memoryBytes = budget.usableBytes(master);
        driver.ensureRunning();
        InboundConfig inbound = inbound("a", RealCore.freePort());
        driver.open(inbound, Map.of(1L, ONE));
        List<Socket> open = new ArrayList<>();
        try (VpnClient client = client(inbound, ONE)) {
            for (int i = 0; i < connections; i++) {
                open.add(client.connect(lab.echo().port()));
                echo(open.getLast(), 20_000);
            }
            long alive = open.stream().filter(XrayFixture::goesOn).count();

            System.out.printf(
                    "%d MiB, %s: %d of %d connections, peak %d MiB%n",
                    serverMib, master ? "master" : "worker", alive, connections, peakBytes() >> 20);
            assertThat(alive).isEqualTo(connections);
            assertThat(peakBytes()).isLessThan(memoryBytes / 4 * 5);
        } finally {
            for (Socket each : open) {
                each.close();
            }
        }
    }
}
