package dev.covey.e2e.acceptance.guests;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.acceptance.ClassCluster;
import dev.covey.e2e.acceptance.GuestLab;
import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.acceptance.VpnTestCluster;
import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.RunningProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirFactory;

/** Containers keep data in volumes, change their settings, and move; pools are shared. */
@Tag("acceptance")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class GuestVolumesTest {

    /** It ends at SIGTERM, as a well-behaved service does. */
    private static final String SERVICE = " -- /bin/sh -c 'trap exit TERM; while :; do sleep 0.2; done'";

    /** All test hosts have the machine's /dev, so a folder there stands in for NFS. */
    static final class SharedMemory implements TempDirFactory {
        @Override
        public Path createTempDirectory(AnnotatedElementContext element, ExtensionContext context) throws IOException {
            return Files.createTempDirectory(Path.of("/dev/shm"), "covey-pool");
        }
    }

    /** Static, so that it is deleted after the lab has closed. */
    @TempDir(factory = SharedMemory.class)
    @SuppressWarnings("NullAway.Init") // set by JUnit
    static Path directory;

    private static List<LabHost> workers = List.of();

    @RegisterExtension
    static final ClassCluster<GuestLab> CLUSTER = new ClassCluster<>(machines -> {
        GuestLab lab = GuestLab.underSystemd(machines);
        workers = lab.workers("two");
        fillAPool(lab);
        return lab;
    });

    @Test
    @Order(7)
    void aFullPoolCausesAWarning() {
        GuestLab lab = CLUSTER.get();
        VpnTestCluster.until(
                "the full pool is a warning",
                () -> lab.api("nodes/master").toString().contains("/srv/small is over 90% full"));
    }

    @Test
    @Order(7)
    void theServiceStopsBeforeItsPoolsAreUnmounted() {
        assertThat(CLUSTER.get().master.run("systemctl show --property After covey"))
                .contains("srv-small.mount");
    }

    private static void fillAPool(GuestLab lab) {
        lab.master.run("mkdir /srv/small && mount -t tmpfs -o size=10M small /srv/small");
        lab.covey("pool create small --driver directory --source /srv/small --on master");
        lab.covey("volume create sparse --size 1G --pool small --on master");
        lab.master.run("fallocate -l 9500K /srv/small/other");
    }

    @Test
    @Order(1)
    void aVolumeIsLimitedToItsSizeAndGrows() {
        GuestLab lab = CLUSTER.get();
        // Like the images of databases, it declares a directory as a VOLUME.
        lab.master.run("podman import -q -c 'VOLUME /var/db' -c 'ENV PATH=/bin' -c 'ENV FROM_IMAGE=yes'"
                + " /root/web.tar db && podman save -q -o /root/db.tar db && podman rmi db");
        lab.covey("image import db /root/db.tar");
        lab.covey("volume create data --size 300M --on master");
        assertThat(lab.refused("instance create bad --image db --volume data")).contains("where the container mounts");
        assertThat(lab.refused("instance create bad --image db --volume data:/data --class" + " replica"))
                .contains("keep or singleton");
        lab.covey("instance create app --image db --memory 64M --volume data:/data --env OLD=1" + SERVICE);
        assertThat(lab.refused("instance create bad --image db --volume data:/data --class singleton"))
                .contains("is attached to instance 'app'");
        assertThat(lab.covey("instance show app")).contains("app-db at /var/db");
        assertThat(lab.exec("app", "cat /proc/1/uid_map")).contains("1610612736");
        assertThat(lab.exec("app", "busybox stat -c %u:%g /data"))
                .as("its root owns what root owns on the disk")
                .isEqualTo("0:0");
        assertThat(lab.exec("app", "busybox fallocate -l 400M /data/big 2>&1 || :"))
                .contains("No space left");
        assertThat(lab.refused("volume detach data")).contains("covey instance stop app");
        lab.covey("volume update data --size 600M");
        lab.awaitExec("app", "busybox fallocate -l 400M /data/big && busybox rm /data/big");
    }

    @Test
    @Order(2)
    void aVolumeRollsBackToASnapshot() {
        GuestLab lab = CLUSTER.get();
        lab.exec("app", "echo before >/data/file");
        lab.covey("volume snapshot data good");
        lab.exec("app", "echo after >/data/file");
        lab.covey("instance stop app");
        lab.covey("volume rollback data good");
        assertThat(TestMachines.trash(lab.master))
                .as("what the rollback has replaced")
                .containsExactly("data");
        lab.covey("instance start app");
        assertThat(lab.exec("app", "cat /data/file")).isEqualTo("before");
    }

    @Test
    @Order(3)
    void aFrozenVolumeThawsWithoutTheAgent() {
        GuestLab lab = CLUSTER.get();
        String write = "podman exec covey-%s sh -c 'echo >>/data/writes'"
                .formatted(lab.api("instances/app").path("id").asString());
        // A freeze takes only milliseconds, so the program that freezes is made to wait.
        lab.master.run("""
                cat >/usr/local/sbin/fsfreeze <<'END'
                #!/bin/sh
                /usr/sbin/fsfreeze "$@" || exit
                if [ $1 = --freeze ] && rm /run/hang 2>/dev/null; then sleep 100 || :; fi
                END
                chmod +x /usr/local/sbin/fsfreeze; : >/run/hang
                """);

        String order = "systemctl show --property=Before 'covey-freeze-guard-*' >/run/order; ";
        lab.duringFreeze("data", order + "kill -STOP $pid; pkill -KILL -xf 'sleep 100'");
        assertThat(lab.master.run("cat /run/order"))
                .as("an order would keep the guard from starting while the machine shuts down")
                .isEqualToIgnoringWhitespace("Before=");
        lab.master.run(write + "; kill -CONT $(cat /var/lib/covey/run/ready)");
        lab.assertNoSnapshot("data");

        lab.master.run(": >/run/hang");
        lab.duringFreeze("data", "systemctl kill -s KILL covey; systemctl stop covey; pkill -KILL -xf 'sleep 100'");
        lab.master.run(write + "; systemctl start covey");
        lab.awaitExec("app", "echo >>/data/writes");
    }

    @Test
    @Order(4)
    void aContainerThatRanOutOfMemoryReportsIt() {
        GuestLab lab = CLUSTER.get();
        lab.covey("instance create hog --image web --memory 32M --restart-policy never --node master"
                + " -- /bin/sh -c 'until [ -e /go ]; do sleep 1; done; busybox rm /go; x=x;"
                + " while :; do x=$x$x; done'");
        lab.exec("hog", ": >/go");
        lab.awaitState("hog", "Stopped");
        String why = "It ran out of memory and was killed at its limit of 32 MiB (exit code 137).";
        assertThat(lab.covey("instance list")).contains(why, "outOfMemory (137)");
        assertThat(lab.api("events").toString()).contains("Instance 'hog' has ended. " + why);
        lab.covey("instance start hog");
        assertThat(lab.covey("instance show hog")).contains("Running", why);
        lab.covey("instance delete hog");
    }

    @Test
    @Order(5)
    void anUpdatedContainerKeepsItsFiles() {
        GuestLab lab = CLUSTER.get();
        lab.exec("app", "echo own >/own; echo rows >/var/db/table");
        assertThat(lab.covey("instance update app --cpu 0.5 --memory 128M")).doesNotContain("After restart");
        assertThat(lab.exec(
                        "app",
                        "cat /sys/fs/cgroup/memory/memory.limit_in_bytes" + " /sys/fs/cgroup/cpu/cpu.cfs_quota_us"))
                .isEqualTo("134217728\n50000");
        assertThat(lab.covey("instance update app --env NEW=2 --unset-env OLD --port 8080:80"))
                .contains("After restart: environment, ports");
        assertThat(lab.exec("app", "echo $OLD-$NEW")).isEqualTo("1-");
        lab.covey("instance rename app shop");
        assertThat(lab.covey("instance update shop --restart now")).doesNotContain("After restart");
        assertThat(lab.exec("shop", "echo $OLD-$NEW-$FROM_IMAGE; hostname; cat /own /var/db/table" + " /data/file"))
                .isEqualTo("-2-yes\nshop\nown\nrows\nbefore");
    }

    @Test
    @Order(6)
    void aContainerMigratesWithItsVolume() {
        GuestLab lab = CLUSTER.get();
        LabHost two = workers.getFirst();
        assertThat(lab.refused("instance migrate shop two --max-pause 1s")).contains("It was not stopped");
        try (RunningProcess _ = two.start("squatter", "busybox httpd -f -p 8080")) {
            assertThat(lab.refused("instance migrate shop two")).contains("could not start it");
        }
        assertThat(lab.workerOf("shop")).isEqualTo("master");
        lab.awaitExec("shop", "echo last >/data/file");
        lab.awaitState("shop", "Running");
        String log = lab.covey("instance migrate shop two");
        System.out.println(log);
        assertThat(log).contains("Expect a pause of about", "checksums match");
        assertThat(lab.exec("shop", "echo $NEW-$FROM_IMAGE; cat /own /var/db/table /data/file"))
                .isEqualTo("2-yes\nown\nrows\nlast");
        assertThat(lab.api("volumes/data").at("/status/nodeName").asString()).isEqualTo("two");
    }

    @Test
    @Order(6)
    void containersThatShareAVolumeMoveTogetherAndTheirOldCopiesGoToTheTrash() {
        GuestLab lab = CLUSTER.get();
        List<String> names = List.of("writer", "shipper");
        lab.covey("volume create joint --size 300M --on master");
        for (String name : names) {
            lab.covey("instance create %s --image web --memory 64M --volume joint:/joint -- /bin/sh -c '%s'"
                    .formatted(
                            name,
                            "trap \"echo %s >>/joint/last; exit\" TERM; while :; do sleep 1; done".formatted(name)));
            lab.exec(name, "echo old >/own");
        }

        assertThat(lab.covey("instance migrate shipper two")).contains("shipper and 1 more on two");

        for (String name : names) {
            assertThat(lab.workerOf(name)).isEqualTo("two");
            assertThat(lab.exec(name, "cat /own /joint/last; echo new >/own").lines())
                    .containsExactlyInAnyOrder("old", "writer", "shipper");
        }
        lab.covey("instance migrate writer master");
        assertThat(lab.exec("writer", "cat /own")).isEqualTo("new");
        assertThat(lab.covey("trash list")).contains("joint-before-migration-");
        String first = lab.covey("trash list")
                .lines()
                .filter(line -> line.contains("writer-before-migration-"))
                .map(line -> line.replaceFirst(".*(writer-before-migration-\\w+).*", "$1"))
                .filter(entry -> lab.covey("trash show " + entry).contains("master"))
                .findFirst()
                .orElseThrow();
        lab.covey("trash restore " + first);
        lab.covey("instance restart writer");
        assertThat(lab.awaitExec("writer", "cat /own")).isEqualTo("old");
        Stream.of("instance delete writer", "instance delete shipper", "volume delete joint")
                .forEach(lab::covey);
    }

    @Test
    @Order(7)
    void newVolumesGetTheFilesThatTheyCover() {
        GuestLab lab = CLUSTER.get();
        lab.master.run("cd /root/image && echo seed >www/file && tar -c . | podman import -q -c 'VOLUME /www' - seeded"
                + " && podman save -q -o /root/seeded.tar seeded && podman rmi seeded");
        lab.covey("image import seeded /root/seeded.tar");
        lab.covey("instance create safe --image seeded --memory 64M --protect" + SERVICE);

        assertThat(lab.exec("safe", "cat /www/file")).isEqualTo("seed");
        VpnTestCluster.until(
                "it is protected",
                () -> lab.api("instances/safe")
                        .at("/guest/protection/failsOver")
                        .asBoolean());

        lab.exec("safe", "busybox mkdir /notes; echo kept >/notes/file");
        lab.covey("instance stop safe");
        lab.covey("volume create notes --size 300M");
        lab.covey("volume attach notes safe --path /notes");
        lab.covey("instance update safe --image web");
        lab.covey("instance start safe");
        assertThat(lab.exec("safe", "cat /notes/file"))
                .as("in a volume that was attached before the new image")
                .isEqualTo("kept");
        lab.covey("instance delete safe");
        assertThat(lab.covey("volume list"))
                .as("only the volume that Covey gave it goes with it")
                .contains("notes")
                .doesNotContain("safe-www");
        lab.covey("volume delete notes");
        aSharerWaitsForTheContainerThatHasTheData(lab);
    }

    /** The disposable disk keeps the data of the VOLUME in the engine, as an earlier release did. */
    private static void aSharerWaitsForTheContainerThatHasTheData(GuestLab lab) {
        lab.covey("instance create old --image seeded --memory 64M --node master --disposable-disk" + SERVICE);
        lab.exec("old", "echo row >/www/file");
        lab.covey("volume create both --size 300M");
        lab.covey("volume attach both old --path /www");
        lab.covey("instance create new --image web --memory 64M --volume both:/www --no-wait" + SERVICE);
        VpnTestCluster.until("it waits", () -> lab.covey("instance show new").contains("for instance 'old' to copy"));

        lab.covey("instance restart old");

        assertThat(lab.awaitExec("new", "cat /www/file")).isEqualTo("row");
        Stream.of("instance delete new", "instance delete old", "volume delete both")
                .forEach(lab::covey);
    }

    @Test
    @Order(8)
    void theFilesThatANewImageReplacesReturnFromTheTrash() {
        GuestLab lab = CLUSTER.get();
        lab.covey("instance update shop --image web --restart now");
        assertThat(lab.exec("shop", "[ ! -e /own ] && cat /var/db/table /data/file"))
                .isEqualTo("rows\nlast");
        lab.covey("trash restore shop");
        lab.covey("instance restart shop");
        assertThat(lab.awaitExec("shop", "cat /own && echo $FROM_IMAGE")).isEqualTo("own\nyes");
    }

    @Test
    @Order(9)
    void aVolumeOutlivesItsInstance() {
        GuestLab lab = CLUSTER.get();
        lab.covey("instance delete shop");
        assertThat(lab.refused("node remove two --yes")).contains("Node 'two' still has volumes");
        assertThat(lab.covey("instance create heir --image web --volume data:/srv" + SERVICE))
                .contains("on 'two'");
        assertThat(lab.exec("heir", "cat /srv/file")).isEqualTo("last");
        lab.covey("trash empty --forever");
        VpnTestCluster.until(
                "the first worker has deleted its copy",
                () -> GuestLab.disks(lab.master).isEmpty());
    }

    @Test
    @Order(10)
    @Tag("long")
    void aGuestOnASharedPoolMigratesAndFailsOver() {
        GuestLab lab = CLUSTER.get();
        String nas = "/dev/shm/machine/" + directory.getFileName();
        LabHost two = workers.getFirst();
        Stream.of(lab.master, two).forEach(host -> host.run("mkdir /srv/local"));
        assertThat(lab.refused("pool create nas --driver shared --source /srv/local --on" + " master,two"))
                .contains("Worker 'two' cannot use the pool", "is mounted");
        assertThat(lab.covey("pool create nas --driver shared --source " + nas)).contains("on 2 workers");
        lab.covey("instance create vm %s --pool nas --node master".formatted(GuestLab.TINY));
        lab.awaitBoot("vm");
        String boot = lab.exec("vm", "echo shared >/data/file; sync; cat /proc/sys/kernel/random/boot_id");
        lab.covey("instance migrate vm two");
        assertThat(lab.exec(
                        "vm", "echo 3 >/proc/sys/vm/drop_caches; cat /data/file" + " /proc/sys/kernel/random/boot_id"))
                .isEqualTo("shared\n" + boot);
        assertThat(lab.master.tried(Duration.ofSeconds(20), "qemu-io -f raw -c 'read 0 512' %s/*/*-0".formatted(nas)))
                .as("a second writer")
                .contains("lock");
        lab.covey("instance update vm --node= --shutdown-timeout 1s");
        lab.covey("instance stop vm");
        lab.covey("instance update vm --class singleton");
        lab.covey("instance start vm");
        two.powerOff();
        VpnTestCluster.until(
                "it fails over without a replica", () -> lab.workerOf("vm").equals("master"));
        assertThat(lab.awaitExec("vm", "cat /data/file")).isEqualTo("shared");
        assertThat(lab.refused("pool delete nas")).contains("vm-root");
        lab.covey("instance delete vm");
        lab.refused("pool delete nas");
        assertThat(lab.master.run("find %s -type f".formatted(nas)))
                .as("its disk in the trash")
                .isNotBlank();
        lab.covey("trash empty --forever");
        VpnTestCluster.until("the pool is empty", () -> lab.machines.exit(lab.master, "pool delete nas") == 0);
        assertThat(lab.master.run("find %s -type f".formatted(nas))).isBlank();
    }
}
