package dev.covey.e2e.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.lab.FakeWallClock;
import dev.covey.e2e.lab.LabHost;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/** Faults. Each ends by itself, and the cluster must then recover without help. */
final class FaultSteps {
    private static final String[] ANY = {"active", "standby", "singleton", "w2"};

    static final List<ChaosStep> ALL = List.of(
            ChaosStep.of("kill", StepKind.AGENT_FAULT, FaultSteps::kill, "active", "standby", "w1", "w2"),
            ChaosStep.of("pause", StepKind.AGENT_FAULT, FaultSteps::pause, ANY),
            ChaosStep.of("clock-jump", StepKind.AGENT_FAULT, FaultSteps::jumpClock, "active", "standby"),
            ChaosStep.of(
                            "power-cut",
                            StepKind.POWER_CUT,
                            FaultSteps::cutPower,
                            "active",
                            "standby",
                            "singleton",
                            "holder")
                    .after(FaultSteps::awaitSpread),
            ChaosStep.of("damage", StepKind.POWER_CUT, FaultSteps::damageDatabase, "active", "standby"),
            ChaosStep.of("partition", StepKind.PARTITION, FaultSteps::partition, ANY),
            ChaosStep.of("full-disk", StepKind.FULL_DISK, FaultSteps::fillDisk, ANY),
            ChaosStep.of("flush-firewall", StepKind.RULES_FLUSHED, FaultSteps::flushFirewall, "w1", "w2", "singleton"),
            ChaosStep.of("broken-engine", StepKind.EVACUATION, FaultSteps::moveToBrokenEngine, "singleton")
                    .after(FaultSteps::wrapRuntime),
            ChaosStep.of("systemd-reload", StepKind.CHANGE, FaultSteps::reloadSystemd));

    /** Longer than a session, a lease or an election timeout. */
    private static final Duration PAUSE = Duration.ofSeconds(15);

    private static final String BROKEN_RUNTIME = "/run/broken-runtime";

    private FaultSteps() {}

    private static void kill(StepContext step) {
        OperationSteps.replaceAgent(step, "kill -9 " + ChaosCluster.AGENT_PID);
    }

    private static void pause(StepContext step) {
        step.target()
                .run("pid=%s; kill -STOP $pid; sleep %d; kill -CONT $pid"
                        .formatted(ChaosCluster.AGENT_PID, PAUSE.toSeconds()));
    }

    /** A process gets a wrong clock only when it starts, so the agent restarts before and after. */
    private static void jumpClock(StepContext step) {
        String file = "/etc/systemd/system/covey.service.d/clock.conf";
        String restart = " && sync -f / && systemctl daemon-reload && systemctl restart covey";
        String variables = String.join(" ", FakeWallClock.environment(Duration.ofHours(3))) + " FAKETIME_DISABLE_SHM=1";
        double start = step.cluster.clock.now();
        step.attempt(() -> {
            OperationSteps.replaceAgent(
                    step, "printf '[Service]\\nEnvironment=%s\\n' >%s".formatted(variables, file) + restart);
            awaitEvent(step, start, "clock_offset");
        });
        OperationSteps.replaceAgent(step, "rm " + file + restart);
    }

    /** A site survives the loss of a worker only if the other one has an instance too. */
    private static void awaitSpread(StepContext step) {
        if (step.cluster.workers.contains(step.target())) {
            step.cluster.await("both workers have instances of the site", Duration.ofMinutes(3), () -> {
                assertThat(step.cluster.siteWorkers()).hasSize(3).contains("w1", "w2");
                assertThat(step.cluster.traffic.web().path("healthy").asInt()).isEqualTo(3);
            });
        }
    }

    private static void cutPower(StepContext step) {
        ChaosCluster cluster = step.cluster;
        LabHost node = step.target();
        double start = cluster.clock.now();
        node.powerOff();
        step.attempt(() -> awaitLossReported(step, start));
        step.attempt(() -> cluster.await("the site and the singleton run elsewhere", () -> {
            assertThat(cluster.siteWorkers()).hasSizeGreaterThanOrEqualTo(3).doesNotContain(node.name());
            assertThat(cluster.traffic.web().path("healthy").asInt()).isGreaterThanOrEqualTo(3);
            assertThat(cluster.resolve("singleton").name()).isNotEqualTo(node.name());
        }));
        cluster.powerOn(node);
    }

    private static void damageDatabase(StepContext step) {
        LabHost master = step.target();
        master.reboot();
        step.attempt(() -> master.run("""
                dd if=/dev/zero of=/var/lib/covey/store/etcd/member/snap/db bs=4096 count=64 conv=nocreat,notrunc,fsync
                """));
        step.cluster.startSystem(master);
    }

    private static void partition(StepContext step) {
        double start = step.cluster.clock.now();
        whileCutOff(step.cluster, step.target(), () -> {
            awaitLossReported(step, start);
            assertThat(doctor(step.cluster, step.target()))
                    .as("the doctor on the node that is cut off")
                    .containsPattern(" (warn|bad) ");
        });
    }

