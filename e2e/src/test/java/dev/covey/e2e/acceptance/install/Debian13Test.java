package dev.covey.e2e.acceptance.install;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.acceptance.ClassCluster;
import dev.covey.e2e.acceptance.PodmanSetup;
import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.acceptance.TwoTierImages;
import dev.covey.e2e.acceptance.VpnSubscriber;
import dev.covey.e2e.acceptance.VpnTestCluster;
import dev.covey.e2e.lab.Debian13Machine;
import dev.covey.e2e.lab.HostCondition;
import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.RunningProcess;
import dev.covey.model.ShellWords;
import dev.covey.node.fixtures.ShellRunner;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * The main journeys on a real Debian 13 that has only what a bare server has, with the .deb. The machine is a worker
 * first, and then a master of its own. No setting of the system or of Covey is changed.
 */
@Tag("acceptance")
@Tag("long")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class Debian13Test {
    private static final String PSQL =
            "/usr/lib/postgresql/15/bin/psql -h 127.0.0.1 -U postgres -At -v ON_ERROR_STOP=1";

    private static final String NGINX = "/usr/sbin/nginx -g 'daemon off;'";

    @RegisterExtension
    static final ClassCluster<Lab> CLUSTER = new ClassCluster<>(Lab::new);

    /** A master with this machine's programs, the virtual machine, and a neighbour that is client and web site. */
    static final class Lab {
        final TestMachines machines;
        final LabHost master;
        final LabHost neighbour;
        final Debian13Machine vm;
        final String deb;

        Lab(TestMachines machines) {
            this.machines = machines;
            master = machines.host("master", 1);
            neighbour = machines.host("neighbour", 20, HostCondition.DEBIAN_13);
            PodmanSetup.prepare(master);
            TestMachines.ready(master, machines.startOptimized(master, "create", "create lab --node-name master"));
            TwoTierImages.postgres(
                    master,
                    Path.of(System.getProperty("covey.root", ".."), "examples/two-tier")
                            .toAbsolutePath());
            TwoTierImages.nginx(neighbour);
            deb = BuiltPackages.deb(neighbour, "0.1.0");
            neighbour.run("mv /root/nginx.tar /root/packages");
            neighbour.start("files", "busybox httpd -f -p 8000 -h /root/packages");
            machines.startSite(neighbour, 443);
            machines.startWeb(neighbour);
            neighbour.address("11.77.0.21/24");
            master.run("curl -fs --retry 5 --retry-all-errors -o /root/nginx.tar 10.77.0.20:8000/nginx.tar");
            covey("image import nginx /root/nginx.tar");
            covey("image import postgres /root/postgres.tar");
            vm = new Debian13Machine(machines.host("hypervisor", 4), 5);
            routeToWeb();
        }

        /** Users and guests may not reach private addresses, so the neighbour has a public one as well. */
        void routeToWeb() {
            vm.run("ip route replace 11.77.0.0/24 dev eth0");
        }

        String covey(String arguments) {
            return machines.covey(master, arguments);
        }

        /** Runs a script in the machine, and prints it with its output. */
        String show(String script) {
            long start = System.nanoTime();
            String output = vm.run(script);
            String shown = script.replaceAll("covey1-\\S+", "STRING");
            System.out.printf(
                    "vm# %s  (%d s)%n%s",
                    shown,
                    Duration.ofNanos(System.nanoTime() - start).toSeconds(),
                    output.replaceAll("(?m)^(debconf: |\\(Reading database).*\\R", ""));
            return output;
        }

        /**
         * Runs and shows a script that installs a package of Covey. An emulated machine is too slow to make its class
         * caches, so it gets those that the same package makes on the neighbour.
         */
        String install(String file, String script) {
            if (!vm.isEmulated()) {
                return show(script);
            }
            neighbour.run(
                    Debian13Machine.BOUND,
                    "cd /root/packages && dpkg -i %s && tar -cf caches.tar -C /opt/covey/ cache".formatted(file));
            String output = show("export COVEY_WARM=no; " + script);
            vm.run("curl -fs 10.77.0.20:8000/caches.tar | tar -x -C /opt/covey/");
            return output;
        }

        /** Runs a script in a container on the machine. */
        ShellRunner.Result exec(String instance, String script) {
            String id = TestMachines.asked(master, "instances/" + instance)
                    .path("id")
                    .asString();
            return vm.result("podman exec covey-%s sh -c %s".formatted(id, ShellWords.quote(script)));
        }

        /** Waits until a script succeeds in a container, and returns its output. */
        String awaitExec(String instance, String script) {
            AtomicReference<String> output = new AtomicReference<>("");
            await(instance + ": " + script, () -> {
                // Ask the master first: 'podman exec' takes the emulated processor from the node.
                assertThat(covey("instance list")).containsPattern("(?m)^%s +container +Running".formatted(instance));
                ShellRunner.Result result = exec(instance, script);
                assertThat(result.exit())
                        .as(() -> result.output() + covey("instance list"))
                        .isZero();
                output.set(result.output());
            });
            System.out.printf("%s# %s%n%s", instance, script, output.get());
            return Objects.requireNonNull(output.get());
        }

        void await(String what, ThrowingRunnable assertion) {
            Awaitility.await(what)
                    .atMost(Duration.ofMinutes(10))
                    .pollInSameThread()
                    .pollInterval(Duration.ofSeconds(2))
                    .pollDelay(Duration.ZERO)
                    .ignoreExceptions()
                    .untilAsserted(assertion);
        }

        void awaitPage(int port) {
            await(
                    "port " + port,
                    () -> assertThat(neighbour.tried(Debian13Machine.BOUND, "curl -fsm 5 10.77.0.5:" + port))
                            .contains("Welcome to nginx"));
        }

        /** Waits until traffic passes in every direction. */
        void awaitNetwork() {
            awaitPage(8080);
            awaitExec("web", "busybox timeout 20 busybox wget -q -O /dev/null http://11.77.0.21/10");
            awaitExec("web", "busybox timeout 20 busybox wget -q -O /dev/null http://far/");
        }

        void awaitVpn(String link) {
            await("a download through the VPN", () -> {
                VpnSubscriber user = new VpnSubscriber(neighbour, link);
                try (RunningProcess _ = user.start(TestMachines.program("sing-box", "COVEY_SING_BOX"))) {
                    VpnTestCluster.until("it downloads", Duration.ofMinutes(1), () -> user.downloads(100_000));
                }
            });
        }
    }

    @Test
    @Order(1)
    void aBareServerBecomesAWorkerInOneStep() {
        Lab lab = CLUSTER.get();
        assertThat(lab.show("uname -r; stat -fc %T /sys/fs/cgroup; aa-enabled; command -v podman haproxy wg; :"))
                .containsPattern("^6\\.12.*\ncgroup2fs\nYes\n$");

        lab.install(
                lab.deb,
                "cd /srv && curl -fsO 10.77.0.20:8000/%1$s && apt-get install -qq ./%1$s >/dev/null 2>&1"
                        .formatted(lab.deb));

        assertThat(lab.show("covey join --service " + lab.machines.value(lab.master, "join-info")))
                .contains("Installing the packages podman", "haproxy", "The packages are installed.");
        assertThat(lab.show("covey doctor --timeout 30s"))
                .containsPattern("programs +ok")
                .containsPattern("containers +ok");
    }

    @Test
    @Order(2)
    void aContainersProcessesSignalEachOtherUnderBothProtections() {
        Lab lab = CLUSTER.get();
        lab.covey("network create back");
        lab.covey("instance create far --image nginx --memory 128M --node master --network back -- " + NGINX);
        lab.covey(
                "instance create web --image nginx --memory 256M --node vm --network back --port 8080:80 --no-wait -- "
                        + NGINX);
        lab.awaitNetwork();

        assertThat(lab.awaitExec("web", "cat /proc/1/attr/current; busybox grep NoNewPrivs /proc/1/status"))
                .contains("covey-container", "NoNewPrivs:\t1");
        assertThat(lab.exec("web", "/usr/sbin/nginx -s reload").exit()).isZero();

        lab.covey("volume create data --size 400M");
        lab.covey(
                "instance create db --image postgres --memory 512M --node vm --volume data:/data --no-wait -- sh /app/start.sh");
        lab.awaitExec("db", PSQL + " -c 'SELECT 1'");
        ShellRunner.Result signals = lab.exec(
                "db",
                PSQL + " -c CHECKPOINT -c 'CREATE DATABASE other' -c 'SELECT pg_reload_conf()'"
                        + " -c 'CREATE TABLE kept AS SELECT 42'");
        System.out.print(signals.output());
        assertThat(signals.output().lines()).containsExactly("CHECKPOINT", "CREATE DATABASE", "t", "SELECT 1");
        assertThat(lab.show("journalctl -k | grep -cE 'DENIED.*operation=\"(signal|ptrace)\"'; :"))
                .isEqualTo("0\n");
    }

    @Test
    @Order(3)
    void aResizeSurvivesSystemdAndTheNetworkSurvivesNftables() {
        Lab lab = CLUSTER.get();
        lab.covey("instance update web --memory 400M --cpu 0.8 --no-wait");
        String limits = "cat /sys/fs/cgroup/memory.max /sys/fs/cgroup/cpu.max";
        lab.await(
                "the resize",
                () -> assertThat(lab.exec("web", limits).output()).isEqualTo("419430400\n80000 100000\n"));

        assertThat(lab.show("systemctl daemon-reload; cat /sys/fs/cgroup/covey*.slice/libpod-*/memory.max"))
                .contains("419430400")
                .doesNotContain("268435456");

        lab.show("systemctl start nftables && systemctl reload nftables");
        lab.awaitNetwork();
        String address =
                TestMachines.asked(lab.master, "instances/web").path("address").asString();
        lab.neighbour.route(address + " via " + lab.vm.address());
        assertThat(lab.neighbour.exitOf(Debian13Machine.BOUND, "curl -fsm 5 " + address))
                .isNotZero();
    }

    @Test
    @Order(4)
    void aSiteAndTheVpnWorkAndAnIdleMachineIsQuiet() {
        Lab lab = CLUSTER.get();
        lab.covey("flavor create small --cpu 1 --memory 128M");
        lab.covey(
                "cluster create site --image nginx --flavor small --min 2 --max 2 --port 8000 --instance-port 80 --no-wait -- "
                        + NGINX);
        lab.covey("route create main");
        lab.covey("inbound create door --node vm --port 443 --masquerade 10.77.0.20:443 --route main");
        lab.covey("user create anna");

        lab.awaitPage(8000);
        lab.awaitVpn(lab.machines.value(lab.master, "user link anna"));

        lab.show("ps -o rss=,comm= -C haproxy");
        assertThat(lab.show("journalctl | grep -c IdleTracker; :")).isEqualTo("0\n");
    }

    @Test
    @Order(5)
    void everythingReturnsAfterAReboot() {
        Lab lab = CLUSTER.get();

        lab.vm.reboot();
        lab.routeToWeb();

        lab.await("the database", () -> {
            // Ask from outside first: 'podman exec' takes the emulated processor from the node that starts.
            lab.neighbour.run("curl -fsm 5 10.77.0.5:8080");
            assertThat(lab.covey("instance list")).doesNotContain("Pending", "Failed");
            ShellRunner.Result rows = lab.exec("db", PSQL + " -c 'TABLE kept'");
            assertThat(rows.exit()).as(rows::output).isZero();
            assertThat(rows.output()).isEqualTo("42\n");
        });
        lab.awaitNetwork();
        lab.awaitPage(8000);
        assertThat(lab.exec("web", "/usr/sbin/nginx -s reload").exit()).isZero();
    }

    @Test
    @Order(6)
    void aptUpgradeRestartsNothing() {
        Lab lab = CLUSTER.get();
        String containers = "podman ps --format '{{.Names}} {{.StartedAt}}' | sort";
        String before = lab.vm.run(containers);
        String newer = BuiltPackages.deb(lab.neighbour, "0.1.1");
        lab.neighbour.run(Debian13Machine.BOUND, """
                cd /root/packages; file=%s
                { dpkg-deb -f $file; echo "Filename: ./$file"; stat -c 'Size: %%s' $file
                  echo "SHA256: $(sha256sum <$file | cut -c-64)"; } >Packages
                """.formatted(newer));
        lab.vm.run(
                "systemctl start nftables; echo 'deb [trusted=yes] http://10.77.0.20:8000 ./' >/etc/apt/sources.list.d/covey.list");

        assertThat(lab.show("apt-get update -qq 2>/dev/null; apt-get upgrade -qq 2>&1"
                        + " && apt-get install -qq --reinstall nftables 2>&1"))
                .contains("Setting up covey (0.1.1)", "keeps running");

        lab.awaitNetwork();
        assertThat(lab.vm.run(containers)).isEqualTo(before);
        lab.await(
                "the doctor",
                () -> assertThat(lab.vm
                                .result("covey doctor --quick --timeout 30s")
                                .exit())
                        .isZero());
    }

    @Test
    @Order(7)
    void aPurgeStopsEverythingAndKeepsTheDisks() {
        Lab lab = CLUSTER.get();

        assertThat(lab.show("apt-get purge -qq covey 2>&1")).contains("/var/lib/covey may hold");

        assertThat(lab.show("pgrep -l 'xray|java|nginx|postgres|haproxy'; nft list tables | grep -E 'covey|cvy-';"
                        + " ls /etc/systemd/system /sys/class/net | grep -E 'covey|cvy-'; :"))
                .isEmpty();
        assertThat(lab.vm.run("ls /var/lib/covey/guests/volumes/data")).isNotEmpty();
    }

    @Test
    @Order(8)
    void theSameServerBecomesAMaster() {
        Lab lab = CLUSTER.get();
        lab.vm.run("podman rm -af; rm -r /var/lib/covey");
        lab.install(BuiltPackages.fileName("0.1.1"), "apt-get install -qq covey >/dev/null 2>&1");

        lab.vm.run("covey up --service --masquerade 10.77.0.20:443");

        lab.vm.run("covey user create boris");
        lab.awaitVpn(lab.vm
                .run("covey user link boris | tail -n 1")
                .strip()
                .lines()
                .toList()
                .getLast());
        lab.show("curl -fsO 10.77.0.20:8000/nginx.tar && covey image import nginx nginx.tar");
        lab.show("covey instance create web --image nginx --memory 128M --port 8080:80 -- " + NGINX);
        lab.awaitPage(8080);
        assertThat(lab.show("covey status --timeout 30s")).contains("1 master, 1 worker");
    }
}
