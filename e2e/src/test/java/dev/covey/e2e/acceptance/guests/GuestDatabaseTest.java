package dev.covey.e2e.acceptance.guests;

import static dev.covey.e2e.acceptance.VpnTestCluster.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.covey.e2e.acceptance.ClassCluster;
import dev.covey.e2e.acceptance.GuestLab;
import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.acceptance.TwoTierImages;
import dev.covey.e2e.lab.HostCondition;
import dev.covey.e2e.lab.LabHost;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A real PostgreSQL goes through a power cut, and through three shutdowns of the whole cluster. */
@Tag("acceptance")
@Tag("long")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class GuestDatabaseTest {
    private static final Duration BOUND = Duration.ofMinutes(3);
    private static final String BIN = "/usr/lib/postgresql/15/bin/";

    /** Like the official image, it declares its data directory as a VOLUME. The log may be on another disk. */
    private static final String IMAGE = """
            set -e; cd /root/image; mkdir -p db/data wal
            cat >app/start.sh <<'END'
            export PATH=%s:$PATH PGDATA=/db/data/cluster
            as='setpriv --reuid postgres --regid postgres --clear-groups'
            if [ ! -e $PGDATA ]; then
                mkdir $PGDATA /wal/log && chown postgres $PGDATA /wal/log
                $as initdb --auth trust --locale C --waldir /wal/log --wal-segsize 1
            fi
            exec $as postgres -c unix_socket_directories=/tmp -c shared_buffers=16MB
            END
            tar -c . | podman import -q -c 'VOLUME /db/data' -c 'CMD ["/bin/sh", "/app/start.sh"]' - localhost/pg
            podman save -q -o /root/pg.tar localhost/pg
            """.formatted(BIN);

    private static List<LabHost> workers = List.of();

    @RegisterExtension
    static final ClassCluster<GuestLab> CLUSTER = new ClassCluster<>(GuestDatabaseTest::start).skipAfterFailure();

    private final GuestLab lab = CLUSTER.get();
    private final LabHost one = workers.getFirst();
    private final LabHost two = workers.getLast();

    private static GuestLab start(TestMachines machines) {
        Assumptions.assumeTrue(Files.exists(Path.of(BIN)), "needs Debian 12's postgresql-15");
        GuestLab lab = GuestLab.masterUnderSystemd(machines, HostCondition.VOLATILE_DISK);
        TwoTierImages.postgres(
                lab.master, Path.of("../examples/two-tier").toAbsolutePath().normalize());
        lab.master.run(BOUND, IMAGE);
        lab.covey("image import pg /root/pg.tar");
        workers = lab.workers("one", "two");
        lab.covey("cluster update --restart-timeout 30s");
        return lab;
    }

    private String sql(String instance, String statement) {
        return lab.awaitExec(instance, "%spsql -h /tmp -U postgres -Atqc '%s'".formatted(BIN, statement));
    }

    private void insert(String instance, int rows) {
        sql(instance, "INSERT INTO t SELECT generate_series(1, %d)".formatted(rows));
    }

    private int rows(String instance) {
        return Integer.parseInt(sql(instance, "SELECT count(*) FROM t"));
    }

    private void create(String instance, String options, String... volumes) {
        Stream.of(volumes).forEach(volume -> lab.covey("volume create %s --size 300M --on one".formatted(volume)));
        lab.covey("instance create %s --image pg --memory 128M --class singleton %s".formatted(instance, options));
        sql(instance, "CREATE TABLE t (n int)");
        Stream.of(volumes)
                .forEach(volume -> lab.covey("volume update %s --replicate-to two --every 1h".formatted(volume)));
    }

    private void awaitProtection(String instance, String text) {
        await().atMost(BOUND)
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(
                        () -> assertThat(lab.covey("instance show " + instance)).contains(text));
    }

    private void haltAll() {
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Stream.of(lab.master, one, two)
                    .map(host -> CompletableFuture.runAsync(host::shutDown, threads))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
    }

    private void bootMaster() {
        lab.boot(lab.master);
        lab.master.run(BOUND, "systemctl start multi-user.target");
    }

    @Test
    @Order(1)
    void onlyTheDatabaseWithAllItsDataOnReplicatedVolumesFailsOver() {
        create("bare", "--prefer one");
        create("parent", "--volume parent:/db", "parent");
        create("db", "--volume data:/db/data --volume wal:/wal", "data", "wal");
        awaitProtection("db", "It starts on its replicas' worker");
        awaitProtection("parent", "only copy of volume 'parent-data'");
        awaitProtection("bare", "only copy of volume 'bare-data'");
        // A checkpoint between two replications makes the older log useless for the newer data.
        List.of("bare", "parent", "db").forEach(instance -> insert(instance, 300));
        sql("db", "CHECKPOINT");
        lab.covey("volume replicate data");
        insert("db", 7);

        one.powerOff();

        until("it has failed over", BOUND, () -> lab.workerOf("db").equals("two"));
        assertThat(rows("db")).isEqualTo(300);
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(lab.covey("events"))
                        .contains("Instance 'bare' is blocked", "Instance 'parent' is blocked"));
        lab.powerOn(one);
        for (String instance : List.of("bare", "parent")) {
            assertThat(rows(instance)).as(instance).isEqualTo(300);
            lab.covey("instance delete %s --yes".formatted(instance));
        }
        lab.covey("volume delete parent --yes");
    }

    @Test
    @Order(2)
    void whenAllHostsHaltAtOnceTheReplicaGetsTheLastWrites() {
        awaitProtection("db", "It starts on its replicas' worker");
        insert("db", 100);

        haltAll();
        bootMaster();
        lab.powerOn(one);

        // The master may have been off before it could record the stop. It then cannot know that nothing is lost.
        until(
                "it has failed over",
                BOUND,
                () -> lab.machines.exit(lab.master, "instance failover db --yes") != 0
                        && lab.workerOf("db").equals("one"));
        assertThat(rows("db")).isEqualTo(400);
        lab.powerOn(two);
    }

    @Test
    @Order(3)
    void withTheSwitchOffTheDatabaseShutsDownAndThenWaitsForItsLateHost() {
        awaitProtection("db", "It starts on its replicas' worker");
        insert("db", 100);
        one.run("truncate -s0 /var/log/units.log");

        List.of(lab.master, one, two).forEach(LabHost::unplug);
        haltAll();
        bootMaster();
        lab.powerOn(two);

        until(
                "it is fenced, and waits",
                BOUND,
                () -> lab.api("instances/db").at("/status/why").asString().contains("may still be booting"));
        lab.powerOn(one);
        assertThat(rows("db")).isEqualTo(500);
        assertThat(lab.workerOf("db")).isEqualTo("one");
        assertThat(one.run("cat /var/log/units.log"))
                .as("before its lease ran out")
                .contains("shutting down instance db");
    }

    @Test
    @Order(4)
    void aSnapshotRollsDataAndLogBackTogether() {
        lab.covey("snapshot create db before");
        insert("db", 50);
        sql("db", "CHECKPOINT");
        lab.covey("instance stop db");
        lab.covey("snapshot rollback db before");
        lab.covey("instance start db");
        assertThat(rows("db")).isEqualTo(500);

        lab.covey("instance stop db");
        lab.covey("trash restore instance/db");
        lab.covey("instance start db");
        assertThat(rows("db")).as("after the rollback is undone").isEqualTo(550);
        deleteWithAllVolumes("db");
    }

    /** Its data is in the volume at its image's VOLUME. The log is on its own disk, or in another volume. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Order(5)
    void aCopyOfABusyDatabaseRecovers(boolean logInVolume) {
        lab.covey("volume create journal --size 300M --on one");
        lab.covey("instance create busy --image pg --memory 128M" + (logInVolume ? " --volume journal:/wal" : ""));
        sql("busy", "CREATE TABLE t (n serial)");
        String write = BIN + "psql -h /tmp -U postgres -qc 'INSERT INTO t DEFAULT VALUES' -c CHECKPOINT";
        lab.exec("busy", "(while %s; do :; done) >/dev/null 2>&1 &".formatted(write));
        until("it writes", BOUND, () -> rows("busy") > 0);
        int before = rows("busy");

        lab.master.run(BOUND, lab.machines.command("instance clone busy copy"));

        assertThat(rows("copy")).isGreaterThanOrEqualTo(before);
        assertThat(sql("copy", "SELECT count(*) = max(n) FROM t")).isEqualTo("t");
        until("the original still writes", BOUND, () -> rows("busy") > rows("copy"));
        deleteWithAllVolumes("busy", "copy");
    }

    private void deleteWithAllVolumes(String... instances) {
        Stream.of(instances).forEach(instance -> lab.covey("instance delete %s --yes".formatted(instance)));
        lab.api("volumes")
                .path("items")
                .forEach(volume ->
                        lab.covey("volume delete --yes " + volume.path("id").asString()));
        lab.covey("trash empty --forever");
    }

    @Test
    @Order(6)
    void oneOptionProtectsAnExistingDatabaseAndOneCommandShutsTheClusterDown() {
        lab.covey("volume create log --size 300M --on one");
        lab.covey("instance create shop --image pg --memory 128M --class singleton --volume log:/wal");
        sql("shop", "CREATE TABLE t AS SELECT generate_series(1, 300)");
        assertThat(lab.covey("instance show shop")).contains("shop-data at /db/data");
        lab.covey("instance update shop --protect");
        awaitProtection("shop", "It starts on its replicas' worker");
        assertThat(lab.covey("pool list")).containsPattern("\\(default\\) +two +[0-9]");
        lab.covey(
                "instance create archiver --image pg --memory 32M --protect --volume log:/wal -- sh -c 'trap exit TERM; busybox sleep 9999 & wait'");
        assertThat(lab.covey("instance show archiver")).contains("archiver-data at /db/data");
        awaitProtection("archiver", "It starts on its replicas' worker");
        lab.exec("archiver", "echo shared >/wal/note; echo own >/db/data/note; echo beside >/note");
        insert("shop", 100);
        lab.exec("shop", "echo outside >/note");

        assertThat(lab.master.run(BOUND, lab.machines.command("cluster shutdown --yes")))
                .contains("Powering off 3 machines");
        List.of(one, two, lab.master).forEach(LabHost::awaitPowerOff);
        bootMaster();
        lab.powerOn(two);

        until(
                "it has failed over, because that loses nothing",
                BOUND,
                () -> lab.workerOf("shop").equals("two"));
        assertThat(rows("shop")).isEqualTo(400);
        assertThat(lab.awaitExec("archiver", "cat /wal/note /db/data/note").lines())
                .containsExactly("shared", "own");
        lab.powerOn(one);
        until(
                "the other files of both are kept",
                BOUND,
                () -> one.tried(
                                BOUND,
                                "for each in /var/lib/covey/guests/volumes/records/*/container-files/*.tar; do tar -xOf $each note; done | sort | xargs")
                        .contains("beside outside"));
    }
}