    /** Drops all packets between a node and the masters. Clients and workers still reach it. */
    static void whileCutOff(ChaosCluster cluster, LabHost node, Runnable action) {
        String others = cluster.masters.stream()
                .filter(master -> !master.equals(node))
                .map(LabHost::address)
                .collect(Collectors.joining(", "));
        node.run("""
                nft -f - <<'END'
                table inet partition {
                    chain inbound { type filter hook input priority -300; ip saddr { %1$s } drop; }
                    chain outbound { type filter hook output priority -300; ip daddr { %1$s } drop; }
                }
                END
                """.formatted(others));
        try {
            action.run();
        } finally {
            node.run("nft delete table inet partition");
        }
    }

    private static void fillDisk(StepContext step) {
        LabHost node = step.target();
        double start = step.cluster.clock.now();
        step.attempt(() -> {
            // fallocate takes all that is free before it fails, and uses no memory for it.
            node.run("fallocate -l 8G /filler; head -c 64M /dev/zero >/filler.rest; sync -f /; :");
            awaitEvent(step, start, "disk_full");
            assertThat(doctor(step.cluster, node)).containsPattern("disk +(warn|bad) ");
        });
        node.run("rm -f /filler /filler.rest");
    }

    /** Does what 'systemctl reload nftables' does, and waits until every table and published port is back. */
    private static void flushFirewall(StepContext step) {
        LabHost node = step.target();
        // The table of a handover and that of cut UDP sessions exist only for a while.
        String tables = "nft list tables | grep -E 'covey_(firewall|vpn)|-(egress|nat)$' || :";
        List<String> before = node.run(tables).lines().toList();
        node.run("nft flush ruleset");
        step.cluster.await("the rules are back", Duration.ofMinutes(1), () -> {
            assertThat(node.run(tables).lines()).containsAll(before);
            assertThat(node.run("""
                    for port in $(podman ps --format '{{.Ports}}' | grep -o ':[0-9]*->' | tr -dc '0-9\\n'); do
                        iptables -w -t nat -S | grep -q -- "--dport $port .*DNAT" || echo $port
                    done
                    """)).as("published ports without a rule").isEmpty();
        });
    }

    /** The singleton migrates to a worker that can start no container, and must return with all its data. */
    private static void moveToBrokenEngine(StepContext step) {
        ChaosCluster cluster = step.cluster;
        LabHost broken = cluster.resolve("replica");
        broken.run("touch " + BROKEN_RUNTIME);
        step.attempt(() -> assertThat(cluster.machines.tried(
                        cluster.master(),
                        "instance migrate %s %s".formatted(SingletonWorkload.INSTANCE, broken.name())))
                .contains("could not start it"));
        broken.run("rm -f " + BROKEN_RUNTIME);
        step.attempt(() -> assertThat(cluster.resolve("singleton")).isEqualTo(step.target()));
    }

    /** Lets runc fail while a file exists. A power cut during the step ends the fault too, because it empties /run. */
    private static void wrapRuntime(StepContext step) {
        step.cluster.workers.forEach(worker -> worker.run("""
                runc=$(command -v runc); [ -e $runc.good ] || cp $runc $runc.good
                install /dev/stdin $runc.new <<END
                #!/bin/sh
                case " \\$* " in *" create "*) [ ! -e %s ] || exit 1 ;; esac
                exec $runc.good "\\$@"
                END
                mv $runc.new $runc; sync -f /
                """.formatted(BROKEN_RUNTIME)));
    }

    /** Many package upgrades do this. It must change nothing. */
    private static void reloadSystemd(StepContext step) {
        step.cluster.nodes.forEach(node -> node.tried(ChaosCluster.SHORT, "systemctl daemon-reload"));
    }

    /** The node's state, an event and the status must name a silent node. For a master the doctor must, too. */
    private static void awaitLossReported(StepContext step, double since) {
        ChaosCluster cluster = step.cluster;
        LabHost node = step.target();
        cluster.await(
                node.name() + " is lost",
                () -> assertThat(cluster.stateOf(node)).isEqualTo("Lost"));
        awaitEvent(step, since, "node_lost");
        cluster.await(
                "the status names it",
                () -> assertThat(cluster.covey("status --timeout 2s")).contains("Degraded", node.name()));
        if (cluster.masters.contains(node)) {
            assertThat(doctor(cluster, cluster.master())).containsPattern(node.name() + " +(warn|bad) ");
        }
    }

    private static void awaitEvent(StepContext step, double since, String reason) {
        String name = "'" + step.target().name() + "'";
        step.cluster.await(
                "the event %s names %s".formatted(reason, name),
                Duration.ofMinutes(1),
                () -> assertThat(step.cluster.eventsSince(since))
                        .anyMatch(text -> text.startsWith(reason + ":") && text.contains(name)));
    }

    static String doctor(ChaosCluster cluster, LabHost node) {
        return cluster.machines.tried(node, "doctor --quick --timeout 2s");
    }
}
