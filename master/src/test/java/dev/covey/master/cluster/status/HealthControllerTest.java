package dev.covey.master.cluster.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.cluster.membership.ObservedNode;
import dev.covey.master.platform.capacity.StoreCapacity;
import dev.covey.master.platform.health.HealthRule;
import dev.covey.master.platform.metrics.ClusterMetrics;
import dev.covey.master.platform.metrics.NodeMetrics;
import dev.covey.master.platform.version.FeatureLevel;
import dev.covey.master.wiring.AllProducts;
import dev.covey.model.Kind;
import dev.covey.model.catalog.KindCatalog;
import dev.covey.model.cluster.AcmeSettings;
import dev.covey.model.cluster.BackupSchedule;
import dev.covey.model.cluster.ClusterStatus;
import dev.covey.model.cluster.ClusterStatus.State;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.EventSpec;
import dev.covey.model.cluster.OperationSpec;
import dev.covey.model.cluster.OperationStatus;
import dev.covey.model.cluster.nodes.NodeLink;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.storage.VolumeSpec;
import dev.covey.model.guests.storage.VolumeStatus;
import dev.covey.model.net.HostPort;
import dev.covey.model.vpn.InboundStatus;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.clustertime.ClockJump;
import dev.covey.runtime.control.EngineFixture;
import dev.covey.runtime.quorum.MemberHealth;
import dev.covey.runtime.quorum.PeerSpec;
import dev.covey.runtime.quorum.QuorumMember;
import dev.covey.runtime.quorum.QuorumView;
import dev.covey.runtime.quorum.VotingRole;
import dev.covey.runtime.resource.ResourceSeeder;
import dev.covey.runtime.resource.TransactionBuilder;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class HealthControllerTest {
    private List<String> voters = List.of("m1");
    private List<String> unreachable = List.of();
    private List<NodeMetrics> metrics = List.of();
    private Optional<ClockJump> jump = Optional.empty();
    private final List<HealthRule> rules = AllProducts.DEFAULT.healthRules(new LeaderHealth() {
        @Override
        public List<NodeMetrics> metrics() {
            return metrics;
        }

        @Override
        public QuorumView quorum() {
            return group();
        }

        @Override
        public Optional<ClockJump> jump() {
            return jump;
        }
    });
    private final EngineFixture bench = new EngineFixture(new HealthController(rules, new ClusterMetrics()));

    private QuorumView group() {
        List<QuorumMember> members = Stream.of("m1", "m2", "m3")
                .map(id -> new QuorumMember(
                        PeerSpec.of(id, new HostPort("h", 1)),
                        voters.contains(id) ? VotingRole.VOTER : VotingRole.LEARNER,
                        false,
                        OptionalLong.empty(),
                        Optional.empty(),
                        unreachable.contains(id) ? MemberHealth.UNREACHABLE : MemberHealth.REACHABLE))
                .toList();
        return new QuorumView("m1", Optional.of("m1"), 1, 1, 1, members, false);
    }

    @BeforeEach
    void aClusterWithOneMaster() {
        bench.seed.cluster("c").node("m1", NodeRole.MASTER);
        bench.settle();
    }

    @Test
    void everyKindSaysHowItCanFail() {
        assertThat(rules.stream().map(rule -> rule.kind().word()).distinct())
                .as("add a HealthRule to the product's healthRules")
                .containsExactlyInAnyOrderElementsOf(
                        KindCatalog.ALL.stream().map(Kind::word).toList());
    }

    private void node(String id, NodeStatus.State state) {
        bench.seed.status(CoreKinds.NODE, id, new NodeStatus(state, Instant.EPOCH, "", "", List.of()));
        bench.settle();
    }

    private ClusterStatus status() {
        return bench.resources().require(CoreKinds.OWN_CLUSTER, "c").status().orElseThrow();
    }

    private void inbound(InboundStatus.State state, InboundStatus.Reason reason) {
        bench.seed.status(VpnKinds.INBOUND, "i1", new InboundStatus(state, "Cause.", 1, Optional.of(reason)));
        bench.pass(Duration.ofSeconds(6));
    }

    @Test
    void theSmallestMasterSetsTheCapacityAndEachLevelRaisesOneAlarm() {
        bench.seed.node("m2", NodeRole.MASTER).node("m3", NodeRole.MASTER).node("w1", NodeRole.WORKER);
        heap("m1", 500 << 20);
        heap("m2", 83 << 20);
        heap("w1", 1 << 20);
        StoreCapacity capacity = StoreCapacity.of(bench.store.view()).orElseThrow();
        assertThat(capacity).isEqualTo(new StoreCapacity("m2", 83 << 20));

        assertThat(warningAt(65, capacity)).isEmpty();
        assertThat(warningAt(70, capacity)).contains("70 % full", "'m2'");
        assertThat(warningAt(67, capacity)).contains("70 % full");
        assertThat(warningAt(80, capacity)).contains("70 % full");
        assertThat(warningAt(100, capacity)).contains("refuses new data");
        assertThat(warningAt(50, capacity)).isEmpty();
        assertThat(bench.resources().list(CoreKinds.EVENT))
                .filteredOn(event -> event.spec().severity() == EventSpec.Severity.ALARM)
                .hasSize(2);
    }

    @Test
    void aWarningNamesWhatWaitsForFinalizingOnceAllNodesAreUpgraded() {
        bench.seed.node("w1", NodeRole.WORKER);
        runs("m1", "0.3.0");
        runs("w1", "0.2.0");
        assertThat(status().warnings()).isEmpty();

        runs("w1", "0.3.0");
        assertThat(status().warnings())
                .singleElement()
                .asString()
                .contains("covey upgrade finalize", FeatureLevel.latest().features());

        TransactionBuilder level = new TransactionBuilder(bench.store.view());
        FeatureLevel.latest().addTo(level);
        bench.seed.commit(level);
        bench.pass(Duration.ofSeconds(6));
        assertThat(status().warnings()).isEmpty();
    }

    private void runs(String node, String version) {
        bench.seed.status(
                CoreKinds.NODE, node, new NodeStatus(NodeStatus.State.READY, Instant.EPOCH, "", version, List.of()));
        bench.settle();
    }

    private void heap(String node, long bytes) {
        var capacity = new ObservedNode.Capacity(
                1, 1, 1, false, false, false, "", Optional.empty(), Optional.of(bytes), Optional.empty());
        var report = new ObservedNode("", List.of(), Optional.of(capacity));
        bench.seed.commit(new TransactionBuilder(bench.store.view()).addAll(List.of(), List.of(report.put(node))));
        bench.pass(Duration.ofSeconds(6));
    }

    private String warningAt(int percent, StoreCapacity capacity) {
        byte[] filler = new byte[Math.toIntExact(capacity.limitBytes() * percent / 100)];
        bench.seed.commit(new TransactionBuilder(bench.store.view()).put("x/filler/1", filler));
        bench.pass(Duration.ofSeconds(6));
        return Stream.concat(Stream.of(status().why()), status().warnings().stream())
                .filter(text -> text.contains("database"))
                .findFirst()
                .orElse("");
    }

    @Test
    void anInboundThatFailsItsProbesDegradesTheCluster() {
        node("m1", NodeStatus.State.READY);
        bench.seed.inbound("i1", "m1", "");
        inbound(InboundStatus.State.UNAVAILABLE, InboundStatus.Reason.UNREACHABLE);
        assertThat(status().state()).isEqualTo(State.DEGRADED);
        assertThat(status().why()).isEqualTo("Inbound 'i1' is not offered to users. Cause.");
        inbound(InboundStatus.State.ACTIVE, InboundStatus.Reason.SUSPECT);
        assertThat(status().why()).isEqualTo("Inbound 'i1' is probably unreachable. Cause.");
    }

    @Test
    void theClusterIsProvisioningUntilANodeIsReadyAndDegradedWhileOneIsLost() {
        assertThat(status().state()).isEqualTo(State.PROVISIONING);

        node("m1", NodeStatus.State.READY);
        assertThat(status()).isEqualTo(new ClusterStatus(State.ACTIVE, "", List.of()));

        bench.seed.node("w1", NodeRole.WORKER);
        node("w1", NodeStatus.State.LOST);
        assertThat(status().state()).isEqualTo(State.DEGRADED);
        assertThat(status().why()).startsWith("Node 'w1' is lost.");

        bench.seed.node("w2", NodeRole.WORKER);
        node("w2", NodeStatus.State.LOST);
        assertThat(status().why()).endsWith("There is 1 more fault.");
    }

    @Test
    void aNonVotingSecondMasterAndAnEvenVoteCountRaiseWarnings() {
        node("m1", NodeStatus.State.READY);
        bench.seed.node("m2", NodeRole.MASTER);
        bench.settle();
        assertThat(status().warnings()).singleElement().asString().contains("stands by");

        voters = List.of("m1", "m2");
        bench.pass(Duration.ofSeconds(6));
        assertThat(status().warnings()).singleElement().asString().contains("even number");
        assertThat(status().state()).isEqualTo(State.ACTIVE);
    }

    @Test
    void aWitnessBesideASingleMasterWaitsForASecondOne() {
        node("m1", NodeStatus.State.READY);
        bench.seed.node("v1", NodeRole.WITNESS);
        bench.settle();
        assertThat(status().warnings()).singleElement().asString().contains("add a second master");
    }

    @Test
    void aMajorityInOneZoneIsAWarningAndAnUnreachableVoterAFault() {
        voters = List.of("m1", "m2", "m3");
        bench.seed.node("m2", NodeRole.MASTER).node("m3", NodeRole.MASTER);
        for (String master : voters) {
            zone(master, master.equals("m3") ? "b" : "a");
            node(master, NodeStatus.State.READY);
        }
        bench.pass(Duration.ofSeconds(6));
        assertThat(status().warnings()).containsExactly("2 of 3 votes are in zone 'a': losing that zone loses quorum.");

        zone("m2", "c");
        bench.settle();
        assertThat(status().warnings()).isEmpty();

        voters.forEach(master -> node(master, NodeStatus.State.LOST));
        assertThat(status().warnings()).as("heartbeats say nothing about votes").isEmpty();

        voters.forEach(master -> node(master, NodeStatus.State.READY));
        unreachable = List.of("m2");
        bench.pass(Duration.ofSeconds(30));
        assertThat(status().why())
                .startsWith(
                        "2 of 3 votes are available: the cluster survives no further loss. The vote of 'm2' is missing.");
    }

    private void zone(String node, String zone) {
        bench.seed.change(
                CoreKinds.NODE,
                node,
                was -> new NodeSpec(
                        was.roles(),
                        zone,
                        was.links(),
                        was.publicAddress(),
                        was.ports(),
                        was.keyPin(),
                        was.availability(),
                        was.coefficientMilli()));
    }

    @Test
    void aClockJumpDegradesTheClusterAndIsWrittenOnce() {
        node("m1", NodeStatus.State.READY);
        Instant now = bench.clock.instant();
        jump = Optional.of(new ClockJump(now, now, "stepped by 24 h"));
        bench.pass(Duration.ofSeconds(6));
        long before = bench.store.view().revision();
        jump = Optional.of(new ClockJump(now, now, "stepped by 25 h"));
        bench.pass(Duration.ofSeconds(60));

        assertThat(status().state()).isEqualTo(State.DEGRADED);
        assertThat(status().why()).contains("24 h");
        assertThat(bench.store.view().revision()).isEqualTo(before);

        jump = Optional.empty();
        bench.pass(Duration.ofSeconds(6));
        assertThat(status().state()).isEqualTo(State.ACTIVE);
    }

    @Test
    void failedAndOverdueBackupsRaiseWarnings() {
        Instant since = bench.clock.instant();
        BackupSchedule daily = new BackupSchedule(
                since,
                "/b",
                24,
                7,
                ResourceSeeder.sealed("iron"),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
        bench.seed.change(CoreKinds.OWN_CLUSTER, "c", spec -> spec.with(daily));
        bench.seed.create("o", OperationSpec.of(BackupSchedule.OPERATION, "/b", "x", Map.of()));
        bench.seed.status(
                CoreKinds.OPERATION,
                "o",
                new OperationStatus(OperationStatus.State.FAILED, 1, List.of(), List.of(), "No room."));
        bench.pass(Duration.ofSeconds(10));
        assertThat(status().warnings()).contains("The last backup failed. No room.");
        assertThat(bench.resources().list(CoreKinds.EVENT))
                .anyMatch(event -> event.spec().text().contains("No room."));
        bench.clock.advance(Duration.ofHours(49));
        bench.pass(Duration.ofSeconds(10));
        assertThat(status().warnings())
                .contains("No backup has succeeded since %s.".formatted(since.truncatedTo(ChronoUnit.SECONDS)));
    }

    @Test
    void aFailedCertificateOrderRaisesAWarningUntilAcmeIsDisabled() {
        AcmeSettings settings = new AcmeSettings("https://ca.example/dir", "", bench.clock.instant());
        bench.seed.change(CoreKinds.OWN_CLUSTER, "c", spec -> spec.withAcme(Optional.of(settings)));
        bench.seed.create("o", OperationSpec.of(AcmeSettings.OPERATION, "m1", "x", Map.of()));
        bench.seed.status(
                CoreKinds.OPERATION,
                "o",
                new OperationStatus(OperationStatus.State.FAILED, 1, List.of(), List.of(), "Port 80 is shut."));
        bench.pass(Duration.ofSeconds(10));
        String warning = "The last order of a public certificate failed. Port 80 is shut.";
        assertThat(status().warnings()).contains(warning);
        bench.seed.change(CoreKinds.OWN_CLUSTER, "c", spec -> spec.withAcme(Optional.empty()));
        bench.pass(Duration.ofSeconds(10));
        assertThat(status().warnings()).doesNotContain(warning);
    }

    @Test
    void aDeadLinkIsOneAlarmAcrossFailoversAndOneNoticeWhenItIsBack() {
        bench.seed.node("m2", NodeRole.MASTER);
        for (String id : List.of("m1", "m2")) {
            List<NodeLink> links = List.of(new NodeLink(0, id + ".a", 9), new NodeLink(1, id + ".b", 0));
            bench.seed.change(
                    CoreKinds.NODE,
                    id,
                    was -> new NodeSpec(
                            was.roles(),
                            "",
                            links,
                            was.publicAddress(),
                            was.ports(),
                            was.keyPin(),
                            was.availability(),
                            was.coefficientMilli()));
        }
        metrics = List.of(sees("m1", "m2", false, false));
        bench.pass(Duration.ofSeconds(20));
        assertThat(linkEvents()).as("a dead master is no dead link").isEmpty();

        metrics = List.of(sees("m1", "m2", false, true));
        bench.pass(Duration.ofSeconds(11));
        metrics = List.of();
        bench.newTerm();
        bench.pass(Duration.ofSeconds(6));
        metrics = List.of(sees("m1", "m2", false, true), sees("m2", "m1", false, true));
        bench.pass(Duration.ofSeconds(30));
        assertThat(status().warnings())
                .anyMatch(text -> text.startsWith("link0 is down, link1 is in use to reach 'm1', 'm2'."));

        metrics = List.of(sees("m1", "m2", true, true), sees("m2", "m1", true, true));
        bench.pass(Duration.ofSeconds(30));
        assertThat(linkEvents()).containsExactly("ALARM link_down", "NOTICE link_up");
        assertThat(status().warnings()).noneMatch(text -> text.contains("link0"));
    }

    private List<String> linkEvents() {
        return bench.resources().list(CoreKinds.EVENT).stream()
                .map(event -> event.spec())
                .filter(event -> event.text().contains("link0"))
                .map(event -> event.severity().name() + " " + event.reason())
                .toList();
    }

    private static NodeMetrics sees(String node, String master, boolean link0, boolean link1) {
        var links = List.of(
                new NodeMetrics.LinkMetrics(master, master + ".a", link0, link0, 0, 0),
                new NodeMetrics.LinkMetrics(master, master + ".b", link1, !link0, 0, 0));
        return new NodeMetrics(
                node,
                0,
                0,
                0,
                0,
                0,
                0,
                0,
                0,
                Instant.EPOCH,
                Optional.empty(),
                List.of(),
                links,
                List.of(),
                List.of(),
                List.of(),
                Optional.empty());
    }

    @Test
    void aDegradedVolumeDegradesTheCluster() {
        var location = new VolumeStatus.Location("m1", "data-0", true, false, "", 0, 0, 1);
        bench.seed
                .create("data", VolumeSpec.of(1, "", new VolumeSpec.Origin("m1", "", "")))
                .status(
                        GuestKinds.VOLUME,
                        "data",
                        new VolumeStatus(
                                VolumeStatus.State.DEGRADED,
                                "Why.",
                                1,
                                location,
                                Optional.empty(),
                                Optional.empty(),
                                Optional.empty()))
                .status(
                        CoreKinds.NODE,
                        "m1",
                        new NodeStatus(NodeStatus.State.READY, bench.clock.instant(), "", "1", List.of()));
        bench.pass(Duration.ofSeconds(6));
        ClusterStatus status = bench.resources().needOwnCluster().status().orElseThrow();
        assertThat(status.state()).isEqualTo(ClusterStatus.State.DEGRADED);
        assertThat(status.why()).isEqualTo("Volume 'data' is degraded. Why.");
    }
}
