package dev.covey.agent.platform.health;

import dev.covey.agent.platform.host.KernelFiles;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;

/**
 * CPU and garbage collection counters that can explain why this process paused. The first four are ticks of all
 * processors since boot.
 *
 * @param steal ticks that the hypervisor gave to other guests
 * @param gcMillis the time that this process has spent in garbage collection
 */
record CpuTimes(long busy, long idle, long ioWait, long steal, long gcMillis) {

    private static final List<GarbageCollectorMXBean> COLLECTORS = ManagementFactory.getGarbageCollectorMXBeans();
    private static final int FIRST_LINE_BYTES = 256;

    /** Reads the counters; the ticks are zero where {@code /proc} is missing. */
    static CpuTimes read() {
        long gcMillis = 0;
        for (GarbageCollectorMXBean collector : COLLECTORS) {
            gcMillis += collector.getCollectionTime();
        }
        try (InputStream stat = new FileInputStream("/proc/stat")) {
            return parse(new String(stat.readNBytes(FIRST_LINE_BYTES), StandardCharsets.ISO_8859_1), gcMillis);
        } catch (IOException e) {
            return new CpuTimes(0, 0, 0, 0, gcMillis);
        }
    }

    /** The line is "cpu user nice system idle iowait irq softirq steal", see proc_stat(5). */
    static CpuTimes parse(String line, long gcMillis) {
        long[] t = KernelFiles.numbers(line, "cpu".length(), 8);
        return new CpuTimes(t[0] + t[1] + t[2] + t[5] + t[6], t[3], t[4], t[7], gcMillis);
    }

    /** Names the most likely cause of a pause between an earlier reading and this one. */
    String explain(CpuTimes before, Duration pause) {
        long ticks = Math.max(1, total() - before.total());
        long stolen = stealPercent(before);
        long waiting = (ioWait - before.ioWait) * 100 / ticks;
        long working = (busy - before.busy) * 100 / ticks;
        if (stolen >= 20) {
            return "processor steal " + stolen + " %";
        }
        if ((gcMillis - before.gcMillis) * 2 >= pause.toMillis()) {
            return "garbage collection in Covey";
        }
        if (waiting >= 30) {
            return "waiting for disk or swap " + waiting + " %";
        }
        return working >= 90 ? "processor load " + working + " %" : "the process was stopped, throttled or suspended";
    }

    /** Returns the share of the time since an earlier reading that went to other guests. */
    long stealPercent(CpuTimes before) {
        return (steal - before.steal) * 100 / Math.max(1, total() - before.total());
    }

    private long total() {
        return busy + idle + ioWait + steal;
    }
}
