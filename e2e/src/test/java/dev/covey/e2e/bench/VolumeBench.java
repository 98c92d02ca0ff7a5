package dev.covey.e2e.bench;

import static org.awaitility.Awaitility.await;

import dev.covey.e2e.acceptance.GuestLab;
import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.lab.LabHost;
import dev.covey.node.fixtures.ShellRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Measures what it costs to replicate and to move a container's volume on ext4. The volume is 8 GiB larger than its
 * data, and almost nothing changes in it.
 */
record VolumeBench(BenchReport report) {
    private static final Duration BOUND = Duration.ofMinutes(30);

    /** Notes the time of each write, in seconds since the boot. */
    private static final String WRITER = "trap exit TERM; while :; do echo >>/data/log;"
            + " read now _ </proc/uptime; echo $now >>/times; sleep 0.02; done";

    void run() {
        TestMachines.play(machines -> {
            GuestLab lab = new GuestLab(machines, false);
            for (LabHost worker : lab.workers("one", "two")) {
                addDisk(worker);
            }
            lab.covey("pool create disk --driver directory --source /mnt --on one --on two");
            (report.quick() ? List.of(1) : List.of(1, 10)).forEach(gibibytes -> measure(lab, gibibytes));
        });
    }

    /** A test host's own files are in memory. The kernel frees this disk when the host ends. */
    private static void addDisk(LabHost worker) throws IOException {
        Path image = Files.createTempFile("disk", ".ext4");
        try {
            ShellRunner.must("mkfs.ext4", "-q", image.toString(), "64G");
            List<String> attach = List.of("losetup", "--find", "--show", "--direct-io=on", image.toString());
            String device = ShellRunner.run(BOUND, attach).orThrow(attach).strip();
            worker.run("trap 'losetup --detach %1$s' EXIT; mount -o discard,noinit_itable %1$s /mnt".formatted(device));
        } finally {
            Files.delete(image);
        }
    }

    private void measure(GuestLab lab, int gibibytes) {
        String name = "v" + gibibytes;
        String prefix = "volumes/%dGiB/".formatted(gibibytes);
        lab.covey("volume create %s --size %dG --pool disk --on one".formatted(name, gibibytes + 8));
        lab.covey("instance create %1$s --image web --volume %1$s:/data -- sh -c '%2$s'".formatted(name, WRITER));
        for (int file = 0; file < gibibytes; file++) {
            lab.awaitExec(name, "busybox dd if=/dev/urandom of=/data/%d bs=1M count=1024 conv=fsync".formatted(file));
        }

        lab.covey("volume update %s --replicate-to two --every 1h".formatted(name));
        operate(lab, "volume replicate " + name);
        lab.exec(name, ": >/times");
        long start = System.nanoTime();
        operate(lab, "volume replicate " + name);
        report.publish(BenchResult.free(prefix + "replication", (System.nanoTime() - start) / 1e9, "s"));
        report.publish(BenchResult.free(prefix + "writes-wait", longestGap(lab.exec(name, "cat /times")), "s"));

        String result = operate(lab, "instance migrate %s two".formatted(name));
        double pauseMillis = Double.parseDouble(result.replaceAll("(?s).* at most ([0-9]+) ms.*", "$1"));
        report.publish(BenchResult.free(prefix + "move-pause", pauseMillis / 1000, "s"));
        lab.covey("instance delete %s --yes".formatted(name));
        lab.covey("volume delete %s --yes".formatted(name));
    }

    /** Runs an operation that must succeed, and returns its status as text. */
    private static String operate(GuestLab lab, String command) {
        String operation = lab.start(command);
        var status = await().atMost(BOUND)
                .pollInterval(Duration.ofMillis(200))
                .until(
                        () -> lab.api("operations/" + operation).path("status"),
                        now -> !now.path("result").asString("").isEmpty());
        if (!status.path("state").asString().equals("Succeeded")) {
            throw new IllegalStateException("'%s' failed: %s".formatted(command, status));
        }
        return status.toString();
    }

    private static double longestGap(String lines) {
        double[] times = lines.lines().mapToDouble(Double::parseDouble).toArray();
        return IntStream.range(1, times.length)
                .mapToDouble(index -> times[index] - times[index - 1])
                .max()
                .orElseThrow();
    }
}
