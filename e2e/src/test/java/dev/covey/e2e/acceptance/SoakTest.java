package dev.covey.e2e.acceptance;

import static dev.covey.e2e.acceptance.VpnTestCluster.until;
import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.RunningProcess;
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
            try {
                cluster.start();
                String address = cluster.useFloatingAddress();
                LabHost victim = chooseVictim(cluster);
                cluster.startApps(cluster.workers.stream()
                        .filter(worker -> !worker.equals(victim))
                        .toList());
                RunningProcess traffic = machines.startClass(cluster.client, SoakClient.class, "");
                new Run(cluster, traffic, address, victim).play(rounds);
            } catch (RuntimeException | AssertionError e) {
                System.out.println(cluster.logs());
                throw e;
            }
        });
    }

    /** A worker with a load balancer and without systemd; if possible, the one that gets the address in a drain. */
    private static LabHost chooseVictim(SoakCluster cluster) {
        List<String> offered = cluster.offeredBalancers();
        LabHost holder = cluster.holder();
        return cluster.workers.stream()
                .skip(1)
                .filter(worker -> offered.contains(worker.address()) && !worker.equals(holder))
                .findFirst()
                .orElse(holder);
    }

    private static final class Run {
        private static final String ROW = "%-34s %7s %9s %7s %9s %4s%n";

        /** Each HTTP client has one connection, which ends with the worker that it goes through. */
        private static final int HTTP_CLIENTS = 12;

        private static final Duration FAILOVER = Duration.ofSeconds(3);
        private static final int MAX_DRAINS = 6;

        private final SoakCluster cluster;
        private final RunningProcess traffic;
        private final String address;
        private final LabHost victim;
        private final StringBuilder table =
                new StringBuilder(ROW.formatted("step", "seconds", "requests", "failed", "VPN conns", "cut"));
        private final List<String> failures = new ArrayList<>();
        private int reported;
        private long failedOverNanos = Long.MIN_VALUE;
        private long lostWithPower;

        Run(SoakCluster cluster, RunningProcess traffic, String address, LabHost victim) {
            this.cluster = cluster;
            this.traffic = traffic;
            this.address = address;
            this.victim = victim;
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
            step("address moves to the victim", this::moveAddressToVictim);
            step("its worker loses power", this::powerOff);
        }

        private void drainAndResume() {
            List<String> before = cluster.offeredBalancers();
            LabHost worker = cluster.holder();
            cluster.covey("node drain " + worker.name());
            until(
                    "it is drained",
                    () -> worker.exitOf(Duration.ofSeconds(20), "pgrep -x haproxy") == 1 && !hasInstance(worker));
            cluster.covey("node resume " + worker.name());
            until("its balancer is back", () -> cluster.offeredBalancers().equals(before));
            until(
                    "no stand-in holds the address",
                    () -> before.contains(cluster.holder().address()));
        }

        private void moveAddressToVictim() {
            for (int i = 0; i < MAX_DRAINS && !cluster.holder().equals(victim); i++) {
                drainAndResume();
            }
            assertThat(cluster.holder()).isEqualTo(victim);
        }

        private void resize(int size) {
            cluster.covey("cluster update web --min %1$d --max %1$d".formatted(size));
            until(size + " instances", () -> hasSize(size));
        }

        private void powerOff() {
            until("it has an instance", () -> hasInstance(victim));
            lostWithPower = 0;
            RunningProcess probe = cluster.client.start("probe", outageProbe(address));
            until("the probe connects", () -> probe.output().contains("connected"));
            failedOverNanos = System.nanoTime() + FAILOVER.toNanos();
            victim.powerOff();
            assertThat(probe.await(Duration.ofMinutes(1))).isZero();
            System.out.print(probe.output());
            until("its instances are replaced", () -> !hasInstance(victim) && hasSize(3));
        }

        private void powerOn() {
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
            failed.stream()
                    .filter(line -> !beganBeforeFailover(line))
                    .forEach(line -> failures.add(title + ": " + line));
            lostWithPower += failed.stream().filter(this::beganBeforeFailover).count();
            assertThat(lostWithPower).as("%s", failed).isLessThanOrEqualTo(HTTP_CLIENTS);
            table.append(ROW.formatted(
                    title,
                    Duration.ofNanos(System.nanoTime() - begun).toSeconds(),
                    lines.size() - vpn(lines),
                    failed.size() - vpn(failed),
                    vpn(lines),
                    vpn(failed)));
        }

        /** The client's monotonic clock is the same as this one. */
        private boolean beganBeforeFailover(String failure) {
            return failure.contains("<" + address + ">") && Long.parseLong(failure.split(" ")[1]) < failedOverNanos;
        }

        private static long vpn(List<String> lines) {
            return lines.stream()
                    .filter(line -> line.startsWith("xray") || line.startsWith("sing-box"))
                    .count();
        }

        /** Prints the time from the last connection before an outage to the first one after it. */
        private static String outageProbe(String address) {
            return """
                bash -c 'try() { timeout 0.3 bash -c ": </dev/tcp/%s/8000"; }
                try && echo connected
                while try; do last=$(date +%%s%%3N); sleep 0.1; done
                until try; do :; done
                echo "a new connection succeeded after $(($(date +%%s%%3N) - last)) ms"'
                """.formatted(address);
        }
    }
}
