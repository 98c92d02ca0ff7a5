package dev.covey.e2e.acceptance.install;

import static dev.covey.e2e.acceptance.UpgradeLab.NEXT;
import static dev.covey.e2e.acceptance.UpgradeLab.PREVIOUS;
import static dev.covey.e2e.acceptance.VpnTestCluster.until;
import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.acceptance.CountingWriter;
import dev.covey.e2e.acceptance.EveryKind;
import dev.covey.e2e.acceptance.PodmanSetup;
import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.acceptance.TrafficClient;
import dev.covey.e2e.acceptance.TrafficLab;
import dev.covey.e2e.acceptance.UpgradeLab;
import dev.covey.e2e.lab.HostCondition;
import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.RunningProcess;
import dev.covey.master.platform.version.FeatureLevel;
import dev.covey.node.bundle.PackageBuilder;
import dev.covey.pki.secretfile.SecretFile;
import dev.covey.runtime.task.TaskRunner;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three masters and two workers with every kind of resource go from the previous release to this build and back, while
 * clients write, download through the VPN and send HTTP requests. A volume is replicated at each step, and both
 * versions deploy one Compose project. At the end, the data of each {@code VOLUME} moves into a volume.
 */
@Tag("acceptance")
@Tag("long")
final class UpgradeUnderLoadTest {

    /** Lets the first copy into a volume write and sync a part of its files, and then hang. */
    private static final String HANGING_TAR = """
            cat >/usr/local/sbin/tar <<'END'
            #!/bin/sh
            case "$*" in *-xpf*)
                if rm /run/hang 2>/dev/null; then head -c 4000000 | /usr/bin/tar "$@"; sync; exec sleep 4321; fi
            esac
            exec /usr/bin/tar "$@"
            END
            chmod +x /usr/local/sbin/tar; : >/run/hang; sync -f /
            """;

    @Test
    void anUpgradeUnderLoadLosesNothingAndDropsNoConnection(@TempDir Path folder) {
        TestMachines.needPodman();
        TestMachines.play(machines -> new Run(machines, folder).play(Run::allNodes));
    }

    @Test
    void soDoesAnUpgradeOfEachNodeByHand(@TempDir Path folder) {
        TestMachines.needPodman();
        TestMachines.play(machines -> new Run(machines, folder).play(Run::nodeByNode));
    }

    /** It has no clients, because a power cut fails their requests. */
    @Test
    void aPowerCutWhileDataMovesIntoVolumesLosesNothing(@TempDir Path folder) {
        TestMachines.needPodman();
        TestMachines.play(machines -> {
            UpgradeLab lab = new UpgradeLab(machines, folder);
            Path first = lab.releasePrevious("");
            lab.release(NEXT, "");
            LabHost master = machines.host("master", 1);
            LabHost worker = machines.host("one", 2, HostCondition.VOLATILE_DISK);
            worker.startSystemd();
            PodmanSetup.prepare(worker);
            for (LabHost host : List.of(master, worker)) {
                lab.install(host, first);
                lab.offerReleases(host);
            }
            lab.create(master);
            lab.join(worker, "worker");
            new UpgradedProject(lab, master, List.of(worker)).startRegistry();
            var data = new UpgradedData(lab, master, List.of(worker));
            data.create();
            lab.run(master, "covey upgrade --from /srv/covey-" + NEXT);
            lab.awaitVersions(NEXT, NEXT);
            data.assertInEngine();

            worker.run(HANGING_TAR);
            until("the upgrade is finalized", () -> machines.exit(master, "upgrade finalize --yes") == 0);
            until(
                    "a copy is half done",
                    () -> !worker.run("pgrep -fx 'sleep 4321' || :").isBlank());
            worker.reboot();
            worker.startSystemd();
            PodmanSetup.prepare(worker);
            worker.run("systemctl start multi-user.target");

            data.awaitInVolumes();
        });
    }

    private static final class Run {
        private final TestMachines machines;
        private final UpgradeLab lab;
        private final Path first;
        private final TrafficLab cluster;
        private final LabHost master;
        private final List<LabHost> masters;
        private final List<LabHost> nodes;

