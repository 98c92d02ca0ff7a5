package dev.covey.e2e.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.acceptance.TrafficClient;
import java.util.List;

/**
 * Steps that delete a workload and restore it from the trash. The workloads' own checks prove that nothing is lost. If
 * a fault fails such a step halfway, undoing the step completes the restore.
 */
final class TrashSteps {
    static final List<ChaosStep> ALL = List.of(
            ChaosStep.of("trash-users", StepKind.USERS_IN_TRASH, TrashSteps::users, TrafficWorkload.VPN_SERVER)
                    .undoneBy(step -> restoreUsers(step.cluster)),
            ChaosStep.of("trash-singleton", StepKind.SINGLETON_IN_TRASH, TrashSteps::singleton, "singleton")
                    .undoneBy(step -> restore(step.cluster, SingletonWorkload.INSTANCE)),
            ChaosStep.of("trash-project", StepKind.MAINTENANCE, TrashSteps::project)
                    .after(ProjectDeployStep::create)
                    .undoneBy(step -> {
                        step.attempt(() -> restore(step.cluster, "notes"));
                        ProjectDeployStep.checkAndDelete(step);
                    }));

    private static final List<String> USERS = List.of("xray", "sing-box");

    private TrashSteps() {}

    /** The apps keep their profiles, so they work again only with the same credentials. */
    private static void users(StepContext step) {
        ChaosCluster cluster = step.cluster;
        List<String> urls = subscriptionUrls(cluster);
        long counted = cluster.traffic.bytesCounted();
        USERS.forEach(user -> cluster.covey("user delete " + user));
        String download =
                "curl -fs -m 5 -o /dev/null --socks5 127.0.0.1:10808 http://%s/1".formatted(TrafficClient.WEB_SERVER);
        cluster.await(
                "a deleted user is refused",
                () -> assertThat(cluster.traffic.client.exitOf(ChaosCluster.SHORT, download))
                        .isNotZero());

        restoreUsers(cluster);

        assertThat(subscriptionUrls(cluster)).isEqualTo(urls);
        cluster.await(
                "the users have their traffic",
                () -> assertThat(cluster.traffic.bytesCounted()).isGreaterThanOrEqualTo(counted));
    }

    /** Returns only the paths, because each master may name another address. */
    private static List<String> subscriptionUrls(ChaosCluster cluster) {
        return USERS.stream()
                .map(user -> cluster.machines.value(cluster.master(), "user link " + user))
                .map(url -> url.replaceFirst("^https://[^/]+", ""))
                .toList();
    }

    private static void restoreUsers(ChaosCluster cluster) {
        USERS.forEach(user -> restore(cluster, user));
    }

    /** The container takes its volumes out of the trash with it. */
    private static void singleton(StepContext step) {
        ChaosCluster cluster = step.cluster;
        cluster.covey("instance delete " + SingletonWorkload.INSTANCE);
        SingletonWorkload.VOLUMES.forEach(volume -> cluster.covey("volume delete " + volume));
        cluster.await(
                "the database has stopped",
                () -> assertThat(step.target().run("pgrep -x ledger || :")).isEmpty());

        restore(cluster, SingletonWorkload.INSTANCE);

        assertThat(cluster.trash()).doesNotContainAnyElementsOf(SingletonWorkload.VOLUMES);
    }

    private static void project(StepContext step) {
        step.cluster.coveySlowly("project delete notes --volumes");
        assertThat(step.cluster.covey("volume list")).doesNotContain("notes-");
        restore(step.cluster, "notes");
    }

    /** Does nothing if the trash has no such entry. */
    private static void restore(ChaosCluster cluster, String name) {
        cluster.await(name + " is out of the trash", () -> {
            if (cluster.trash().contains(name)) {
                cluster.coveySlowly("trash restore " + name);
            }
        });
    }
}
