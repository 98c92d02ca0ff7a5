package dev.covey.e2e.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.acceptance.TwoTierImages;
import dev.covey.e2e.lab.LabHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import tools.jackson.databind.JsonNode;

/**
 * A singleton with PostgreSQL under pgbench, whose data and log are on two replicated volumes. It also commits one row
 * a second, which the checker calls a line. The test reads its progress through {@code /proc}, so it also sees a copy
 * that Covey does not know, or that is cut off.
 */
final class SingletonWorkload implements ChaosWorkload {
    static final String INSTANCE = "db";
    static final String VOLUME = "ledger";

    static final List<String> VOLUMES = List.of(VOLUME, "wal");

    /** The default limit for an interval of up to a minute. */
    private static final double LOSS_LIMIT_SECONDS = 120;

    private static final String IMAGE = """
            cd /root/ledger
            cat >app/settings <<'END'
            export PATH=/usr/lib/postgresql/15/bin:$PATH PGDATA=/data/pg PGHOST=/tmp PGUSER=postgres
            as='setpriv --reuid postgres --regid postgres --clear-groups'
            END
            cat >bin/ledger <<'END'
            #!/bin/sh
            . /app/settings
            read started _ </proc/uptime
            if [ ! -e $PGDATA ]; then
                new=1; mkdir $PGDATA /wal/log && chown postgres $PGDATA /wal/log
                $as initdb --auth trust --locale C --waldir /wal/log --wal-segsize 1
            fi
            rm -f $PGDATA/postmaster.pid /tmp/.s.PGSQL*
            $as postgres -c unix_socket_directories=/tmp -c shared_buffers=16MB -c checkpoint_timeout=30s &
            server=$!
            trap 'kill -INT $server; wait $server; exit 0' TERM
            until psql -c '' 2>/dev/null; do kill -0 $server || exit 1; sleep 0.3; done
            [ -z "$new" ] || { pgbench -iq && psql -c 'CREATE EXTENSION amcheck; CREATE TABLE lines (at numeric)'; }
            found=$(psql -AtF ' ' -c 'SELECT count(*), coalesce(max(at), 0) FROM lines') || exit 1
            count=${found% *}
            pgbench --no-vacuum --client 2 --rate 10 --time 86400 &
            while read now _ </proc/uptime && psql -qc "INSERT INTO lines VALUES ($now)"; do
                count=$((count + 1))
                echo $started $found $count $now end >/dev/synced
                sleep 1
            done
            exit 1
            END
            cat >bin/check <<'END'
            #!/bin/sh -e
            . /app/settings
            pg_amcheck --heapallindexed postgres
            psql -Atc "SELECT 'balanced' FROM pgbench_history
                HAVING sum(delta) = (SELECT sum(abalance) FROM pgbench_accounts)
                AND sum(delta) = (SELECT sum(bbalance) FROM pgbench_branches)"
            END
            chmod +x bin/ledger bin/check && tar --sort=name --mtime=@0 -cf /root/ledger.tar .
            """;

    private final ChaosCluster cluster;
    private final Map<String, GuestRun> runs = new ConcurrentHashMap<>();

    private int checkedRuns;

    SingletonWorkload(ChaosCluster cluster) {
        this.cluster = cluster;
    }

    @Override
    public void start() {
        importImage(cluster);
        cluster.master()
                .run("echo %s | %s"
                        .formatted(
                                LeftoverCheck.SECRET, cluster.machines.command("secret create token --from-file -")));
        VOLUMES.forEach(volume -> cluster.await(
                "the volume exists", () -> cluster.covey("volume create %s --size 300M --on w1".formatted(volume))));
        cluster.coveySlowly(
                "instance create %s --class singleton --image ledger --memory 192M --volume %s:/data --volume wal:/wal"
                                .formatted(INSTANCE, VOLUME)
                        + " --secret /run/secrets/token=token -- /bin/ledger");
        cluster.await("the singleton writes", () -> {
            tick();
            assertThat(runs()).isNotEmpty();
        });
        replicateTo(cluster, cluster.resolve("replica"));
    }

    static void importImage(ChaosCluster cluster) {
        LabHost master = cluster.master();
        TwoTierImages.postgresWithTools(master, "/root/ledger");
        master.run(ChaosCluster.BOUND, IMAGE);
        master.run(ChaosCluster.BOUND, cluster.machines.command("image import ledger /root/ledger.tar"));
    }

