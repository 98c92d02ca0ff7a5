package dev.covey.e2e.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.acceptance.UpgradeLab;
import dev.covey.e2e.lab.LabHost;
import dev.covey.model.json.Json;
import dev.covey.runtime.task.TaskRunner;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** Planned operations. They may lose no data and fail no request. */
final class OperationSteps {
    static final List<ChaosStep> ALL = List.of(
            ChaosStep.of("rollout", StepKind.CHANGE, OperationSteps::rollOut),
            ProjectDeployStep.STEP,
            ChaosStep.of("resize", StepKind.CHANGE, step -> resize(step.cluster, 6))
                    .undoneBy(step -> resize(step.cluster, 3)),
            ChaosStep.of("firewall", StepKind.CHANGE, OperationSteps::changeFirewall),
            ChaosStep.of("restart", StepKind.MAINTENANCE, OperationSteps::restart, "active", "standby", "w1", "w2"),
            ChaosStep.of("transfer", StepKind.MAINTENANCE, OperationSteps::transfer, "standby"),
            ChaosStep.of("rotate-keys", StepKind.MAINTENANCE, OperationSteps::rotateKeys),
            ChaosStep.of("rotate-ca", StepKind.MAINTENANCE, step -> step.cluster.coveySlowly("cert rotate --ca")),
            ChaosStep.of("upgrade", StepKind.MAINTENANCE, OperationSteps::upgrade)
                    .after(step -> step.cluster.offerRelease())
                    .undoneBy(step -> changeVersion(step.cluster, UpgradeLab.NEXT, "")),
            ChaosStep.of("migrate", StepKind.EVACUATION, OperationSteps::migrate, "singleton", "vm"),
            ChaosStep.of("drain", StepKind.EVACUATION, step -> drain(step.cluster, step.target()), "holder", "w1", "w2")
                    .undoneBy(step ->
                            step.cluster.covey("node resume " + step.target().name())),
            ChaosStep.of(
                    "reboot", StepKind.SHUTDOWN, OperationSteps::reboot, "active", "standby", "singleton", "replica"),
            ChaosStep.of("reboot-all", StepKind.MAINTENANCE, OperationSteps::rebootAll));

    /** Longer than a silent node takes to be lost, and than a singleton takes to fail over. */
    private static final Duration REBOOT = Duration.ofSeconds(40);

    private OperationSteps() {}

    private static void rollOut(StepContext step) {
        boolean blue = step.cluster.traffic.web().path("imageName").asString().equals("blue");
        step.cluster.coveySlowly("cluster rollout web --image " + (blue ? "green" : "blue"));
    }

    private static void resize(ChaosCluster cluster, int size) {
        cluster.covey("cluster update web --min %1$d --max %1$d".formatted(size));
        cluster.await("the site has %d instances".formatted(size), () -> {
            assertThat(cluster.traffic.web().path("healthy").asInt()).isEqualTo(size);
            assertThat(cluster.siteWorkers()).hasSize(size);
        });
    }

    /** Enables the firewall, with another rule each time. Covey must keep its workloads' ports open by itself. */
    private static void changeFirewall(StepContext step) {
        ChaosCluster cluster = step.cluster;
        LabHost master = cluster.master();
        master.run("printf '[OPTIONS]\\nenable: 1\\n[RULES]\\nIN ACCEPT -p tcp -dport %d\\n' >/root/cluster.fw"
                .formatted(20_000 + (int) cluster.clock.now() % 10_000));
        cluster.machines.covey(master, "firewall apply /root/cluster.fw");
        cluster.covey("firewall confirm --force");
    }

    private static void restart(StepContext step) {
        replaceAgent(step, "systemctl restart covey");
    }

    /** Runs a command that ends the target's agent. The next agent must adopt the VPN core and the load balancer. */
    static void replaceAgent(StepContext step, String command) {
        LabHost node = step.target();
        String daemons = "pgrep -of '[/]core/config.json'; pgrep -of '[h]aproxy.cfg'; :";
        String before = node.run(daemons);
        String agent = node.run("echo " + ChaosCluster.AGENT_PID);
        node.run(ChaosCluster.BOUND, command);
        step.cluster.await(
                node.name() + " has a new agent",
                () -> assertThat(node.run("cat /var/lib/covey/run/ready")).isNotEqualToIgnoringWhitespace(agent));
        assertThat(node.run(daemons)).as("the daemons' process ids").isEqualTo(before);
    }

