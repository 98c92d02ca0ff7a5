package dev.covey.agent.guests.instances;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.covey.agent.platform.host.ContentionReader;
import dev.covey.agent.platform.host.ControlGroups;
import dev.covey.runtime.time.FakeClock;
import dev.covey.wire.v1.InstanceItem;
import dev.covey.wire.v1.InstanceLoad;
import dev.covey.wire.v1.PortItem;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class InstanceLoadSamplerTest {
    private final FakeClock clock = new FakeClock();
    private final Path root;

    InstanceLoadSamplerTest(@TempDir Path root) {
        this.root = root;
    }

    private void write(String file, Object text) throws IOException {
        Files.createDirectories(root.resolve(file).getParent());
        Files.writeString(root.resolve(file), text + "\n");
    }

    private InstanceLoadSampler gauge(Path proc, int port) {
        InstanceLoadSampler sampler =
                new InstanceLoadSampler(new ControlGroups(root), new ContentionReader(proc), clock);
        var instance = InstanceItem.newBuilder()
                .setId("a")
                .setCpuMillis(1000)
                .addPorts(PortItem.newBuilder().setInside(port));
        sampler.watch(
                InstanceEngine.Workload.CONTAINERS,
                Map.of("a", instance.build()),
                Map.of("a", new InstanceEngine.Container("c0ffee", true, 0)));
        return sampler;
    }

    private void passSecond(InstanceLoadSampler sampler) {
        clock.advance(Duration.ofSeconds(1));
        sampler.step(clock.nanos());
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "undisturbed, 9, 0, 0, 0, 0.09",
        "throttled, 40, 50, 0, 0, 0.8",
        "starved, 9, 0, 91, 0, 1",
        "stolen from, 20, 0, 0, 75, 0.8",
        "idle on a busy machine, 1, 0, 20, 50, 0.025"
    })
    void waitingForACpuCountsAsDemand(String name, int used, int throttled, int pressure, int stolen, double demand)
            throws IOException {
        write("cgroup.controllers", "cpu");
        write("libpod-conmon-c0ffee.scope/memory.current", 1);
        write("libpod-c0ffee.scope/memory.current", 1);
        InstanceLoadSampler sampler = gauge(root, 80);
        for (int second = 0; second < 10; second++) {
            int percent = second * 10_000;
            write(
                    "libpod-c0ffee.scope/cpu.stat",
                    "usage_usec %d\nnr_throttled %d\nthrottled_usec %d"
                            .formatted(used * percent, second * 10, throttled * percent));
            write("libpod-c0ffee.scope/cpu.pressure", "some avg10=0.00 total=" + pressure * percent);
            write("stat", "cpu  %d 0 0 0 0 0 0 %d 0 0".formatted((100 - stolen) * second, stolen * second));
            passSecond(sampler);
        }
        assertThat(sampler.read().getFirst().getCpuDemand()).as(name).isCloseTo(demand, within(0.01));
    }

    @ParameterizedTest
    @CsvSource({"R, 1", "S, 0.09"})
    void withoutCgroupPressureHostPressureCountsWhileThreadsAreRunnable(String state, double demand)
            throws IOException {
        groupOfVersionOne(7);
        write("7/task/7/stat", "7 (odd) R name) " + state + " 1");
        write("pressure/cpu", "some avg10=98.50 total=1");
        InstanceLoadSampler sampler = gauge(root, 80);
        for (int second = 0; second < 10; second++) {
            write("cpuacct/c0ffee/cpuacct.usage", second * 90_000_000L);
            passSecond(sampler);
        }
        assertThat(sampler.read().getFirst().getCpuDemand()).isCloseTo(demand, within(0.01));
    }

    @Test
    void onlyAPersistentAcceptQueueIsReported() throws IOException {
        groupOfVersionOne(ProcessHandle.current().pid());
        try (ServerSocket server = new ServerSocket(0, 9, InetAddress.getLoopbackAddress());
                Socket _ = new Socket(server.getInetAddress(), server.getLocalPort())) {
            InstanceLoadSampler sampler = gauge(Path.of("/proc"), server.getLocalPort());
            IntStream.range(0, 12).forEach(_ -> passSecond(sampler));
            assertThat(sampler.read().getFirst().getQueuedRequests()).isEqualTo(1);
            server.accept().close();
            IntStream.range(0, 8).forEach(_ -> passSecond(sampler));
            assertThat(sampler.read().getFirst().getQueuedRequests()).isZero();
        }
    }

    @ParameterizedTest
    @CsvSource({"D, 0, BLOCKED_ON_DISK", "D, 1, NONE", "T, 0, PAUSED", "S, 0, NONE"})
    void onlyAThreadThatMakesNoProgressForLongHangs(String state, int wakeUps, InstanceLoad.Distress expected)
            throws IOException {
        groupOfVersionOne(7);
        write("7/task/7/stat", "7 (db) " + state + " 1");
        InstanceLoadSampler sampler = gauge(root, 80);
        for (int second = 0; second < 40; second++) {
            write("7/task/7/status", "Name:\tdb\nvoluntary_ctxt_switches:\t" + second * wakeUps);
            passSecond(sampler);
            if (second == 20) {
                assertThat(sampler.read().getFirst().getDistress()).isEqualTo(InstanceLoad.Distress.NONE);
            }
        }
        assertThat(sampler.read().getFirst().getDistress()).isEqualTo(expected);
    }

    @Test
    void aKilledChildIsReportedForAMinute() throws IOException {
        groupOfVersionOne(7);
        InstanceLoadSampler sampler = gauge(root, 80);
        List<InstanceLoad.Distress> seen = new ArrayList<>();
        for (int kills : List.of(3, 4, 4, 4)) {
            write("memory/c0ffee/memory.oom_control", "under_oom 0\noom_kill " + kills);
            IntStream.range(0, 25).forEach(_ -> passSecond(sampler));
            seen.add(sampler.read().getFirst().getDistress());
        }
        assertThat(seen).map(Enum::name).containsExactly("NONE", "OUT_OF_MEMORY", "OUT_OF_MEMORY", "NONE");
    }

    private void groupOfVersionOne(long thread) throws IOException {
        write("cpu/c0ffee/tasks", thread);
        write("cpuacct/c0ffee/cpuacct.usage", 0);
        write("memory/c0ffee/memory.usage_in_bytes", 1);
    }
}
