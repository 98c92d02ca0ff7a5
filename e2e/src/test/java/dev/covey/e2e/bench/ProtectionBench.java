package dev.covey.e2e.bench;

import static org.awaitility.Awaitility.await;

import dev.covey.e2e.acceptance.GuestLab;
import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.acceptance.TwoTierImages;
import dev.covey.e2e.lab.LabHost;
import dev.covey.model.guests.storage.VolumeSpec;
import dev.covey.runtime.task.TaskRunner;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Measures what {@code --protect} costs with its default settings, and what a power cut then loses. */
record ProtectionBench(BenchReport report) {
    private static final Duration BOUND = Duration.ofMinutes(10);
    private static final int IMAGE_MEGABYTES = 350;
    private static final int IDLE_VOLUMES = 30;
    private static final Duration IDLE_TIME = Duration.ofSeconds(60);
    private static final int ROUNDS = 3;
    private static final int ROUND_SECONDS = 20;

    private static final Duration WATCH_TIME = Duration.ofSeconds(45);

    private static final String POSTGRES =
            " --image pg --cpu 1 --memory 1G --env PGHOST=/tmp --env PGUSER=postgres --env PATH=/bin:/usr/lib/postgresql/15/bin"
                    + " -- setpriv --reuid postgres --regid postgres --clear-groups sh -c '[ -d /data/pg ] || initdb --auth trust --locale C /data/pg; exec postgres -D /data/pg -k /tmp'";

    void run() {
        TestMachines.play(machines -> {
            GuestLab lab = new GuestLab(machines, false);
            List<LabHost> workers = lab.workers("one", "two");
            for (LabHost worker : workers) {
                VolumeBench.addDisk(worker);
            }
            lab.covey("pool create disk --driver directory --source /mnt --on one --on two");
            if (!report.quick()) {
                idle(lab, workers);
            }
            createDatabases(lab);
            compareRates(lab);
            cutPower(lab, workers.getFirst());
        });
    }

    private void idle(GuestLab lab, List<LabHost> workers) {
        List<String> names = IntStream.range(0, IDLE_VOLUMES)
                .mapToObj(number -> "idle" + number)
                .toList();
        for (String name : names) {
            lab.covey("volume create %s --size 300M --pool disk --on one".formatted(name));
            lab.covey(
                    "instance create %1$s --image web --cpu 0.05 --memory 32M --class singleton --volume %1$s:/data -- sh -c 'trap exit TERM; sleep 99999 & wait'"
                            .formatted(name));
        }
        List<LabHost> all =
                Stream.concat(Stream.of(lab.master), workers.stream()).toList();
        double[] alone = processorShares(all);
        names.forEach(name -> lab.covey("instance update %s --protect".formatted(name)));
        names.forEach(name -> awaitProtection(lab, name));
        double[] replicated = processorShares(all);
        List<String> roles = List.of("master", "worker", "replicas");
        for (int i = 0; i < roles.size(); i++) {
            report.publish(new BenchResult(
                    "protection/30-idle/" + roles.get(i),
                    replicated[i],
                    OptionalDouble.of(alone[i]),
                    "% core",
                    Optional.empty()));
        }
        names.forEach(name -> lab.covey("instance delete " + name));
        names.forEach(name -> lab.covey("volume delete " + name));
        lab.covey("trash empty --forever");
    }

    /** Counts each node with the programs that it has run, after a time in which the file systems come to rest. */
    private static double[] processorShares(List<LabHost> hosts) {
        TaskRunner.pause(IDLE_TIME);
        long[] before = hosts.stream().mapToLong(ProtectionBench::ticks).toArray();
        TaskRunner.pause(IDLE_TIME);
        return IntStream.range(0, hosts.size())
                .mapToDouble(i -> (double) (ticks(hosts.get(i)) - before[i]) / IDLE_TIME.toSeconds())
                .toArray();
    }

    /** Returns hundredths of a second. */
    private static long ticks(LabHost host) {
        return Long.parseLong(
                host.run("awk '{ print $14 + $15 + $16 + $17 }' /proc/$(cat /var/lib/covey/run/ready)/stat")
                        .strip());
    }

    private static void createDatabases(GuestLab lab) {
        TwoTierImages.postgresWithTools(lab.master, "/root/pg");
        lab.master.run(
                BOUND,
                "cd /root/pg; head -c $((%d - $(du -sm . | cut -f1)))M /dev/urandom >ballast; tar -cf ../pg.tar ."
                        .formatted(IMAGE_MEGABYTES));
        lab.covey("image import pg /root/pg.tar");
        for (String name : List.of("plain", "protected")) {
            lab.covey("volume create %s --pool disk --on one".formatted(name));
            lab.covey("instance create %1$s --volume %1$s:/data%2$s%3$s"
                    .formatted(name, name.equals("plain") ? "" : " --protect", POSTGRES));
            lab.awaitExec(name, "pgbench -iq --scale 20 && psql -c CHECKPOINT");
        }
        awaitProtection(lab, "protected");
    }

    private static void awaitProtection(GuestLab lab, String instance) {
        await().atMost(BOUND)
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> lab.covey("instance show " + instance).contains("It starts on its replicas' worker"));
    }

    /** The two databases take turns, because the machine's speed drifts. */
    private void compareRates(GuestLab lab) {
        double plain = 0;
        double replicated = 0;
        for (int round = 0; round < ROUNDS; round++) {
            plain += rate(lab, "plain") / ROUNDS;
            replicated += rate(lab, "protected") / ROUNDS;
            lab.covey("volume replicate protected");
        }
        report.publish(
                new BenchResult("protection/pgbench", replicated, OptionalDouble.of(plain), "per s", Optional.empty()));
    }

    private static double rate(GuestLab lab, String instance) {
        return Double.parseDouble(lab.exec(instance, "pgbench --no-vacuum --client 2 --time " + ROUND_SECONDS)
                .replaceAll("(?s).*tps = ([0-9.]+).*", "$1"));
    }

    private void cutPower(GuestLab lab, LabHost worker) {
        lab.exec("protected", "pgbench --no-vacuum --client 2 --time 600 >/dev/null 2>&1 &");
        await().atMost(BOUND).until(() -> replicaAge(lab).toSeconds() < VolumeSpec.Replication.MIN_SECONDS);
        AtomicLong oldest = new AtomicLong();
        await().atMost(BOUND)
                .during(WATCH_TIME)
                .pollInterval(Duration.ofMillis(100))
                .until(() -> oldest.accumulateAndGet(replicaAge(lab).toMillis(), Math::max) > 0);
        report.publish(BenchResult.free("protection/oldest-replica", oldest.get() / 1000.0, "s"));
        long cut = System.currentTimeMillis();
        worker.powerOff();
        await().atMost(BOUND)
                .pollInterval(Duration.ofMillis(100))
                .until(() -> lab.workerOf("protected").equals("two"));
        String newest =
                lab.awaitExec("protected", "psql -Atc 'SELECT extract(epoch FROM max(mtime)) FROM pgbench_history'");
        double outage = (System.currentTimeMillis() - cut) / 1000.0;
        report.publish(BenchResult.free("protection/lost-writes", cut / 1000.0 - Double.parseDouble(newest), "s"));
        report.publish(BenchResult.free("protection/answers-again", outage, "s"));
    }

    /** The master hears of a replication up to two seconds late, so no power cut loses more than this. */
    private static Duration replicaAge(GuestLab lab) {
        return Duration.between(
                Instant.parse(
                        lab.api("volumes/protected").at("/replication/dataFrom").asString()),
                Instant.now());
    }
}
