package dev.covey.e2e.acceptance;

import static dev.covey.e2e.acceptance.VpnTestCluster.until;
import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.RunningProcess;
import dev.covey.pki.secretfile.SecretFile;
import dev.covey.runtime.task.TaskRunner;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** No request fails and no VPN user is cut while workers are disturbed; see docs/reliability.md. */
@Tag("acceptance")
final class SoakTest {
    @Test
    void oneRoundOfFaultsDropsNothing() {
        soak(1);
    }

    @Test
    @Tag("long")
    void manyRoundsOfFaultsDropNothing() {
        soak(Integer.getInteger("covey.rounds", 5));
    }

    private static void soak(int rounds) {
        TestMachines.needPodman();
        TestMachines.play(machines -> {
            SoakCluster cluster = new SoakCluster(machines);
            try (TaskRunner tasks = new TaskRunner("soak")) {
                cluster.start();
                publishBalancers(cluster);
                var _ = tasks.every(Duration.ofSeconds(1), () -> publishBalancers(cluster));
                new Run(cluster, machines.startClass(cluster.client, SoakClient.class, "")).play(rounds);
            } catch (RuntimeException | AssertionError e) {
                System.out.println(cluster.logs());
                throw e;
            }
        });
    }

    private static void publishBalancers(SoakCluster cluster) {
        SecretFile.write(cluster.client.path(SoakClient.BALANCERS), String.join("\n", cluster.offeredBalancers()));
    }

    private static final class Run {
        private static final String ROW = "%-34s %7s %9s %7s %12s %9s %4s%n";

        private final SoakCluster cluster;
        private final RunningProcess traffic;
        private final LabHost victim;
        private final StringBuilder table = new StringBuilder(
                ROW.formatted("step", "seconds", "requests", "failed", "lost power", "VPN conns", "cut"));
        private final List<String> failures = new ArrayList<>();
        private int reported;
        private long powerBackNanos = Long.MIN_VALUE;

        Run(SoakCluster cluster, RunningProcess traffic) {
            this.cluster = cluster;
            this.traffic = traffic;
            this.victim = cluster.workers.getLast();
        }

        void play(int rounds) {
            until(
                    "traffic flows",
                    () -> traffic.output().contains("xray ok")
                            && traffic.output().contains("sing-box ok"));
            for (int round = 1; round <= rounds; round++) {
                round(round % 2 == 1 ? "green" : "blue");
                if (rounds > 1) {
                    step("worker returns, instances spread", this::powerOn);
                }
            }
            step("downloads finish", this::finish);
            System.out.print(table);
            assertThat(failures).isEmpty();
            until("all bytes are counted", () -> cluster.bytesCounted() >= cluster.bytesServed());
            System.out.printf("bytes served %,d, counted %,d%n", cluster.bytesServed(), cluster.bytesCounted());
            assertThat(cluster.bytesCounted()).isEqualTo(cluster.bytesServed());
        }

        private void round(String image) {
            LabHost systemd = cluster.workers.getFirst();
            step(
                    "kill -9 of two agents",
                    () -> cluster.workers.subList(0, 2).parallelStream()
                            .forEach(worker -> cluster.replaceAgent(worker, "kill -9 AGENT")));
            step("systemctl restart covey", () -> cluster.replaceAgent(systemd, "systemctl restart covey"));
            assertThat(systemd.run("systemctl list-units --type=scope")).contains("covey-xray-");
            step("drain and resume", this::drainAndResume);
            step("grow to 6", () -> resize(6));
            step("shrink to 3", () -> resize(3));
            step("new image", () -> cluster.covey("cluster rollout web --image " + image));
            step("worker loses power", this::powerOff);
        }

        private void drainAndResume() {
            List<String> before = cluster.offeredBalancers();
            LabHost worker = cluster.workers.stream()
                    .filter(each -> before.contains(each.address()))
                    .findFirst()
                    .orElseThrow();
            cluster.covey("node drain " + worker.name());
            until(
                    "it is drained",
                    () -> worker.exitOf(Duration.ofSeconds(20), "pgrep -x haproxy") == 1 && !hasInstance(worker));
            cluster.covey("node resume " + worker.name());
            until("its balancer is back", () -> cluster.offeredBalancers().equals(before));
        }

        private void resize(int size) {
            cluster.covey("cluster update web --min %1$d --max %1$d".formatted(size));
            until(size + " instances", () -> hasSize(size));
        }

        private void powerOff() {
            until("it has an instance", () -> hasInstance(victim));
            powerBackNanos = Long.MAX_VALUE;
            victim.powerOff();
            until("its instances are replaced", () -> !hasInstance(victim) && hasSize(3));
        }

        private void powerOn() {
            until(
                    "its balancer is withdrawn",
                    () -> !cluster.client.run("cat " + SoakClient.BALANCERS).contains(victim.address()));
            powerBackNanos = System.nanoTime();
            cluster.powerOn(victim);
            until("instances are spread again", () -> hasInstance(victim) && hasSize(3));
        }

        private void finish() {
            cluster.client.run("touch /root/stop");
            cluster.internet.run(": < /dev/tcp/127.0.0.1/82");
            assertThat(traffic.await(Duration.ofMinutes(2))).isZero();
            assertThat(traffic.output()).doesNotContain("Exception in thread");
        }

        private boolean hasSize(int size) {
            return cluster.web().path("healthy").asInt() == size
                    && cluster.instances().size() == size;
        }

        private boolean hasInstance(LabHost worker) {
            return cluster.instances().findValuesAsString("nodeName").contains(worker.name());
        }

        private void step(String title, Runnable fault) {
            long begun = System.nanoTime();
            fault.run();
            String output = traffic.output();
            int end = output.lastIndexOf('\n') + 1;
            List<String> lines = output.substring(reported, end).lines().toList();
            reported = end;
            List<String> failed =
                    lines.stream().filter(line -> !line.endsWith(" ok")).toList();
            List<String> unexcused =
                    failed.stream().filter(line -> !wasOnDeadWorker(line)).toList();
            unexcused.forEach(line -> failures.add(title + ": " + line));
            table.append(ROW.formatted(
                    title,
                    Duration.ofNanos(System.nanoTime() - begun).toSeconds(),
                    lines.size() - vpn(lines),
                    unexcused.size() - vpn(unexcused),
                    failed.size() - unexcused.size(),
                    vpn(lines),
                    vpn(unexcused)));
        }

        /** The client's monotonic clock is the same as this one. */
        private boolean wasOnDeadWorker(String failure) {
            return failure.contains("<" + victim.address() + ">")
                    && Long.parseLong(failure.split(" ")[1]) < powerBackNanos;
        }

        private static long vpn(List<String> lines) {
            return lines.stream()
                    .filter(line -> line.startsWith("xray") || line.startsWith("sing-box"))
                    .count();
        }
    }
}
