package dev.covey.e2e.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.acceptance.TrafficClient;
import dev.covey.e2e.acceptance.TrafficLab;
import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.RunningProcess;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.OptionalDouble;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Twelve clients of a site behind a floating address, and two VPN apps whose users have data limits. */
final class TrafficWorkload implements ChaosWorkload {
    static final String VPN_SERVER = "w1";

    /** For each cut connection: what was under way, and what the server had not read from its counters yet. */
    private static final long BYTES_PER_CUT = 1_000_000;

    private final ChaosCluster cluster;
    private final TrafficLab lab;
    private @Nullable RunningProcess clients;
    private double markTime = -1;
    private int mark;
    private double roundStart;
    private long servedBeforeRound;

    /** What was served in rounds with a restore, which loses what was counted since its backup. */
    private long servedDuringRestores;

    TrafficWorkload(ChaosCluster cluster) {
        this.cluster = cluster;
        lab = cluster.traffic;
    }

    @Override
    public void start() {
        List<LabHost> servers = List.of(cluster.resolve(VPN_SERVER));
        lab.deploy(servers);
        lab.useFloatingAddress();
        lab.startApps(servers);
        cluster.await("the site is healthy", this::assertSiteIsHealthy);
        clients = cluster.machines.startClass(lab.client, TrafficClient.class, "");
    }

    private String output() {
        String output = clients == null ? "" : clients.output();
        return output.substring(0, output.lastIndexOf('\n') + 1);
    }

    @Override
    public void assertHealthy(double since) {
        if (since > markTime) {
            markTime = since;
            mark = output().length();
        }
        assertSiteIsHealthy();
        assertThat(output().substring(mark)
                        .lines()
                        .filter(line -> line.endsWith(" ok"))
                        .distinct())
                .contains("keep-alive ok", "close ok", "slow ok", "xray ok", "sing-box ok");
    }

    private void assertSiteIsHealthy() {
        JsonNode web = lab.web();
        assertThat(web.path("healthy").asInt()).as("healthy instances").isGreaterThanOrEqualTo(3);
        assertThat(web.at("/floating/heldBy").size())
                .as("holders of the floating address")
                .isOne();
        assertThat(lab.offeredBalancers()).as("load balancers").hasSize(2);
    }

    @Override
    public void afterRecovery(ChaosTimeline timeline) {
        long served = lab.bytesServed();
        double now = cluster.clock.now();
        if (timeline.during(roundStart, now).anyMatch(entry -> entry.is(StepKind.RESTORE))) {
            servedDuringRestores += served - servedBeforeRound + BYTES_PER_CUT;
        }
        roundStart = now;
        servedBeforeRound = served;
    }

    @Override
    public void finish(ChaosTimeline timeline) {
        try {
            lab.stop(Objects.requireNonNull(clients));
            checkByteCounts(timeline);
        } finally {
            cluster.covey("cluster delete web --yes");
            cluster.covey("inbound delete %s --yes".formatted(VPN_SERVER));
        }
    }

    /** The counts are exact unless a connection was cut or the cluster was restored. */
    private void checkByteCounts(ChaosTimeline timeline) {
        long served = lab.bytesServed();
        long cuts = failures().stream().filter(TrafficChecker.Failure::vpn).count();
        long slack = cuts == 0
                ? 0
                : BYTES_PER_CUT
                        * Math.min(
                                cuts,
                                4 * timeline.during(0, cluster.clock.now()).count());

        cluster.await(
                "all bytes are counted once",
                Duration.ofSeconds(45),
                () -> assertThat(lab.bytesCounted()).isBetween(served - slack - servedDuringRestores, served + slack));
        cluster.log("%,d requests and downloads, of which %d failed; %,d bytes served, %,d counted"
                .formatted(output().lines().count(), failures().size(), served, lab.bytesCounted()));
    }

    /** Returns how all requests have ended, in their order. */
    List<SilenceChecker.ProbeResult> results() {
        return output().lines()
                .map(line -> line.split(" ", 4))
                .filter(fields -> fields.length == 4
                        ? fields[3].startsWith("failed")
                        : fields.length == 2 && fields[1].equals("ok"))
                .map(fields -> new SilenceChecker.ProbeResult(
                        fields[0],
                        fields.length == 2
                                ? OptionalDouble.empty()
                                : OptionalDouble.of(cluster.clock.ofNanos(Long.parseLong(fields[2])))))
                .toList();
    }

    private List<TrafficChecker.Failure> failures() {
        return output().lines()
                .map(line -> line.split(" ", 4))
                .filter(fields -> fields.length == 4 && fields[3].startsWith("failed"))
                .map(fields -> new TrafficChecker.Failure(
                        fields[0].equals("xray") || fields[0].equals("sing-box"),
                        cluster.clock.ofNanos(Long.parseLong(fields[1])),
                        cluster.clock.ofNanos(Long.parseLong(fields[2])),
                        "A request of the kind '%s' %s".formatted(fields[0], fields[3])))
                .toList();
    }

    @Override
    public List<ChaosFinding> findings(ChaosTimeline timeline) {
        return TrafficChecker.check(failures(), VPN_SERVER, timeline);
    }
}