        Run(TestMachines machines, Path folder) {
            this.machines = machines;
            lab = new UpgradeLab(machines, folder);
            first = new PackageBuilder(UpgradeLab.previousRelease(), folder)
                    .tarball()
                    .file();
            // Copies of the daemons make this a package of many chunks.
            lab.release(NEXT, "for p in xray covey-etcd; do cp -L bin/$p $p; mv $p bin; done");
            master = machines.host("master", 1);
            cluster = new TrafficLab(machines, () -> master, List.of(machines.host("one", 2), machines.host("two", 3)));
            masters = List.of(master, machines.host("second", 5), machines.host("third", 6));
            nodes = Stream.concat(masters.stream(), cluster.workers.stream()).toList();
        }

        void play(BiConsumer<Run, CountingWriter> upgradeAndBack) {
            start();
            CountingWriter writer =
                    new CountingWriter(masters, machines.value(master, "token create writer --role admin"));
            RunningProcess traffic = machines.startClass(cluster.client, TrafficClient.class, "");
            until(
                    "traffic flows",
                    () -> traffic.output().contains("xray ok")
                            && traffic.output().contains("sing-box ok"));
            List<String> daemons = daemons();
            try (TaskRunner tasks = new TaskRunner("writer")) {
                var _ = tasks.every(Duration.ofMillis(200), writer::step);
                step(PREVIOUS, writer, () -> {});
                upgradeAndBack.accept(this, writer);
            }
            assertThat(daemons()).as("the daemons' process ids").isEqualTo(daemons);
            verify(traffic);
            lab.install(cluster.client, lab.release("0.0.9", ""));
            assertThat(lab.refused(cluster.client, "covey join " + machines.value(master, "join-info --role worker")))
                    .contains("feature level");
        }

        private void allNodes(CountingWriter writer) {
            cluster.workers.forEach(worker -> worker.run("rm -r /srv/covey-*"));
            var project = new UpgradedProject(lab, master, cluster.workers);
            project.create();
            var data = new UpgradedData(lab, master, cluster.workers);
            data.create();
            mixVersions();
            step(NEXT, writer, () -> lab.runDocumented(master, "--plan"));
            project.repeat();
            project.change("second");
            data.assertInEngine();
            lab.run(master, "covey user create gone && covey user delete gone");
            lab.run(master, "covey volume create scrap --size 8M --on one && covey volume delete scrap");
            step(PREVIOUS, writer, () -> lab.runDocumented(master, "upgrade --back"));
            assertThat(lab.run(master, "covey volume list; covey user list"))
                    .contains("scrap-in-trash-")
                    .doesNotContain("gone");
            project.assertRunsOn();
            project.change("third");
            data.assertInEngine();
            step(NEXT, writer, () -> lab.run(master, "covey upgrade && covey upgrade finalize --yes"));
            data.awaitInVolumes();
            project.assertRunsOn();
            project.change("fourth");
            lab.run(
                    master,
                    "covey trash restore gone && covey trash restore scrap && covey volume snapshot scrap back");
            lab.run(master, "covey volume verify pages");
            FeatureLevel level = FeatureLevel.latest();
            assertThat(TestMachines.asked(master, "upgrade")
                            .path("featureLevel")
                            .asInt())
                    .isEqualTo(level.number());
            level.refusal(PREVIOUS)
                    .ifPresent(problem -> assertThat(lab.refused(master, "covey upgrade --back"))
                            .contains(problem.message()));
        }

        /** A master of each version leads workers of both versions, and rewrites what the other one has stored. */
        private void mixVersions() {
            lab.run(master, "covey upgrade --from /srv/covey-%s --node second --node one".formatted(NEXT));
            lab.awaitVersions(PREVIOUS, NEXT, PREVIOUS, NEXT, PREVIOUS);
            for (LabHost leader : List.of(masters.get(1), master)) {
                if (!lab.active().equals(leader)) {
                    lab.run(leader, "covey master transfer " + leader.name());
                }
                lab.run(leader, "covey user update anna --note changed && covey user update anna --note 'paid in May'");
                assertEveryKindIsIntact();
            }
        }

        private void assertEveryKindIsIntact() {
            assertThat(lab.run(master, "covey repair list")).contains("No row is unreadable");
            assertThat(lab.run(master, "covey apply --plan -f /root/export.yaml"))
                    .contains("0 to create, 0 to update");
            EveryKind.awaitPage(cluster.client, cluster.workers.getFirst());
            lab.run(master, "covey volume replicate pages");
        }

