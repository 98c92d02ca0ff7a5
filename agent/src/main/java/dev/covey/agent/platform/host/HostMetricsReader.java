package dev.covey.agent.platform.host;

import dev.covey.wire.v1.Uplink;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads the load of a Linux machine from {@code proc(5)}. For one thread at a time. */
public final class HostMetricsReader implements HostMetrics.Source {

    private static final double NANOS_PER_SECOND = 1e9;
    private static final int IDLE = 3;
    private static final int IO_WAIT = 4;
    private static final int STEAL = 7;
    private static final int RECEIVED = 0;
    private static final int SENT = 8;

    private final Path proc;
    private final Path disk;
    private final int boot;
    private final DefaultRouteInterface defaultRoute;
    private @Nullable Uplink uplink;
    private Cpu cpu = new Cpu(0, 0);
    private Traffic traffic = new Traffic(0, 0);
    private long before;
    private boolean first = true;

    private record Cpu(long busy, long all) {}

    private record Traffic(long received, long sent) {}

    /**
     * Creates a reader.
     *
     * @param proc usually {@code /proc}
     * @param disk a path on the file system to measure
     */
    public HostMetricsReader(Path proc, Path disk) {
        this.proc = proc;
        this.disk = disk;
        this.boot = KernelFiles.read(proc.resolve("sys/kernel/random/boot_id")).hashCode();
        this.defaultRoute = new DefaultRouteInterface(proc);
    }

    @Override
    public HostMetrics read(long now) throws IOException {
        Cpu newCpu = readCpu();
        Traffic newTraffic = readTraffic(defaultRoute.name(now));
        long[] memory = readMemory();
        File room = disk.toFile();
        double seconds = first ? 0 : (now - before) / NANOS_PER_SECOND;
        HostMetrics metrics = new HostMetrics(
                first ? 0 : share(newCpu.busy - cpu.busy, newCpu.all - cpu.all),
                memory[0],
                memory[1],
                rate(newTraffic.received - traffic.received, seconds),
                rate(newTraffic.sent - traffic.sent, seconds),
                room.getTotalSpace() - room.getUsableSpace(),
                room.getTotalSpace());
        first = false;
        before = now;
        cpu = newCpu;
        traffic = newTraffic;
        return metrics;
    }

    @Override
    public Optional<Uplink> uplink() {
        return Optional.ofNullable(uplink);
    }

    private Cpu readCpu() throws IOException {
        // Guest time is contained in user time already, so what follows steal is left out.
        long[] ticks = KernelFiles.numbers(text("stat"), "cpu".length(), STEAL + 1);
        long all = Arrays.stream(ticks).sum();
        return new Cpu(all - ticks[IDLE] - ticks[IO_WAIT], all);
    }

    private long[] readMemory() throws IOException {
        String memory = text("meminfo");
        long total = bytesAfter(memory, "MemTotal:");
        return new long[] {total - bytesAfter(memory, "MemAvailable:"), total};
    }

    private Traffic readTraffic(String uplinkName) throws IOException {
        uplink = null;
        long received = 0;
        long sent = 0;
        for (String line : text("net/dev").split("\n", -1)) {
            int colon = line.indexOf(':');
            String name = line.substring(0, Math.max(0, colon)).strip();
            if (colon < 0 || name.equals("lo")) {
                continue;
            }
            long[] fields = KernelFiles.numbers(line, colon + 1, SENT + 1);
            received += fields[RECEIVED];
            sent += fields[SENT];
            if (name.equals(uplinkName)) {
                uplink = Uplink.newBuilder()
                        .setBoot(boot)
                        .setName(name)
                        .setReceivedBytes(fields[RECEIVED])
                        .setSentBytes(fields[SENT])
                        .build();
            }
        }
        return new Traffic(received, sent);
    }

    private String text(String name) throws IOException {
        return Files.readString(proc.resolve(name), StandardCharsets.ISO_8859_1);
    }

    private static long bytesAfter(String text, String label) {
        int at = text.indexOf(label);
        return at < 0 ? 0 : KernelFiles.numbers(text, at + label.length(), 1)[0] * 1024;
    }

    private static double share(long part, long total) {
        return total <= 0 ? 0 : Math.clamp((double) part / total, 0, 1);
    }

    // The totals drop when an interface is removed; report zero instead of a negative rate.
    private static long rate(long bytes, double seconds) {
        return bytes <= 0 || seconds <= 0 ? 0 : Math.round(bytes / seconds);
    }
}
