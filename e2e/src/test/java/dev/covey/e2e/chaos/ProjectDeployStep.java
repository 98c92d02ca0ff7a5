package dev.covey.e2e.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.acceptance.PodmanSetup;
import dev.covey.e2e.lab.LabHost;

/**
 * Gives a project with data a version that updates one service in place and renames another. A fault beside the step
 * may fail the command, but afterwards the project must run one whole version and have its data. The project lasts for
 * one round, because its instances would keep a drain from ending.
 */
final class ProjectDeployStep {
    static final ChaosStep STEP = ChaosStep.of("deploy", StepKind.MAINTENANCE, ProjectDeployStep::deploy)
            .after(ProjectDeployStep::create)
            .undoneBy(ProjectDeployStep::checkAndDelete);

    /** Each container logs its version, and the versions that have used its volume. */
    private static final String FILES = """
            mkdir -p /root/notes && cd /root/notes && cp /root/notes.tar .
            printf '%s\\n' 'FROM scratch' 'ADD notes.tar /' >Dockerfile
            cat >compose.in <<'END'
            x-writer: &writer
              build: .
              mem_limit: 32m
              cpus: 0.1
              command:
                - sh
                - -c
                - trap exit TERM; echo VERSION >>/data/note; busybox sync;
                  echo runs VERSION after $$(cat /data/note); sleep 86400 & wait
            services:
              kept: {<<: *writer, volumes: ["first:/data"]}
              named-VERSION: {<<: *writer, volumes: ["second:/data"]}
            volumes: {first: {x-covey: {bytes: 300MiB}}, second: {x-covey: {bytes: 300MiB}}}
            END
            """;

    private ProjectDeployStep() {}

    /** It deploys both versions, so that any master can repeat the first without the files. */
    static void create(StepContext step) {
        LabHost master = step.cluster.master();
        PodmanSetup.image(master, "/root/notes.tar");
        master.run(FILES);
        for (String version : new String[] {"one", "two"}) {
            master.run("cd /root/notes; sed s/VERSION/%s/g compose.in >compose.yaml".formatted(version));
            step.cluster.coveySlowly("project deploy -f /root/notes");
        }
    }

    private static void deploy(StepContext step) {
        step.cluster.coveySlowly("project rollback notes");
    }

    static void checkAndDelete(StepContext step) {
        ChaosCluster cluster = step.cluster;
        step.attempt(() -> cluster.await("the project runs one version and has its data", () -> {
            assertThat(cluster.api("projects/notes").path("state").asString()).isEqualTo("Active");
            String services = cluster.covey("service list");
            String version = services.contains("notes-named-one") ? "one" : "two";
            assertThat(services).containsOnlyOnce("notes-named-");
            for (String service : new String[] {"kept", "named-" + version}) {
                // A restore from the trash gives the service its next instance.
                String instance = cluster.covey("instance list")
                        .replaceAll("(?s).*\\b(notes-%s-[0-9]+) .*".formatted(service), "$1");
                assertThat(cluster.covey("instance logs " + instance)
                                .strip()
                                .lines()
                                .toList()
                                .getLast())
                        .contains("runs %s after one".formatted(version), "two");
            }
        }));
        cluster.await("the project is deleted", () -> cluster.coveySlowly("project delete notes --volumes"));
        // The previous release, to which a later step may go back, would show its volumes as ordinary ones.
        cluster.await("the project is erased", () -> cluster.covey("trash empty project/notes --forever"));
    }
}
