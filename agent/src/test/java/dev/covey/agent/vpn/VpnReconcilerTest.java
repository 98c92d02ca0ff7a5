package dev.covey.agent.vpn;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.agent.platform.desired.DesiredState;
import dev.covey.agent.platform.desired.DesiredStateStore;
import dev.covey.agent.platform.desired.DesiredStateWriter;
import dev.covey.agent.platform.report.StatusReporter;
import dev.covey.agent.platform.time.ClusterTimeEstimate;
import dev.covey.agent.vpn.driver.VpnDriver;
import dev.covey.runtime.time.FakeClock;
import dev.covey.wire.SetHash;
import dev.covey.wire.UserCredentials;
import dev.covey.wire.v1.ChainItem;
import dev.covey.wire.v1.InboundItem;
import dev.covey.wire.v1.Item;
import dev.covey.wire.v1.ItemStatus;
import dev.covey.wire.v1.UserItem;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class VpnReconcilerTest {

    private static final long START_NANOS = 1_000_000_000;

    private final FakeClock clock = new FakeClock();
    private final DesiredState desired = new DesiredState();
    private final FakeVpn vpn = new FakeVpn();
    private final ClusterTimeEstimate time = new ClusterTimeEstimate(clock);
    private final StatusReporter report = new StatusReporter();
    private final FakeStore store = new FakeStore();
    private final DesiredStateWriter reconciler =
            new DesiredStateWriter(desired, store, time, report).followedBy(new VpnReconciler(vpn, time, report));
    private final Map<String, Item> items = new HashMap<>();

    @BeforeEach
    void begin() {
        time.synchronize(START_NANOS);
    }

    @Test
    void usersAreAdmittedOnlyToTheInboundsOfTheirRoutes() {
        want(inbound("a", 443, "r1"), inbound("b", 444, "r2"), inbound("c", 445, ""));
        want(user(1), user(2, "r1"), user(3, "r2", "r9"));
        step();
        assertThat(vpn.users)
                .isEqualTo(Map.of(
                        "a",
                                Map.of(
                                        1L,
                                        UserCredentials.forInbound("c1", "a"),
                                        2L,
                                        UserCredentials.forInbound("c2", "a")),
                        "b",
                                Map.of(
                                        1L,
                                        UserCredentials.forInbound("c1", "b"),
                                        3L,
                                        UserCredentials.forInbound("c3", "b")),
                        "c", Map.of(1L, UserCredentials.forInbound("c1", "c"))));
        assertThat(states()).containsValues(ItemStatus.State.ACTIVE).doesNotContainValue(ItemStatus.State.FAILED);
    }

    @Test
    void theProbeUserIsAdmittedAtAnOpenInboundAndStaysWhenUsersChange() {
        Item.Builder item = inbound("a", 443, "r1").toBuilder();
        want(item.build(), user(1));
        step();
        vpn.takeCalls();
        item.getInboundBuilder().setProbeCredential("probe");
        want(item.build());
        step();
        remove("user/1");
        step();
        assertThat(vpn.takeCalls()).containsExactly("admit a [0]", "expel a [1]");
    }

    @Test
    void aLaterHopAndAnEntryThatHasLostAHopAdmitNoUser() {
        Item.Builder entry = inbound("a", 443, "").toBuilder();
        Item.Builder hop = inbound("b-hop2", 444, "").toBuilder();
        hop.getInboundBuilder().getEgressBuilder().getChainBuilder().setCredential("previous");
        want(entry.build(), hop.build(), user(1));
        step();
        entry.getInboundBuilder().getEgressBuilder().setChain(ChainItem.getDefaultInstance());
        want(entry.build());
        step();
        want(user(2));
        step();

        assertThat(vpn.users).isEqualTo(Map.of("a", Map.of(), "b-hop2", Map.of(VpnDriver.HOP_USER, "previous")));
    }

    @Test
    void changingOneUserMakesOneDriverCallAndTouchesNoOtherUser() {
        want(inbound("a", 443, "r1"), user(1), user(2, "r1"));
        step();
        vpn.takeCalls();
        want(user(3));
        step();
        assertThat(vpn.takeCalls()).containsExactly("admit a [3]");
        remove("user/1");
        step();
        assertThat(vpn.takeCalls()).containsExactly("expel a [1]");
        want(user(2, "r2"));
        step();
        assertThat(vpn.takeCalls()).containsExactly("expel a [2]");
        step();
        assertThat(vpn.takeCalls()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void usersAreRemovedWhileTheChangeOfTheirInboundFails(boolean inRouting) {
        want(inbound("a", 443, "r1"), user(1), user(2), user(3));
        step();
        vpn.takenPorts.add(444);
        vpn.routingFails = inRouting;
        want(inbound("a", 444, "r1"));
        step();
        assertThat(states()).containsValue(ItemStatus.State.FAILED);

        remove("user/1");
        want(user(2, "r2"));
        step();

        assertThat(vpn.of("a")).containsOnlyKeys(3L);
    }

    @Test
    void aDeletedUserIsCutAtOnceAndLeavesTheDiskLater() {
        want(inbound("a", 443, ""), user(1), user(2));
        step();
        remove("user/1");
        store.outdated = true;

        Duration sleep = step();

        assertThat(vpn.of("a")).containsOnlyKeys(2L);
        assertThat(store.outdated).isTrue();
        assertThat(sleep).isEqualTo(Duration.ofMillis(5002));
        clock.advance(sleep);
        step();
        assertThat(store.outdated).isFalse();
    }

    @Test
    void anInboundThatMovesToAnotherRouteGetsThatRoutesUsers() {
        want(inbound("a", 443, "r1"), user(1, "r1"), user(2, "r2"));
        step();
        vpn.takeCalls();
        want(inbound("a", 443, "r2"));
        step();
        assertThat(vpn.takeCalls()).containsExactly("expel a [1]", "admit a [2]");
    }

    @Test
    void anOldCredentialIsRemovedBeforeTheNewOneIsAdded() {
        want(inbound("a", 443, ""), user(1));
        step();
        vpn.takeCalls();
        want(Item.newBuilder(user(1)).setUser(userItem(1).setNodeKey("new")).build());
        step();
        assertThat(vpn.takeCalls()).containsExactly("expel a [1]", "admit a [1]");
        assertThat(vpn.of("a")).containsEntry(1L, UserCredentials.forInbound("new", "a"));
    }

    @Test
    void usersWhoLoseAccessAreRemovedBeforeTheInboundIsReplaced() {
        want(inbound("a", 443, "r1"), user(1, "r1"), user(2, "r2"));
        step();
        vpn.takeCalls();
        want(inbound("a", 999, "r2"));
        step();
        assertThat(vpn.takeCalls()).containsExactly("expel a [1]", "admit a [2]", "open a [2]");
    }

    @Test
    void expiryIsEnforcedByClusterTimeWithoutMasters() {
        want(inbound("a", 443, ""), expiring(1, START_NANOS + 60_000), expiring(2, START_NANOS - 1), user(3));
        Duration sleep = step();
        assertThat(vpn.of("a")).containsOnlyKeys(1L, 3L);
        assertThat(sleep).isEqualTo(Duration.ofSeconds(60));

        clock.step(Duration.ofDays(1_000));
        step();
        assertThat(vpn.of("a")).containsOnlyKeys(1L, 3L);
        clock.advance(Duration.ofSeconds(60));
        step();
        assertThat(vpn.of("a")).containsOnlyKeys(3L);

        want(expiring(1, START_NANOS + 90_000));
        step();
        assertThat(vpn.of("a")).containsOnlyKeys(1L, 3L);
    }

    @Test
    void aUserExpiredByAWrongTimeEstimateReturnsAfterSynchronization() {
        want(inbound("a", 443, ""), expiring(1, START_NANOS + 60_000));
        clock.advance(Duration.ofMinutes(2));
        step();
        assertThat(vpn.of("a")).isEmpty();
        time.synchronize(START_NANOS + 1_000);
        step();
        assertThat(vpn.of("a")).containsOnlyKeys(1L);
        clock.advance(Duration.ofMinutes(1));
        step();
        assertThat(vpn.of("a")).isEmpty();
    }

    @Test
    void aWorkerThatBootsWithItsClockAYearAheadExpiresNoUser() {
        long wall = clock.millis();
        clock.step(Duration.ofDays(365));
        time.resume(new ClusterTimeEstimate.Mark(START_NANOS, wall));
        want(inbound("a", 443, ""), expiring(1, START_NANOS + 60_000));
        step();
        assertThat(vpn.of("a")).containsOnlyKeys(1L);
    }

    @Test
    void aRestartedCoreGetsAllInboundsAndUsersAgain() {
        want(inbound("a", 443, ""), user(1), user(2));
        step();
        vpn.takeCalls();
        vpn.die();
        step();
        assertThat(vpn.takeCalls()).containsExactly("open a [1, 2]");
    }

    @Test
    void aRunningCoreGetsOnlyTheDifference() {
        want(inbound("a", 443, ""), user(1), user(2));
        step();
        vpn.of("a").remove(2L);
        vpn.of("a").put(7L, "stranger");
        vpn.takeCalls();
        var next =
                new DesiredStateWriter(desired, store, time, report).followedBy(new VpnReconciler(vpn, time, report));
        desired.replace(Map.of(), SetHash.EMPTY);
        put();
        next.step(clock.nanos());
        assertThat(vpn.takeCalls()).containsExactly("expel a [7]", "admit a [2]");
    }

    @Test
    void aNodeThatServesNothingRunsNoCoreUnlessOneWasLeftBehind() {
        vpn.miss("There is no core.");
        step();
        assertThat(vpn.ensured).isFalse();
        vpn.mayHaveOrphanedCore = true;
        step();
        assertThat(vpn.ensured).isTrue();
    }

    @Test
    void withoutACoreEveryInboundFailsWithTheReason() {
        want(inbound("a", 443, ""), user(1));
        vpn.miss("There is no core. Install one.");
        assertThat(step()).isLessThan(Duration.ofSeconds(1));
        assertThat(status("inbound/a").getWhy()).isEqualTo("There is no core. Install one.");
        assertThat(status("inbound/a").getState()).isEqualTo(ItemStatus.State.FAILED);
    }

    @Test
    void anInvalidInboundFailsWithoutReachingTheCore() {
        want(
                Item.newBuilder(inbound("a", 443, ""))
                        .setInbound(inboundItem("a", 443, "").setProtocol("carrierPigeon"))
                        .build(),
                inbound("b", 444, ""),
                Item.newBuilder(inbound("c", 445, ""))
                        .setInbound(inboundItem("c", 445, "").setPrivateKey("short"))
                        .build());
        step();
        assertThat(vpn.takeCalls()).containsExactly("open b []");
        assertThat(states())
                .isEqualTo(Map.of(
                        "inbound/a",
                        ItemStatus.State.FAILED,
                        "inbound/b",
                        ItemStatus.State.ACTIVE,
                        "inbound/c",
                        ItemStatus.State.FAILED));
        assertThat(status("inbound/a").getWhy()).contains("carrierPigeon");
        assertThat(status("inbound/c").getWhy()).doesNotContain("short");
    }

    @Test
    void aFailedInboundIsRetriedWithBackoffAndBlocksNoOther() {
        vpn.takenPorts.add(443);
        want(inbound("a", 443, ""), inbound("b", 444, ""), user(1));
        step();
        assertThat(status("inbound/a").getWhy()).isEqualTo("Port 443 is taken.");
        assertThat(status("inbound/b").getState()).isEqualTo(ItemStatus.State.ACTIVE);
        for (int i = 0; i < 1_000; i++) {
            clock.advance(Duration.ofMillis(100));
            step();
        }
        assertThat(vpn.takeCalls()).filteredOn(c -> c.startsWith("open a")).hasSizeBetween(5, 15);

        vpn.takenPorts.clear();
        clock.advance(Duration.ofSeconds(30));
        step();
        assertThat(status("inbound/a").getState()).isEqualTo(ItemStatus.State.ACTIVE);
    }

    @Test
    void aRemovedInboundIsClosedBeforeAnotherTakesItsPort() {
        want(inbound("a", 443, ""));
        step();
        vpn.takeCalls();
        items.remove("inbound/a");
        want(inbound("b", 443, ""));
        step();
        assertThat(vpn.takeCalls()).containsExactly("close a", "open b []");
    }

    @Test
    void aDiskFailureRaisesAWarningAndUsersAreStillServed() {
        store.failing = true;
        want(inbound("a", 443, ""), user(1));
        step();
        assertThat(vpn.of("a")).containsOnlyKeys(1L);
        assertThat(report.current().getWarningsList()).anyMatch(w -> w.contains("disk is full"));
        store.failing = false;
        step();
        assertThat(store.saves).isEqualTo(1);
        assertThat(report.current().getWarningsList()).isEmpty();
    }

    private Duration step() {
        return reconciler.step(clock.nanos());
    }

    private void want(Item... wanted) {
        for (Item item : wanted) {
            items.put(item.getKey(), item);
        }
        put();
    }

    private void remove(String key) {
        items.remove(key);
        put();
    }

    private void put() {
        SetHash hash = SetHash.EMPTY;
        for (Item item : items.values()) {
            hash = hash.xor(SetHash.of(item));
        }
        assertThat(desired.replace(items, hash)).isTrue();
    }

    private Map<String, ItemStatus.State> states() {
        Map<String, ItemStatus.State> states = new HashMap<>();
        report.current().getItemsList().forEach(s -> states.put(s.getKey(), s.getState()));
        return states;
    }

    private ItemStatus status(String key) {
        return report.current().getItemsList().stream()
                .filter(s -> s.getKey().equals(key))
                .findFirst()
                .orElseThrow();
    }

    private static Item inbound(String id, int port, String route) {
        return Item.newBuilder()
                .setKey("inbound/" + id)
                .setInbound(inboundItem(id, port, route))
                .build();
    }

    private static InboundItem.Builder inboundItem(String id, int port, String route) {
        return InboundItem.newBuilder()
                .setId(id)
                .setGeneration(1)
                .setProtocol("vlessReality")
                .setPort(port)
                .setMasqueradeHost("www.example.com")
                .setMasqueradePort(443)
                .setPrivateKey("A".repeat(43))
                .addShortIds("ab12")
                .setRoute(route);
    }

    private static Item user(long number, String... routes) {
        return Item.newBuilder()
                .setKey("user/" + number)
                .setUser(userItem(number).addAllRoutes(List.of(routes)))
                .build();
    }

    private static Item expiring(long number, long at) {
        return Item.newBuilder()
                .setKey("user/" + number)
                .setUser(userItem(number).setExpiresAtMillis(at))
                .build();
    }

    private static UserItem.Builder userItem(long number) {
        return UserItem.newBuilder().setNumber(number).setNodeKey("c" + number);
    }

    private static final class FakeStore implements DesiredStateStore {
        boolean failing;
        boolean outdated;
        int saves;

        @Override
        public boolean damaged() {
            return false;
        }

        @Override
        public Optional<ClusterTimeEstimate.Mark> time() {
            return Optional.empty();
        }

        @Override
        public void save(DesiredState.Changes changes, ClusterTimeEstimate.Mark now) throws IOException {
            if (failing) {
                throw new IOException("the disk is full");
            }
            saves++;
        }

        @Override
        public boolean holdsOutdatedItems() {
            return outdated;
        }

        @Override
        public void rewrite(ClusterTimeEstimate.Mark now) {
            outdated = false;
        }

        @Override
        public void saveTime(ClusterTimeEstimate.Mark now) {}
    }
}
