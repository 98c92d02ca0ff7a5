package dev.covey.e2e.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import tools.jackson.databind.JsonNode;

/**
 * A VPN user who reaches a data limit in every round. The user must be cut off then, and must be served again when the
 * limit is raised.
 */
final class DataLimitWorkload implements ChaosWorkload {

    private static final String USER = "limited";
    private static final int DOWNLOAD_BYTES = 100_000;

    /** Lasts for about the first ten seconds of a round. */
    private static final long ALLOWANCE_BYTES = 8L * DOWNLOAD_BYTES;

    private final ChaosCluster cluster;
    private String download = "";
    private volatile double servedAt;
    private volatile double refusedAt;

    DataLimitWorkload(ChaosCluster cluster) {
        this.cluster = cluster;
    }

    @Override
    public void start() {
        cluster.await("the VPN exists", () -> cluster.api("inbounds/" + TrafficWorkload.VPN_SERVER));
        download = cluster.traffic.startSeparateApp(USER, cluster.resolve(TrafficWorkload.VPN_SERVER), DOWNLOAD_BYTES);
        cluster.covey("user update %s --limit %dB".formatted(USER, DOWNLOAD_BYTES));
    }

    @Override
    public void tick() {
        double start = cluster.clock.now();
        if (cluster.traffic.client.exitOf(ChaosCluster.SHORT, download + " -m 5") == 0) {
            servedAt = start;
        } else {
            refusedAt = start;
        }
    }

    @Override
    public void assertHealthy(double since) {
        JsonNode user = cluster.api("users/" + USER);
        assertThat(user.at("/status/state").asString()).as("%s", user).isEqualTo("limited");
        assertThat(user.path("usedBytes").asLong())
                .isGreaterThanOrEqualTo(user.path("dataLimitBytes").asLong());
        assertThat(refusedAt).as("the time of the last refusal").isGreaterThan(Math.max(since, servedAt));
    }

    @Override
    public void afterRecovery(ChaosTimeline timeline) {
        double raised = cluster.clock.now();
        long used = cluster.api("users/" + USER).path("usedBytes").asLong();
        cluster.covey("user update %s --limit %dB".formatted(USER, used + ALLOWANCE_BYTES));
        cluster.await("the user is served again", () -> assertThat(servedAt).isGreaterThan(raised));
    }

    @Override
    public List<ChaosFinding> findings(ChaosTimeline timeline) {
        return List.of();
    }
}
