package dev.covey.e2e.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.lab.LabHost;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/** Steps that change which nodes the cluster has. Each ends with the same masters and workers as before. */
final class MembershipSteps {
    static final List<ChaosStep> ALL = List.of(
            ChaosStep.of("swap", StepKind.SWAP, MembershipSteps::swapAndBack, "w1", "w2"),
            // The VPN's inbound is on w1, and would be deleted with it.
            ChaosStep.of("remove", StepKind.REMOVAL, MembershipSteps::removeAndJoin, "w2"),
            ChaosStep.of("restore", StepKind.RESTORE, MembershipSteps::restore));

    private static final Pattern NAMED_COMMAND = Pattern.compile("['`]covey ([^'`]+)['`]");
    private static final String PASSPHRASE = "COVEY_BACKUP_PASSPHRASE='an iron, often' ";

    private MembershipSteps() {}

    private static void swapAndBack(StepContext step) {
        ChaosCluster cluster = step.cluster;
        LabHost active = cluster.resolve("active");
        cluster.disturbed.add(active);
        cluster.machines.swap(active, step.target());
        cluster.machines.swap(step.target(), active);
    }

    /** After the drain the target holds the singleton's replica. */
    private static void removeAndJoin(StepContext step) {
        ChaosCluster cluster = step.cluster;
        LabHost worker = step.target();
        String volume = SingletonWorkload.VOLUME;
        OperationSteps.drain(cluster, worker);
        // The removal is refused until the masters know that the load balancers have stopped.
        cluster.coveySlowly("node drain " + worker.name());
        cluster.await(
                worker.name() + " holds the replica",
                () -> assertThat(cluster.api("volumes/" + volume)
                                .at("/replication/nodeName")
                                .asString())
                        .isEqualTo(worker.name()));
        step.attempt(() -> assertThat(cluster.covey("node remove %s --plan".formatted(worker.name())))
                .as("the plan names the volume that loses its replica")
                .contains(volume));
        double removed = cluster.clock.now();
        cluster.covey("node remove %s --yes".formatted(worker.name()));
        step.attempt(() -> cluster.await(
                "an event names the volume that has lost its replica",
                ChaosCluster.SHORT,
                () -> assertThat(cluster.eventsSince(removed)).anyMatch(text -> text.contains(volume))));
        step.attempt(() -> assertThat(cluster.api("volumes/" + volume).toString())
                .as("the volume without a replica is degraded")
                .containsIgnoringCase("degraded"));
        step.attempt(() -> cluster.await(
                "the removed node has stopped and erased its keys",
                () -> worker.run("! systemctl is-active covey && ! ls /var/lib/covey/pki/*.key")));
        reinstall(cluster, worker);
        cluster.joinAll(List.of(worker));
        cluster.await("the volume has a new replica", () -> SingletonWorkload.replicateTo(cluster, worker));
    }

    /** The volume fails over after the backup, so the restored cluster believes in an abandoned disk. */
    private static void restore(StepContext step) {
        ChaosCluster cluster = step.cluster;
        LabHost active = cluster.resolve("active");
        active.run(PASSPHRASE + cluster.machines.command("backup schedule --to /root/backups --every 0h --no-data"));
        active.run(ChaosCluster.BOUND, cluster.machines.command("backup save") + " && sync -f /");
        LabHost old = cluster.resolve("singleton");
        step.record(StepKind.PARTITION, old);
        FaultSteps.whileCutOff(
                cluster,
                old,
                () -> cluster.await("the singleton fails over", () -> {
                    assertThat(cluster.resolve("singleton")).isNotEqualTo(old);
                    assertThat(singletonStatus(cluster).path("state").asString())
                            .isEqualTo("Running");
                }));
        cluster.await(
                old.name() + " is back", () -> assertThat(cluster.stateOf(old)).isEqualTo("Ready"));

        cluster.masters.forEach(LabHost::powerOff);
        cluster.masters.forEach(master -> reinstall(cluster, master));
        active.run(ChaosCluster.BOUND, PASSPHRASE + cluster.machines.command("backup restore /root/backups --service"));
        cluster.joinAll(cluster.masters.stream()
                .filter(master -> !master.equals(active))
                .toList());
        step.attempt(cluster.traffic::importImages);
        step.attempt(() -> SingletonWorkload.importImage(cluster));
        step.attempt(() -> VirtualMachineWorkload.importImage(cluster));
        cluster.await("the singleton runs, if need be after the command that it names", () -> {
            JsonNode status = singletonStatus(cluster);
            Matcher command = NAMED_COMMAND.matcher(status.path("why").asString(""));
            if (command.find()) {
                cluster.log(cluster.covey(command.group(1)));
            }
            assertThat(status.path("state").asString()).as("%s", status).isEqualTo("Running");
        });
    }

    private static JsonNode singletonStatus(ChaosCluster cluster) {
        return cluster.api("instances/" + SingletonWorkload.INSTANCE).path("status");
    }

    /** Makes a host a machine on which Covey has never run. */
    private static void reinstall(ChaosCluster cluster, LabHost host) {
        host.reboot();
        host.run("""
                rm -rf /var/lib/covey /var/lib/containers/* /opt/covey*
                find /var/lib/lab-units -name 'covey*.service' -delete && sync -f /
                """);
        cluster.startSystem(host);
    }
}