    static void replicateTo(ChaosCluster cluster, LabHost worker) {

        VOLUMES.forEach(volume ->
                cluster.covey("volume update %s --replicate-to %s --every 10s".formatted(volume, worker.name())));
    }

    @Override
    public Duration interval() {
        return Duration.ofMillis(250);
    }

    @Override
    public void tick() {
        ProcessHandle.allProcesses().forEach(process -> observe(Path.of("/proc/" + process.pid())));
    }

    private void observe(Path process) {
        try {
            if (!Files.readString(process.resolve("comm")).equals("ledger\n")) {
                return;
            }
            String groups = Files.readString(process.resolve("cgroup"));
            String[] fields =
                    Files.readString(process.resolve("root/dev/synced")).split(" ", -1);
            cluster.nodes.stream()
                    .filter(node -> fields.length == 6 && node.ownsControlGroup(groups))
                    .forEach(node -> runs.put(node.name() + fields[0], parse(node, fields)));
        } catch (IOException e) {
            // The process has ended, or has not synced a line yet.
        }
    }

    private GuestRun parse(LabHost node, String[] fields) {
        return new GuestRun(
                node.name(),
                cluster.clock.ofUptime(Double.parseDouble(fields[0])),
                Long.parseLong(fields[1]),
                cluster.clock.ofUptime(Double.parseDouble(fields[2])),
                Long.parseLong(fields[3]),
                cluster.clock.ofUptime(Double.parseDouble(fields[4])));
    }

    private List<GuestRun> runs() {
        return runs.values().stream()
                .sorted(Comparator.comparingDouble(GuestRun::started))
                .toList();
    }

    @Override
    public void assertHealthy(double since) {
        JsonNode status = cluster.api("instances/" + INSTANCE).path("status");
        assertThat(status.path("state").asString()).as("%s", status).isEqualTo("Running");
        assertThat(runs()).as("it writes where the status says").anySatisfy(run -> {
            assertThat(run.syncedUpTo()).isGreaterThan(since);
            assertThat(run.node()).isEqualTo(status.path("nodeName").asString());
        });
        for (String name : VOLUMES) {
            JsonNode volume = cluster.api("volumes/" + name);
            assertThat(volume.at("/status/state").asString()).as("%s", volume).isEqualTo("Ready");
            assertThat(volume.at("/status/why").asString()).as("%s", volume).isEmpty();
        }
        JsonNode protection = cluster.api("instances/" + INSTANCE).at("/guest/protection");
        assertThat(protection.path("failsOver").asBoolean())
                .as("%s", protection)
                .isTrue();
    }

    private void checkData() {
        checkedRuns = runs.size();
        assertThat(cluster.coveySlowly("instance exec %s -- /bin/check".formatted(INSTANCE)))
                .contains("balanced");

        cluster.log("the database has passed pg_amcheck");
    }

    /** Checks a database that has started again, and erases the disks that failovers have left. */
    @Override
    public void afterRecovery(ChaosTimeline timeline) {
        if (runs.size() > Math.max(1, checkedRuns)) {
            checkData();
        }
        // The previous release leaves them as ordinary volumes.
        cluster.list("volumes").stream()
                .map(volume -> volume.path("name").asString())
                .filter(SingletonWorkload::isLeftByFailover)
                .forEach(name -> cluster.covey("volume delete " + name));
        cluster.trash().stream()
                .filter(SingletonWorkload::isLeftByFailover)
                .forEach(name -> cluster.covey("trash empty %s --forever".formatted(name)));
    }

    private static boolean isLeftByFailover(String volume) {
        return volume.contains("-before-") && VOLUMES.stream().anyMatch(volume::startsWith);
    }

    @Override
    public void finish(ChaosTimeline timeline) {
        runs().forEach(run -> cluster.log("the singleton ran on %s from %.1f to %.1f, from line %d to line %d"
                .formatted(run.node(), run.started(), run.syncedUpTo(), run.foundLines(), run.syncedLines())));
        checkData();
        VOLUMES.forEach(volume -> cluster.coveySlowly("volume verify " + volume));
        afterRecovery(timeline);
        cluster.covey("instance delete %s --yes".formatted(INSTANCE));
        VOLUMES.forEach(volume -> cluster.await(
                "the volume is deleted", () -> cluster.covey("volume delete %s --yes".formatted(volume))));
        cluster.covey("secret delete token --yes");
    }

    @Override
    public List<ChaosFinding> findings(ChaosTimeline timeline) {
        return GuestChecker.singleton(runs(), LOSS_LIMIT_SECONDS, timeline);
    }
}