        private void nodeByNode(CountingWriter writer) {
            step(NEXT, writer, () -> eachNode("upgrade local --from"));
            step(PREVIOUS, writer, () -> eachNode("upgrade local --back"));
        }

        private void start() {
            masters.getLast().startSystemd();
            cluster.workers.getFirst().startSystemd();
            cluster.workers.getFirst().run("mount -o remount,bind,rw /sys"); // for the hairpin mode of its bridges
            PodmanSetup.prepare(master); // it builds images
            nodes.forEach(host -> lab.install(host, first));
            nodes.forEach(lab::offerReleases);
            lab.create(master);
            masters.stream().skip(1).forEach(host -> lab.join(host, "master"));
            masters.stream().skip(1).forEach(host -> cluster.covey("node drain " + host.name()));
            cluster.workers.forEach(TrafficLab::prepare);
            cluster.workers.forEach(host -> lab.join(host, "worker"));
            lab.awaitThreeVotes();
            cluster.deploy(cluster.workers);
            // The site of the blog needs port 443.
            cluster.workers.forEach(worker -> cluster.covey("inbound update %s --port 444".formatted(worker.name())));
            // The writer counts in the profile's title.
            lab.run(
                    master,
                    EveryKind.script()
                            + "; covey volume update pages --replicate-to two; covey export | grep -v ^profileTitle >export.yaml");
            until(
                    "the deleted project's container has ended",
                    () -> cluster.workers.stream()
                                    .mapToLong(
                                            worker -> worker.run("pgrep -af 'bin/[c]onmon' | grep -v -- --exec- || :")
                                                    .lines()
                                                    .count())
                                    .sum()
                            == TestMachines.asked(master, "instances")
                                    .path("items")
                                    .size());
            cluster.startApps(cluster.workers);
            // Clients keep using every load balancer, also while its agent is away.
            until("both load balancers serve", () -> cluster.offeredBalancers().size() == 2);
            until(
                    "the reload for the site's last change has ended",
                    () -> cluster.workers.stream()
                            .allMatch(worker -> worker.run(
                                            "pgrep -af '[h]aproxy.cfg' | grep -o 'balancers/[^/]*/haproxy.cfg' | sort | uniq -d")
                                    .isBlank()));
            SecretFile.write(
                    cluster.client.path(TrafficClient.BALANCERS), String.join("\n", cluster.offeredBalancers()));
        }

        private void eachNode(String command) {
            LabHost active = lab.active();
            nodes.stream()
                    .sorted(Comparator.comparing(active::equals))
                    .forEach(host -> lab.runDocumented(host, command));
        }

        private void step(String version, CountingWriter writer, Runnable change) {
            long begun = System.nanoTime();
            change.run();
            lab.awaitVersions(version, version, version, version, version);
            long writes = writer.acknowledged();
            until("writes continue", () -> writer.acknowledged() > writes);
            masters.forEach(writer::verify);
            assertEveryKindIsIntact();
            System.out.printf(
                    "at %s after %d s, %d writes so far%n",
                    version, Duration.ofNanos(System.nanoTime() - begun).toSeconds(), writer.acknowledged());
        }

        private List<String> daemons() {
            // The monitor of a command that has run in a container lingers for some minutes.
            // HAProxy reloads if a release changes its configuration. The client shows that no request fails.
            // The project checks its own containers, which its deploys replace.
            String command = """
                    pgrep -af '[/]core/config.json|bin/[c]onmon' | grep -v -- --exec- | cut -d' ' -f1 |
                        while read -r pid; do pgrep -P $pid -f -- '%s' >/dev/null || echo $pid; done
                    """.formatted(UpgradedProject.PROCESSES);
            return cluster.workers.stream().map(worker -> worker.run(command)).toList();
        }

        private void verify(RunningProcess traffic) {
            cluster.stop(traffic);
            assertThat(traffic.output().lines().filter(line -> !line.endsWith(" ok")))
                    .as(cluster::logs)
                    .isEmpty();
            System.out.println(
                    traffic.output().lines().collect(Collectors.groupingBy(line -> line, Collectors.counting())));
            until("all bytes are counted", () -> cluster.bytesCounted() >= cluster.bytesServed());
            System.out.printf("bytes served %,d, counted %,d%n", cluster.bytesServed(), cluster.bytesCounted());
            assertThat(cluster.bytesCounted()).isEqualTo(cluster.bytesServed());
        }
    }
}
