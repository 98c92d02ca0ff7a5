package dev.covey.e2e.acceptance.guests;

import static dev.covey.e2e.acceptance.VpnTestCluster.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.covey.e2e.acceptance.ClassCluster;
import dev.covey.e2e.acceptance.PodmanSetup;
import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.lab.LabHost;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** One server that is master and worker, with systemd, overlay storage and a disk of 2.5 GB. */
@Tag("acceptance")
@Tag("long")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class HostileGuestsTest {
    private static final Duration BOUND = Duration.ofMinutes(2);
    private static final String IDLE = " -- sh -c 'trap exit TERM; httpd -f -p 80 -h /bin & wait'";

    private static final String SMALL_DISK = """
            set -e
            [ -e /root/disk ] || { truncate -s 2500M /root/disk; mkfs.ext4 -q -N 30000 /root/disk; }
            mount -o loop,discard /root/disk /mnt
            for each in covey containers; do
                mkdir -p /mnt/$each /var/lib/$each
                mount --bind /mnt/$each /var/lib/$each
            done
            sed -i s/vfs/overlay/ /etc/containers/storage.conf
            sysctl -q net.ipv4.ip_forward=0
            """;

    /** BusyBox's fallocate lacks --keep-size. The layer of "bomb" has 2 MB, and unpacks to 2 GB. */
    private static final String IMAGES = """
            set -e
            cp -L --parents /usr/bin/fallocate $(ldd /usr/bin/fallocate | grep -o '/[^ ]*') /root/image
            tar -C /root/image -c . | podman import -q -c 'VOLUME /data' - localhost:5000/tools
            podman push -q --creds ci:secret localhost:5000/tools
            podman rmi localhost:5000/tools
            python3 - <<'END'
            import gzip, hashlib, json, tarfile, urllib.request
            def send(method, url, data, kind='application/octet-stream'):
                headers = {'Authorization': 'Basic Y2k6c2VjcmV0', 'Content-Type': kind}
                return urllib.request.urlopen(urllib.request.Request(url, data, headers, method=method))
            base, oci = 'http://localhost:5000/v2/bomb/', 'application/vnd.oci.image.'
            def blob(kind, data):
                digest = 'sha256:' + hashlib.sha256(data).hexdigest()
                send('PUT', send('POST', base + 'blobs/uploads/', b'').headers['Location'] + '&digest=' + digest, data)
                return {'mediaType': oci + kind, 'digest': digest, 'size': len(data)}
            file = tarfile.TarInfo('zeros')
            file.size = 2000 << 20
            layer = blob('layer.v1.tar+gzip', gzip.compress(file.tobuf()) + gzip.compress(bytes(1 << 20)) * 2001)
            config = {'os': 'linux', 'rootfs': {'type': 'layers', 'diff_ids': ['sha256:' + '0' * 64]}}
            config = blob('config.v1+json', json.dumps(config).encode())
            manifest = json.dumps({'schemaVersion': 2, 'config': config, 'layers': [layer]})
            send('PUT', base + 'manifests/latest', manifest.encode(), oci + 'manifest.v1+json')
            END
            """;

    private static final String PRIVATE_LAN = """
            set -e
            ip netns add lan
            ip link add lan0 up type veth peer eth0 netns lan
            ip address add 192.168.5.1/24 dev lan0
            ip -n lan link set eth0 up
            ip -n lan address add 192.168.5.2/24 dev eth0
            ip -n lan route add default via 192.168.5.1
            """;

    private static final String LATER_CARD = """
            set -e
            ip netns add later
            ip link add ens7 up type veth peer eth0 netns later
            ip address add 192.168.6.1/24 dev ens7
            ip -n later link set eth0 up
            ip -n later address add 192.168.6.2/24 dev eth0
            ip -n later route add default via 192.168.6.1
            """;

    /** It takes the disk with files that only its mappings keep. */
    private static final String HIDER = """
            set -e
            gcc -static -x c -o /root/image/hider - <<'END'
            #define _GNU_SOURCE
            #include <fcntl.h>
            #include <sys/mman.h>
            #include <unistd.h>
            int main() {
                int file = open("/x", O_RDWR | O_CREAT, 0600);
                unlink("/x");
                mmap(0, 4096, PROT_READ, MAP_SHARED, file, 0);
                for (long at = 0; fallocate(file, 0, at, 1 << 26) == 0; at += 1 << 26) {}
                close(file);
                sleep(100);
            }
            END
            """;

    /** With this option the VOLUME gets no volume, so it is on the container's own disk. */
    private static final String TOOLS = " --image tools --disposable-disk";

    record Hosts(TestMachines machines, LabHost server, LabHost neighbour) {}

    @RegisterExtension
    static final ClassCluster<Hosts> CLUSTER = new ClassCluster<>(HostileGuestsTest::hosts);

    private final TestMachines machines = CLUSTER.get().machines();
    private final LabHost server = CLUSTER.get().server();
    private final LabHost neighbour = CLUSTER.get().neighbour();

    private static Hosts hosts(TestMachines machines) {
        TestMachines.needPodman();
        LabHost server = machines.host("server", 1);
        server.startSystemd();
        PodmanSetup.prepare(server);
        server.run(SMALL_DISK + PRIVATE_LAN);
        machines.covey(server, "create lab --service --node-name server");
        PodmanSetup.image(server, "/root/web.tar");
        PodmanSetup.registry(server, "/root/web.tar", "secret");
        server.run(BOUND, HIDER + IMAGES);
        machines.covey(server, "secret create registry --user ci --from-file - <<<secret");
        machines.covey(server, "image pull tools localhost:5000/tools --login registry");
        machines.covey(server, "instance create box" + TOOLS + " --memory 64M --disk 100MB --port 8080:80" + IDLE);
        return new Hosts(machines, server, machines.host("neighbour", 2));
    }

    private String covey(String arguments) {
        return machines.covey(server, arguments);
    }

    private String inside(String instance, String script) {
        return machines.tried(server, "instance exec %s -- sh -c '%s'".formatted(instance, script));
    }

    /** Names no entry, because a full disk may have emptied it already. */
    private void erase(String instance) {
        covey("instance delete " + instance);
        covey("trash empty --forever");
    }

    private long freeMegabytes() {
        return Long.parseLong(
                server.run("df -m --output=avail /mnt | tail -n 1").strip());
    }

    /** Until the node has its ballast of 256 MiB again, the free space is about to shrink. */
    private void awaitBallast() {
        String blocks = "stat -c %b /var/lib/covey/agent/ballast/*/space || :";
        until(
                "the ballast is back",
                BOUND,
                () -> server.run(blocks).lines().mapToLong(Long::parseLong).sum() * 512 >= 256 << 20);
    }

    private void awaitState(String instance, String text) {
        until(
                instance + " shows " + text,
                BOUND,
                () -> covey("instance show " + instance).contains(text));
    }

    @ParameterizedTest
    @Order(1)
    @ValueSource(
            strings = {
                ": >/x; /usr/bin/fallocate -n -l 30G /x",
                "/usr/bin/fallocate -l 120M /data/x",
                "exec 3>/x; busybox rm /x; busybox dd if=/dev/zero bs=1M count=500 >&3"
            })
    void theKernelEnforcesTheDiskSize(String attack) {
        long before = freeMegabytes();
        assertThat(inside("box", attack)).contains("No space left");
        assertThat(freeMegabytes()).isGreaterThan(before - 150);
        assertThat(inside("box", "busybox rm -f /x /data/x; /usr/bin/fallocate -l 90M /x && busybox rm /x"))
                .isEmpty();
    }

    @Test
    @Order(2)
    void aFullDiskIsNamedSurvivesARestartAndGrowsInUse() {
        inside("box", "echo kept >/kept; echo row >/data/row; cat /dev/zero >/data/x");
        until("the node warns", () -> machines.tried(server, "nodes").contains("'box' has filled its disk"));
        String engine =
                server.run("pgrep -f 'podman.* system servic[e]' | xargs").strip();
        server.run("kill -STOP " + engine);
        assertThat(covey("node block box")).as("while the engine hangs").contains("Blocked");
        server.run("kill -CONT " + engine);
        awaitState("box", "has blocked it");
        covey("instance restart box");
        awaitState("box", "Running");

        covey("instance update box --disk 400MB");
        until(
                "it has room",
                () -> inside("box", "/usr/bin/fallocate -l 250M /x && busybox rm /x /data/x")
                        .isEmpty());
    }

    @ParameterizedTest
    @Order(2)
    @ValueSource(strings = {"instance snapshot box copy", "instance clone box copy"})
    void aSparseFileIsNotCopiedOutOfItsDisk(String command) {
        inside("box", "busybox truncate -s 1000G /sparse");

        assertThat(machines.tried(server, command)).contains("stay free for the node itself");
        inside("box", "busybox rm /sparse");
    }

    @Test
    @Order(3)
    void aNeighbourReachesOnlyPublishedPorts() {
        String container = server.run("podman inspect -l -f '{{range .NetworkSettings.Networks}}{{.IPAddress}}{{end}}'")
                .strip();
        neighbour.run("curl -fso /dev/null %s:8080/sh".formatted(server.address()));
        for (String hidden : List.of(container, "192.168.5.2")) {
            server.run("ping -c1 " + hidden);
            neighbour.run("ip route add %s via %s".formatted(hidden, server.address()));
            assertThat(neighbour.exitOf(BOUND, "ping -c1 -W1 " + hidden))
                    .as(hidden)
                    .isOne();
        }

        server.run(LATER_CARD);
        server.run("ip netns exec later ping -c1 192.168.6.1");
        assertThat(server.exitOf(BOUND, "ip netns exec later ping -c1 -W1 192.168.5.2"))
                .as("through a card that was added later")
                .isOne();
        server.run("ip link delete ens7; ip netns delete later");
    }

    @Test
    @Order(4)
    void aHangingHealthCommandIsKilled() {
        covey(
                "cluster create sick --image tools --memory 64M --no-wait --health-command-timeout 1 --health-command 'echo >>/checks; sleep 600; :'"
                        + IDLE);
        until(
                "it was checked four times",
                BOUND,
                () -> inside("sick-1", "cat /checks").startsWith("\n\n\n\n"));
        assertThat(inside("sick-1", "busybox ps -o comm,args").lines().filter(line -> line.contains("sleep 600")))
                .hasSizeLessThanOrEqualTo(2);
        covey("cluster delete sick --yes");
        until(
                "no command has left its monitor",
                () -> server.run("pgrep -f 'conmon.*--exec-[a]ttach' || :").isBlank());
    }

    @ParameterizedTest
    @Order(5)
    @ValueSource(strings = {"", " --node server"})
    void anImageThatUnpacksToMoreThanTheFreeSpaceIsRefused(String byEngine) {
        long before = freeMegabytes();
        server.run("fallocate -l %dM /mnt/used".formatted(before - 400));
        assertThat(server.tried(
                        BOUND,
                        machines.command("image pull bomb localhost:5000/bomb --login registry" + byEngine) + " 2>&1"))
                .contains("stay free for the node itself");
        server.run("rm /mnt/used");
        until("its space is free again", () -> freeMegabytes() > before - 50);
    }

    @ParameterizedTest
    @Order(6)
    @CsvSource(delimiter = '|', textBlock = """
            disk space | : >/x; /usr/bin/fallocate -n -l 30G /x
            disk space | /hider
            inodes     | i=0; while :; do i=$((i + 1)); : >/data/$i; done
            """)
    void aContainerWithoutADiskSizeIsStoppedAndTheDatabaseGoesOn(String resource, String attack) {
        String database = server.run("pgrep -f 'covey-etcd.* serve$'");
        covey("instance create hog" + TOOLS + " --memory 128M" + IDLE);
        inside("hog", attack);

        awaitState("hog", "taking the last " + resource);
        String top = covey("node top");
        System.out.println(top);
        assertThat(top).containsPattern("box +Running").containsPattern("hog +Blocked");
        erase("hog");
        awaitBallast();
        assertThat(server.run("pgrep -f 'covey-etcd.* serve$'")).isEqualTo(database);
    }

    @Test
    @Order(6)
    void aContainerCannotKeepTheWorkersMemoryInItsGeneratedFiles() {
        inside(
                "box",
                "for f in /etc/hostname /etc/hosts /etc/resolv.conf /run/.containerenv; do /usr/bin/fallocate -n -l 8M $f; done");

        awaitState("box", "was filling /run");
        until(
                "the memory is free",
                () -> server.run("du -sx --threshold=4M /run/containers || :").isBlank());
        covey("instance restart box");
        awaitState("box", "Running");
    }

    @Test
    @Order(7)
    void aFullDiskLeavesAContainerItsSizeAndTheNodeCanStartOnIt() {
        String root = server.run("podman inspect -f '/proc/{{.State.Pid}}/root' $(podman ps -q)")
                .strip();
        server.run(BOUND, "systemctl stop covey; fallocate -l 9G /mnt/used; cat /dev/zero >/mnt/rest; sync -f /mnt");

        server.run(
                BOUND, "dd if=/dev/zero of=%1$s/data/x bs=1M count=200 conv=fsync && rm %1$s/data/x".formatted(root));
        server.run("systemctl start covey");
        until(
                "the node accepts changes",
                BOUND,
                () -> server.exitOf(BOUND, machines.command("instance update box --label full=yes")) == 0);

        server.run("rm /mnt/used /mnt/rest");
        awaitBallast();
    }

    @Test
    @Order(8)
    void aSizeThatDoesNotFitIsNamed() {
        server.run("fallocate -l %dM /mnt/used".formatted(freeMegabytes() - 400));
        covey("instance update box --disk 700MB");
        covey("instance create huge" + TOOLS + " --memory 64M --disk 100MB" + IDLE);

        for (String warning : List.of("'box' cannot grow", "'huge' is not reserved")) {
            until(warning, () -> covey("node show server").contains(warning));
        }
        inside("huge", "busybox truncate -s 60M /x");
        assertThat(machines.tried(server, "instance update huge --env A=1 --restart now"))
                .contains("its worker lacks the");
        assertThat(inside("huge", "busybox rm /x && echo runs")).isEqualTo("runs\n");
        erase("huge");

        server.run("rm /mnt/used");
        until(
                "it has grown",
                () -> inside("box", "/usr/bin/fallocate -l 600M /x; busybox rm /x")
                        .isEmpty());
    }

    @Test
    @Order(9)
    void theFilesSurviveAPowerCutAndNewSettingsAndGoWithTheInstance() {
        // The power fails in the middle of this deletion, when only the container is gone.
        covey("instance create half" + TOOLS + " --memory 64M --disk 20MB" + IDLE);
        covey("instance stop half");
        String container = server.run("podman ps --latest --quiet").strip();
        erase("half");
        server.run("podman rm --ignore --volumes " + container);
        server.reboot();
        server.startSystemd();
        server.run(SMALL_DISK + "systemctl start multi-user.target");
        until("it runs again", BOUND, () -> inside("box", "cat /kept /data/row").equals("kept\nrow\n"));

        covey("instance update box --env WORD=new");
        covey("instance restart box");
        until(
                "it is rebuilt",
                BOUND,
                () -> inside("box", "echo $WORD; cat /kept /data/row").equals("new\nkept\nrow\n"));

        covey("flavor create unlimited --memory 64M");
        covey("instance update box --flavor unlimited --restart now");
        until(
                "it has no limit",
                BOUND,
                () -> inside("box", "/usr/bin/fallocate -l 900M /x; cat /kept /data/row")
                        .equals("kept\nrow\n"));

        erase("box");
        await().atMost(BOUND)
                .pollInterval(Duration.ofMillis(500))
                .untilAsserted(() -> assertThat(
                                server.run("find /run/covey-disks /var/lib/covey/guests/containers -mindepth 1"))
                        .isBlank());
    }
}
