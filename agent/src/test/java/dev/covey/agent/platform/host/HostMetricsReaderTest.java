package dev.covey.agent.platform.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class HostMetricsReaderTest {

    private static final long SECOND = 1_000_000_000;

    @TempDir
    Path proc;

    @Test
    void ratesAreDifferencesOfTwoReadings() throws IOException {
        HostMetricsReader reader = new HostMetricsReader(proc, proc);
        write("cpu  100 0 100 700 100 0 0 0 0 0", 1_000, 500);
        HostMetrics first = reader.read(5 * SECOND);
        assertThat(first.cpu()).isZero();
        assertThat(first.receivedBytesPerSecond()).isZero();

        write("cpu  150 0 125 750 175 0 0 0 0 0", 5_000, 2_500);
        HostMetrics second = reader.read(7 * SECOND);
        assertThat(second.cpu()).isEqualTo(0.375, within(1e-9));
        assertThat(second.receivedBytesPerSecond()).isEqualTo(2_000);
        assertThat(second.sentBytesPerSecond()).isEqualTo(1_000);
        assertThat(second.memoryTotalBytes()).isEqualTo(4_000L * 1024);
        assertThat(second.memoryUsedBytes()).isEqualTo(3_000L * 1024);
    }

    @Test
    void anInterfaceThatVanishesGivesNoNegativeRate() throws IOException {
        HostMetricsReader reader = new HostMetricsReader(proc, proc);
        write("cpu  1 1 1 1 1 1 1 1 0 0", 9_000, 9_000);
        reader.read(SECOND);
        write("cpu  2 1 1 1 1 1 1 1 0 0", 10, 10);
        assertThat(reader.read(2 * SECOND).receivedBytesPerSecond()).isZero();
    }

    @Test
    void metricsAreReadFromTheRealProcFileSystem() throws IOException {
        HostMetrics metrics = new HostMetricsReader(Path.of("/proc"), proc).read(SECOND);
        assertThat(metrics.memoryTotalBytes()).isGreaterThan(metrics.memoryUsedBytes());
        assertThat(metrics.diskTotalBytes()).isPositive();
    }

    @Test
    void theUplinkIsTheInterfaceWithTheDefaultRoute() throws IOException {
        HostMetricsReader reader = new HostMetricsReader(proc, proc);
        HostLoadSampler sampler = new HostLoadSampler(reader);
        write("cpu  1 1 1 1 1 1 1 1 0 0", 900, 700);
        Files.writeString(proc.resolve("net/dev"), "  br0: 5 1 0 0 0 0 0 0 5\n", StandardOpenOption.APPEND);
        sampler.sample(0);
        assertThat(sampler.metrics().hasUplink()).isFalse();

        String ipv6 = "%1$s 00 %1$s 00 %1$s 00000400 00000001 00000000 00000003 ".formatted("0".repeat(32));
        Files.writeString(proc.resolve("net/ipv6_route"), ipv6 + "      lo\n" + ipv6 + "     br0\n");
        sampler.sample(60 * SECOND);
        assertThat(sampler.metrics().getUplink().getName()).isEqualTo("br0");

        String ipv4 = "%s\t00000000\t0100000A\t0003\t0\t0\t100\t%s\t0\t0\t0\n";
        Files.writeString(
                proc.resolve("net/route"), ipv4.formatted("tun0", "00000080") + ipv4.formatted("eth0", "00000000"));
        sampler.sample(120 * SECOND);
        assertThat(sampler.metrics().getUplink().getReceivedBytes()).isEqualTo(900);
        assertThat(sampler.metrics().getUplink().getSentBytes()).isEqualTo(700);
    }

    private void write(String cpu, long received, long sent) throws IOException {
        Files.createDirectories(proc.resolve("net"));
        Files.writeString(proc.resolve("stat"), cpu + "\ncpu0 1 1 1 1\n");
        Files.writeString(proc.resolve("meminfo"), "MemTotal: 4000 kB\nMemFree: 1 kB\nMemAvailable: 1000 kB");
        String line = "%s: %d 1 0 0 0 0 0 0 %d 1 0 0 0 0 0 0\n";
        Files.writeString(
                proc.resolve("net/dev"),
                "Inter-|   Receive\n face |bytes\n"
                        + line.formatted("    lo", 77_777, 77_777)
                        + line.formatted("  eth0", received, sent));
    }
}
