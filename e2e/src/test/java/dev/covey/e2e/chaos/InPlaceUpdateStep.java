package dev.covey.e2e.chaos;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Gives a stateful cluster a new version. A fault beside the step may fail the command, but afterwards the cluster must
 * be healthy and have its data. The cluster lasts for one round, because its member would keep a drain from ending.
 */
final class InPlaceUpdateStep {
    static final ChaosStep STEP = ChaosStep.of("update-in-place", StepKind.MAINTENANCE, InPlaceUpdateStep::update)
            .after(InPlaceUpdateStep::create)
            .undoneBy(InPlaceUpdateStep::checkAndDelete);

    /** Only the first version writes. An exec would leave Podman's monitor behind for longer than the run waits. */
    private static final String COMMAND = "sh -c 'trap exit TERM; [ \"$VERSION\" ] || echo kept >/data/note;"
            + " sync /data/note /data; tail /data/note; sleep 86400 & wait'";

    private InPlaceUpdateStep() {}

    private static void create(StepContext step) {
        step.cluster.covey("volume create notes --size 300M");
        step.cluster.coveySlowly("cluster create notes --image ledger --memory 64M --volume notes:/data -- " + COMMAND);
    }

    private static void update(StepContext step) {
        step.cluster.coveySlowly("cluster rollout notes --env VERSION=2");
    }

    private static void checkAndDelete(StepContext step) {
        ChaosCluster cluster = step.cluster;
        step.attempt(() -> cluster.await("the stateful cluster is healthy and has its data", () -> {
            assertThat(cluster.covey("cluster show notes")).contains("1 healthy of 1");
            assertThat(cluster.covey("instance logs notes-1")).contains("kept");
        }));
        cluster.await("its cluster is deleted", () -> cluster.covey("cluster delete notes --yes"));
        cluster.await("its volume is deleted", () -> cluster.covey("volume delete notes --yes"));
    }
}