    private static void transfer(StepContext step) {
        step.cluster.covey("master transfer " + step.target().name());
    }

    private static void rotateKeys(StepContext step) {
        step.cluster.coveySlowly("cert rotate --all");
        step.cluster.coveySlowly("cert rotate --database");
    }

    /** Goes back to the previous release. Undoing the step upgrades again, so that later steps test this build. */
    private static void upgrade(StepContext step) {
        if (versions(step.cluster).contains(UpgradeLab.PREVIOUS)) {
            // This build has the number of its own release candidate, so it needs a higher one first.
            changeVersion(step.cluster, UpgradeLab.NEXT, "");
        }
        changeVersion(step.cluster, UpgradeLab.PREVIOUS, " --back");
    }

    private static void changeVersion(ChaosCluster cluster, String version, String options) {
        cluster.await(
                "all nodes are ready",
                () -> assertThat(cluster.nodes).extracting(cluster::stateOf).containsOnly("Ready"));
        cluster.coveySlowly("upgrade --from /srv/covey-" + version + options);
        cluster.await(
                "all nodes run " + version, () -> assertThat(versions(cluster)).containsOnly(version));
    }

    private static List<String> versions(ChaosCluster cluster) {
        return cluster.list("nodes").stream()
                .map(node -> node.at("/status/version").asString(""))
                .toList();
    }

    /** Moves the guests of the target to the other worker. */
    private static void migrate(StepContext step) {
        ChaosCluster cluster = step.cluster;
        String to = ChaosCluster.other(cluster.workers, step.target()).name();
        for (String guest : List.of(SingletonWorkload.INSTANCE, VirtualMachineWorkload.INSTANCE)) {
            if (!cluster.api("instances/" + guest)
                    .at("/status/nodeName")
                    .asString()
                    .equals(to)) {
                step.attempt(() -> cluster.coveySlowly("instance migrate %s %s".formatted(guest, to)));
            }
        }
    }

    static void drain(ChaosCluster cluster, LabHost worker) {
        cluster.covey("node drain --no-wait " + worker.name());
        // A migration that a fault has failed is tried again after a growing pause.
        cluster.await(worker.name() + " is drained", Duration.ofMinutes(5), () -> {
            assertThat(cluster.list("instances"))
                    .filteredOn(each -> each.at("/status/nodeName").asString("").equals(worker.name()))
                    .extracting(each -> each.path("name").asString())
                    .isEmpty();
            assertThat(worker.tried(ChaosCluster.SHORT, "pgrep -lx haproxy")).isEmpty();
        });
    }

    private static void reboot(StepContext step) {
        LabHost node = step.target();
        step.attempt(node::shutDown);
        step.cluster.log(node.name() + " is off");
        TaskRunner.pause(REBOOT);
        step.attempt(() ->
                assertThat(step.cluster.stateOf(node)).as("a node that is off").isNotEqualTo("Ready"));
        step.cluster.powerOn(node);
    }

    /** The lab cycles the power of each host that has stopped its units. The command's own master is among them. */
    private static void rebootAll(StepContext step) {
        ChaosCluster cluster = step.cluster;
        LabHost home = cluster.resolve("singleton");
        String operation = Json.readTree(Json.utf8(
                        cluster.machines.value(cluster.master(), "node reboot --all --yes --no-wait -o json")))
                .path("id")
                .asString();
        List<LabHost> rebooted = new ArrayList<>();
        cluster.nodes.forEach(node -> step.record(StepKind.SHUTDOWN, node));
        cluster.await("the rolling reboot has ended", Duration.ofMinutes(30), () -> {
            for (LabHost node : cluster.nodes) {
                if (node.awaitsReboot()) {
                    node.powerOff();
                    cluster.powerOn(node);
                    rebooted.add(node);
                }
            }
            assertThat(cluster.api("operations/" + operation)
                            .at("/status/result")
                            .asString(""))
                    .isNotEmpty();
        });
        JsonNode status = cluster.api("operations/" + operation).path("status");
        status.path("log").forEach(line -> cluster.log(line.asString()));
        assertThat(status.path("state").asString()).as(status::toString).isEqualTo("Succeeded");
        assertThat(rebooted).containsExactlyInAnyOrderElementsOf(cluster.nodes);
        assertThat(cluster.resolve("singleton")).as("the singleton's worker").isEqualTo(home);
    }
}
