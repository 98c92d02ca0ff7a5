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
    static final Duration BOUND = Duration.ofMinutes(30);

    /** Notes the time of each write, in seconds since the boot. */
    static final String WRITER = "trap exit TERM; while :; do echo >>/data/log;"
            + " read now _ </proc/uptime; echo $now >>/times; sleep 0.02; done";

    /** Overwrites 1,000 blocks of 8 KiB all over a file of 1 GiB. */
    static final String CHANGE = "for n in $(busybox seq 1000); do busybox dd if=/dev/urandom of=/data/0"
            + " bs=8k count=1 seek=$((n * 131)) conv=notrunc 2>/dev/null; done; busybox sync /data/0";

    private static final double MIB = 1 << 20;

    void run() {
        TestMachines.play(machines -> {
            GuestLab lab = new GuestLab(machines, false);
            List<LabHost> workers = lab.workers("one", "two");
            for (LabHost worker : workers) {
                addDisk(worker);
            }
            machines.startSshd(
                    workers.getLast(),
                    workers.getFirst()
                            .run("ssh-keygen -qt ed25519 -N '' -f /root/key && cat /root/key.pub")
                            .strip());
            lab.covey("pool create disk --driver directory --source /mnt --on one --on two");
            (report.quick() ? List.of(1) : List.of(1, 10))
                    .forEach(gibibytes -> new Trial(report, lab, workers, gibibytes).run());
        });
    }

    /** A test host's own files are in memory. The kernel frees this disk when the host ends. */
    static void addDisk(LabHost worker) throws IOException {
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

    /** The measurements with one amount of data. The volume is on the first worker. */
    private record Trial(BenchReport report, GuestLab lab, List<LabHost> workers, int gibibytes) {
        private String name() {
            return "v" + gibibytes;
        }

        private void publish(String figure, double value, String unit) {
            report.publish(BenchResult.free("volumes/%dGiB/%s".formatted(gibibytes, figure), value, unit));
        }

        void run() {
            lab.covey("volume create %s --size %dG --pool disk --on one".formatted(name(), gibibytes + 8));
            lab.covey("instance create %1$s --image web --volume %1$s:/data -- sh -c '%2$s'".formatted(name(), WRITER));
            for (int file = 0; file < gibibytes; file++) {
                lab.awaitExec(
                        name(), "busybox dd if=/dev/urandom of=/data/%d bs=1M count=1024 conv=fsync".formatted(file));
            }
            firstCopy();
            replication();
            if (gibibytes == 1) {
                syncedWrites();
            }
            move();
            lab.covey("instance delete %s --yes".formatted(name()));
            lab.covey("volume delete %s --yes".formatted(name()));
            lab.covey("trash empty --forever");
        }

        /** Returns the directory in which the first worker sees the volume's files. */
        private String files() {
            return "/proc/%s/root/data"
                    .formatted(workers.getFirst().run("pgrep -of '^sh -c trap'").strip());
        }

        /** rsync gets the files, because it would read and send the holes of the disk. */
        private void firstCopy() {
            String rsync =
                    "rsync --sparse --fsync -e 'ssh -i /root/key -o StrictHostKeyChecking=no' %s/[0-9] %s:/mnt/rsync/"
                            .formatted(files(), workers.getLast().address());
            publish("first-copy-rsync", seconds(() -> workers.getFirst().run(BOUND, rsync)), "s");
            workers.getLast().run(BOUND, "rm -r /mnt/rsync && sync -f /mnt");
            lab.covey("volume update %s --replicate-to two --every 1h".formatted(name()));
            publish("first-copy", seconds(() -> operate(lab, "volume replicate " + name())), "s");
        }

        private void replication() {
            lab.exec(name(), CHANGE + "; : >/times");
            long read = bytesRead();
            publish("replication", seconds(() -> operate(lab, "volume replicate " + name())), "s");
            publish("read-for-7.8MiB", (bytesRead() - read) / MIB, "MiB");
            publish("writes-wait", longestGap(lab.exec(name(), "cat /times")), "s");
        }

        /** Alternates between the volume, whose writes are being tracked, and the disk below it. */
        private void syncedWrites() {
            String write = "dd if=/dev/zero of=%s/synced bs=8k count=1000 oflag=dsync conv=notrunc";
            String volume = files();
            lab.exec(name(), ": >/data/synced");
            double[] ratios = IntStream.range(0, 7)
                    .mapToDouble(_ -> seconds(() -> workers.getFirst().run(BOUND, write.formatted("/mnt")))
                            / seconds(() -> workers.getFirst().run(BOUND, write.formatted(volume))))
                    .sorted()
                    .toArray();
            publish("synced-writes", ratios[ratios.length / 2], "of the disk");
        }

        private void move() {
            publish(
                    "stop-and-start",
                    seconds(() -> List.of("stop ", "start ").forEach(verb -> lab.covey("instance " + verb + name()))),
                    "s");
            long sent = bytesSent();
            String result = operate(lab, "instance migrate %s two".formatted(name()));
            publish(
                    "move-pause",
                    Double.parseDouble(result.replaceAll("(?s).* at most ([0-9]+) ms.*", "$1")) / 1000,
                    "s");
            publish("move-sent", (bytesSent() - sent) / MIB, "MiB");
        }

        /** What both agents and their programs have read from files, cached or not, and from the network. */
        private long bytesRead() {
            return workers.stream()
                    .mapToLong(worker ->
                            Long.parseLong(worker.run("sed -n 's/^rchar: //p' /proc/$(cat /var/lib/covey/run/ready)/io")
                                    .strip()))
                    .sum();
        }

        private long bytesSent() {
            return Long.parseLong(workers.getFirst()
                    .run("cat /sys/class/net/eth0/statistics/tx_bytes")
                    .strip());
        }
    }

    static double seconds(Runnable work) {
        long start = System.nanoTime();
        work.run();
        return (System.nanoTime() - start) / 1e9;
    }

    /** Runs an operation that must succeed, and returns its status as text. */
    static String operate(GuestLab lab, String command) {
        String operation = lab.start(command);
        var status = await().atMost(BOUND)
                .pollInterval(Duration.ofMillis(100))
                .until(
                        () -> lab.api("operations/" + operation).path("status"),
                        now -> !now.path("result").asString("").isEmpty());
        if (!status.path("state").asString().equals("Succeeded")) {
            throw new IllegalStateException("'%s' failed: %s".formatted(command, status));
        }
        return status.toString();
    }

    static double longestGap(String lines) {
        double[] times = lines.lines().mapToDouble(Double::parseDouble).toArray();
        return IntStream.range(1, times.length)
                .mapToDouble(index -> times[index] - times[index - 1])
                .max()
                .orElseThrow();
    }
}
