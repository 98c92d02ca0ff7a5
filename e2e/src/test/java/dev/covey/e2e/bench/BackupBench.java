package dev.covey.e2e.bench;

import static dev.covey.e2e.bench.VolumeBench.BOUND;
import static dev.covey.e2e.bench.VolumeBench.operate;
import static dev.covey.e2e.bench.VolumeBench.seconds;

import dev.covey.e2e.acceptance.GuestLab;
import dev.covey.e2e.acceptance.TestMachines;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;

/** Measures the backups of a container with a volume on ext4, beside plain restic on the same files. */
record BackupBench(BenchReport report) {
    private static final double MIB = 1 << 20;
    private static final String BUCKET =
            "s3://lab/covey --endpoint http://127.0.0.1:9000 --access-key id --secret-key-file /root/pass";
    /** Prints the KiB of the agent's temporary files ten times a second. */
    private static final String SPACE =
            "for _ in $(seq 600); do du -sk /var/lib/covey/guests/archives/work | cut -f1; sleep 0.1; done";

    private static final String RESTIC = "restic -q -r /mnt/plain -p /root/pass --cache-dir /mnt/cache ";

    void run() {
        TestMachines.play(machines -> {
            GuestLab lab = new GuestLab(machines, true);
            VolumeBench.addDisk(lab.master);
            lab.covey("pool create disk --driver directory --source /mnt");
            lab.master.run("echo correct horse battery >/root/pass; mkdir /mnt/s3");
            lab.master.start(
                    "s3",
                    TestMachines.program("gofakes3", "COVEY_S3_SERVER")
                            + " -host=127.0.0.1:9000 -backend=fs -fs.path=/mnt/s3 -initialbucket=lab");
            (report.quick() ? List.of(1) : List.of(1, 10))
                    .forEach(gibibytes -> new Trial(report, lab, gibibytes).run());
        });
    }

    private record Trial(BenchReport report, GuestLab lab, int gibibytes) {
        void run() {
            lab.covey("backup repository add local --to /mnt/backups --passphrase-file /root/pass");
            lab.covey("volume create data --size %dG --pool disk".formatted(gibibytes + 8));
            lab.covey("instance create db --image web --volume data:/data -- sh -c '%s'".formatted(VolumeBench.WRITER));
            for (int file = 0; file < gibibytes; file++) {
                lab.awaitExec(
                        "db", "busybox dd if=/dev/urandom of=/data/%d bs=1M count=1024 conv=fsync".formatted(file));
            }
            host(RESTIC + "init");
            double plain = plainBackup();
            publish("first", save(), plain, BenchTarget.ratioAtMost(1.3));
            change();
            restore();
            host("rm -r /mnt/backups /mnt/plain /mnt/cache");
            lab.covey("backup repository remove local --yes");
            toBucket();
            erase();
        }

        /**
         * The container's own files get as large as those of PostgreSQL's image, and the backups before fill the rules.
         */
        private void change() {
            lab.exec("db", "busybox dd if=/dev/urandom of=/program bs=1M count=350");
            for (int earlier = 0; earlier < 3; earlier++) {
                var _ = save();
            }
            lab.exec("db", VolumeBench.CHANGE + "; : >/times");
            long read = bytesRead();
            String watcher =
                    host(SPACE + " </dev/null >/root/space 2>&1 & echo $!").strip();
            double time = save();
            host("kill " + watcher);
            double wait = VolumeBench.longestGap(lab.exec("db", "cat /times"));
            double space = host("cat /root/space")
                            .lines()
                            .filter(line -> line.matches("[0-9]+"))
                            .mapToLong(Long::parseLong)
                            .max()
                            .orElseThrow()
                    / 1024.0;
            double mebibytes = (bytesRead() - read) / MIB;
            publish("7.8MiB-changed", time, plainBackup(), BenchTarget.atMost(5));
            report.publish(BenchResult.free(name("read-for-7.8MiB"), mebibytes, "MiB"));
            report.publish(BenchResult.free(name("space-for-7.8MiB"), space, "MiB"));
            report.publish(BenchResult.alone(name("writes-wait"), wait, "s", BenchTarget.atMost(0.3)));
        }

        private void restore() {
            double plain = seconds(() -> host(RESTIC + "restore latest --target /mnt/files && sync -f /mnt"));
            host("rm -r /mnt/files /mnt/plain/data/* && sync -f /mnt");

            double time = seconds(() -> operate(lab, "volume restore data --in-place"));
            publish("restore", time, plain, BenchTarget.ratioAtMost(1.3));
            lab.covey("trash empty --forever");
        }

        private void toBucket() {
            lab.covey("backup repository add cloud --to %s --passphrase-file /root/pass".formatted(BUCKET));
            lab.awaitExec("db", "true");
            var _ = save();
            lab.exec("db", VolumeBench.CHANGE);
            report.publish(BenchResult.alone(name("7.8MiB-to-bucket"), save(), "s", BenchTarget.atMost(5)));
            lab.covey("backup repository remove cloud --yes");
            host("rm -r /mnt/s3/*/lab/covey");
        }

        private double save() {
            return seconds(() -> operate(lab, "backup instance save db"));
        }

        private void erase() {
            List.of("instance delete db", "volume delete data", "trash empty --forever")
                    .forEach(lab::covey);
        }

        private double plainBackup() {
            return seconds(() -> host("cd /proc/$(pgrep -of '^sh -c trap')/root/data && " + RESTIC + "backup [0-9]"));
        }

        /** What the agent and the programs that it has run have read from files and pipes, cached or not. */
        private long bytesRead() {
            return Long.parseLong(host("sed -n 's/^rchar: //p' /proc/$(cat /var/lib/covey/run/ready)/io")
                    .strip());
        }

        private String host(String script) {
            return lab.master.run(BOUND, script);
        }

        private String name(String figure) {
            return "backups/%dGiB/%s".formatted(gibibytes, figure);
        }

        private void publish(String figure, double ours, double plain, BenchTarget aim) {
            report.publish(new BenchResult(name(figure), ours, OptionalDouble.of(plain), "s", Optional.of(aim)));
        }
    }
}
