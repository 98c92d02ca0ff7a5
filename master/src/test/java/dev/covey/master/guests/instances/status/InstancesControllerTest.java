package dev.covey.master.guests.instances.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.cluster.membership.ObservedNode;
import dev.covey.master.guests.migration.MigrationArbiter;
import dev.covey.master.platform.metrics.NodeLiveness;
import dev.covey.model.ReportedState;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.guests.FlavorSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceClass;
import dev.covey.model.guests.InstanceExit;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.InstanceStatus.State;
import dev.covey.model.guests.LaunchSettings;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.model.guests.storage.ImageSpec;
import dev.covey.model.json.EnumNames;
import dev.covey.runtime.control.EngineFixture;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.RowMutation;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class InstancesControllerTest {

    private static final long GIBIBYTE = 1L << 30;

    private final Map<String, Long> beats = new HashMap<>();
    private final Map<String, Long> standIns = new HashMap<>();
    private final NodeLiveness heard = new NodeLiveness() {
        @Override
        public long since() {
            return 0;
        }

        @Override
        public Optional<Long> lastHeard(String node) {
            return Optional.ofNullable(beats.get(node));
        }

        @Override
        public Optional<Long> lastTwoWayContact(String node) {
            return lastHeard(node);
        }

        @Override
        public Optional<Long> lastLeaseRenewal(String node) {
            return Optional.ofNullable(standIns.get(node)).or(() -> lastHeard(node));
        }

        @Override
        public Optional<Duration> clockOffset(String node) {
            return Optional.empty();
        }
    };

    private final EngineFixture bench = new EngineFixture(new InstancesController(heard, new MigrationArbiter()));

    @BeforeEach
    void begin() {
        bench.seed.create("image", new ImageSpec("a".repeat(64), 1, ImageSpec.Layout.ROOT, true));
        bench.seed.create("small", new FlavorSpec(1000, GIBIBYTE, 0));
    }

    private void worker(String id) {
        bench.seed.node(id, NodeRole.WORKER);
        node(id, NodeStatus.State.READY);
        put(new ObservedNode(
                        "1",
                        List.of(),
                        Optional.of(new ObservedNode.Capacity(
                                2000,
                                4 * GIBIBYTE,
                                10 * GIBIBYTE,
                                true,
                                true,
                                false,
                                "",
                                Optional.empty(),
                                Optional.empty(),
                                Optional.empty())))
                .put(id));
    }

    private void node(String id, NodeStatus.State state) {
        bench.seed.status(CoreKinds.NODE, id, new NodeStatus(state, bench.clock.instant(), "", "1", List.of()));
        bench.settle();
    }

    private void put(RowMutation mutation) {
        bench.seed.commit(new TransactionBuilder(bench.store.view()).put((RowMutation.Put) mutation));
        bench.settle();
    }

    private void instance(String id) {
        instance(id, InstanceClass.KEEP);
    }

    private void instance(String id, InstanceClass kind) {
        instance(id, kind, InstanceSpec.Placement.NONE);
    }

    private void instance(String id, InstanceClass kind, InstanceSpec.Placement placement) {
        bench.seed.create(
                id,
                new WorkerInstanceSpec(
                        "image", "small", true, List.of(), Map.of(), List.of(), placement, kind, LaunchSettings.NONE));
        bench.settle();
    }

    private InstanceStatus status(String id) {
        return bench.resources().require(GuestKinds.INSTANCE, id).status().orElseThrow();
    }

    @Test
    void anInstanceIsPendingUntilAWorkerIsAvailable() {
        instance("a");
        assertThat(status("a").why()).isEqualTo("There is no worker.");
        worker("w");
        assertThat(status("a")).isEqualTo(new InstanceStatus(State.PENDING, "w", ""));
        put(new ObservedInstance("w", ReportedState.ACTIVE, "").put("a"));
        assertThat(status("a").state()).isEqualTo(State.RUNNING);
    }

    @Test
    void byDefaultAnInstanceStaysOnItsLostWorker() {
        worker("w");
        instance("a");
        put(new ObservedInstance("w", ReportedState.ACTIVE, "").put("a"));
        worker("v");
        node("w", NodeStatus.State.LOST);
        assertThat(status("a").state()).isEqualTo(State.UNREACHABLE);
        assertThat(status("a").node()).isEqualTo("w");
        node("w", NodeStatus.State.READY);
        assertThat(status("a").state()).isEqualTo(State.RUNNING);
    }

    @Test
    void repeatedFailuresRaiseOneEvent() {
        worker("w");
        instance("a");
        put(new ObservedInstance("w", ReportedState.FAILED, "It ended with code 1.").put("a"));
        put(new ObservedInstance("w", ReportedState.FAILED, "It ended with code 2.").put("a"));
        assertThat(bench.resources().list(CoreKinds.EVENT))
                .singleElement()
                .satisfies(event -> assertThat(event.spec().text()).contains("code 1"));
    }

    @Test
    void anExitRaisesAnEventAndStaysInTheStatus() {
        InstanceExit exit = new InstanceExit(
                Instant.EPOCH, InstanceExit.ExitReason.OUT_OF_MEMORY, Optional.of(137), "It ran out of memory.");
        worker("w");
        instance("a");
        put(new ObservedInstance("w", ReportedState.STOPPED, "", Optional.empty(), Optional.empty(), Optional.of(exit))
                .put("a"));
        put(new ObservedInstance("w", ReportedState.ACTIVE, "").put("a"));

        assertThat(status("a").state()).isEqualTo(State.RUNNING);
        assertThat(status("a").lastExit()).contains(exit);
        assertThat(bench.resources().list(CoreKinds.EVENT))
                .singleElement()
                .satisfies(event ->
                        assertThat(event.spec().text()).isEqualTo("Instance 'a' has ended. It ran out of memory."));
    }

    @Test
    void aCrashLoopRaisesOneEventInFifteenMinutesAlsoUnderANewMaster() {
        worker("w");
        instance("a");
        for (int minute = 0; minute < 20; minute++) {
            exit("a", 1);
            bench.pass(Duration.ofMinutes(1)).newTerm();
        }

        assertThat(bench.resources().list(CoreKinds.EVENT)).hasSize(2);
    }

    @Test
    void eachStopForALapsedLeaseRaisesAnEvent() {
        worker("w");
        instance("a");
        for (int minute = 0; minute < 3; minute++) {
            var exit = new InstanceExit(bench.time.now(), InstanceExit.ExitReason.LEASE_EXPIRED, Optional.empty(), "");
            put(new ObservedInstance(
                            "w", ReportedState.ACTIVE, "", Optional.empty(), Optional.empty(), Optional.of(exit))
                    .put("a"));
            bench.pass(Duration.ofMinutes(1));
        }

        assertThat(bench.resources().list(CoreKinds.EVENT)).hasSize(3);
    }

    @Test
    void aCrashIsReportedAgainAfterACleanExitOfTheSameInstance() {
        worker("w");
        instance("a");
        instance("b");
        exit("a", 1);
        exit("b", 0);
        exit("a", 1);
        exit("a", 2);
        exit("a", 0);
        exit("a", 1);

        assertThat(bench.resources().list(CoreKinds.EVENT))
                .map(event -> event.spec().text().replace(" has ended. Code", ""))
                .containsExactly(
                        "Instance 'a' 1", "Instance 'b' 0", "Instance 'a' 2", "Instance 'a' 0", "Instance 'a' 1");
    }

    private void exit(String instance, int code) {
        bench.pass(Duration.ofSeconds(1));
        var exit = Optional.of(
                new InstanceExit(bench.time.now(), InstanceExit.ExitReason.EXITED, Optional.of(code), "Code " + code));
        put(new ObservedInstance("w", ReportedState.ACTIVE, "", Optional.empty(), Optional.empty(), exit)
                .put(instance));
        assertThat(status(instance).lastExit()).isEqualTo(exit);
    }

    @Test
    void aHundredInstancesAreAllPlaced() {
        for (int i = 0; i < 60; i++) {
            worker("w" + i);
        }
        for (int i = 0; i < 100; i++) {
            bench.seed.create(
                    "i" + i,
                    new WorkerInstanceSpec(
                            "image",
                            "small",
                            true,
                            List.of(),
                            Map.of(),
                            List.of(),
                            InstanceSpec.Placement.NONE,
                            InstanceClass.KEEP,
                            LaunchSettings.NONE));
        }
        bench.pass(Duration.ofSeconds(10));
        assertThat(bench.resources().list(GuestKinds.INSTANCE))
                .allSatisfy(i -> assertThat(i.status().orElseThrow().node()).isNotEmpty());
    }

    /** Time passes, in which some workers are heard from. */
    private void pass(int seconds, String... workers) {
        for (int i = 0; i < seconds * 2; i++) {
            List.of(workers).forEach(worker -> beats.put(worker, bench.clock.nanos()));
            bench.pass(Duration.ofMillis(500));
        }
    }

    @Test
    void aSingletonIsWithdrawnBeforeItIsRescheduled() {
        worker("w");
        instance("a", InstanceClass.SINGLETON);
        bench.seed.change(
                GuestKinds.WORKER_INSTANCE,
                "a",
                spec -> spec.with(spec.options().withDisposableDisk(true)));
        put(new ObservedInstance("w", ReportedState.ACTIVE, "").put("a"));
        worker("v");
        pass(20, "w", "v");
        assertThat(status("a")).isEqualTo(new InstanceStatus(State.RUNNING, "w", ""));
        pass(20, "v");
        assertThat(status("a").state()).isEqualTo(State.RUNNING);
        pass(2, "v");
        assertThat(status("a").state()).isEqualTo(State.UNREACHABLE);
        assertThat(status("a").node()).isEqualTo("w");
        pass(2, "v");
        assertThat(status("a").node()).isEqualTo("w");
        pass(1, "v");
        assertThat(status("a")).isEqualTo(new InstanceStatus(State.PENDING, "v", "", "w"));
        put(new ObservedInstance("w", ReportedState.ACTIVE, "").put("a"));
        assertThat(status("a").state()).as("what the old one says").isEqualTo(State.PENDING);
    }

    @Test
    void aSingletonStaysUntilTheLastLeaseOfAStandInHasRunOut() {
        worker("w");
        instance("a", InstanceClass.SINGLETON);
        bench.seed.change(
                GuestKinds.WORKER_INSTANCE,
                "a",
                spec -> spec.with(spec.options().withDisposableDisk(true)));
        put(new ObservedInstance("w", ReportedState.ACTIVE, "").put("a"));
        worker("v");
        pass(20, "w", "v");
        for (int i = 0; i < 12; i++) {
            pass(5, "v");
            standIns.put("w", bench.clock.nanos());
        }
        assertThat(status("a").state()).isEqualTo(State.RUNNING);
        assertThat(status("a").why()).contains("agent is down");
        pass(24, "v");
        assertThat(status("a").node()).isEqualTo("w");
        pass(2, "v");
        assertThat(status("a").node()).isEqualTo("v");
    }

    private void availability(String worker, NodeSpec.Availability now) {
        bench.seed.change(CoreKinds.NODE, worker, spec -> spec.withAvailability(now));
        bench.settle();
    }

    @Test
    void drainingAWorkerReschedulesOnlyReplicas() {
        worker("w");
        instance("one", InstanceClass.SINGLETON);
        instance("many", InstanceClass.REPLICA);
        instance("stays", InstanceClass.KEEP);
        List.of("one", "many", "stays").forEach(id -> put(new ObservedInstance("w", ReportedState.ACTIVE, "").put(id)));
        availability("w", NodeSpec.Availability.DRAINED);
        assertThat(status("many").state()).as("nobody else can take it").isEqualTo(State.RUNNING);
        worker("v");
        pass(1, "w", "v");
        assertThat(status("many").node()).isEqualTo("v");
        assertThat(status("stays").node()).isEqualTo("w");
        assertThat(status("one").state()).as("it is left to a migration").isEqualTo(State.RUNNING);
    }

    @Test
    void aFailingSingletonThatHasRunStaysWithItsDisk() {
        worker("w");
        instance("one", InstanceClass.SINGLETON);
        put(new ObservedInstance("w", ReportedState.UNSTARTABLE, "Its port is taken.").put("one"));
        pass(35, "w");
        put(new ObservedInstance("w", ReportedState.FAILED, "It ended.").put("one"));
        worker("v");

        pass(180, "w", "v");

        assertThat(status("one"))
                .extracting(InstanceStatus::node, InstanceStatus::state)
                .containsExactly("w", State.FAILED);
    }

    @Test
    void aSingletonThatCannotStartMovesOnlyAfterTheLongestLeaseThatItsWorkerHasHad() {
        worker("w");
        instance("one", InstanceClass.SINGLETON);
        worker("v");
        put(new RecordedLease(60_000).write("w"));
        put(new ObservedInstance("w", ReportedState.UNSTARTABLE, "Its port is taken.").put("one"));
        pass(35, "w", "v");
        assertThat(status("one").state()).isEqualTo(State.MOVING);

        put(new RecordedLease(8_000).write("w"));
        pass(45, "w", "v");
        assertThat(status("one").node()).as("it may still have time there").isEqualTo("w");
        pass(25, "w", "v");
        assertThat(status("one").node()).isEqualTo("v");
    }

    @Test
    void anInstanceReturnsToItsPreferredWorker() {
        worker("a");
        worker("w");
        instance("i", InstanceClass.REPLICA, new InstanceSpec.Placement("", "", "", "", "w"));
        assertThat(status("i").node()).isEqualTo("w");
        availability("w", NodeSpec.Availability.DRAINED);
        pass(1, "a", "w");
        assertThat(status("i").node()).isEqualTo("a");
        availability("w", NodeSpec.Availability.ACTIVE);
        pass(1, "a", "w");
        assertThat(status("i").node()).isEqualTo("w");
    }

    @Test
    void aFailingReplicaIsTriedOnALimitedNumberOfWorkers() {
        worker("u");
        instance("a", InstanceClass.REPLICA);
        instance("kept", InstanceClass.KEEP);
        List<String> workers = List.of("v", "w", "x", "y", "z");
        workers.forEach(this::worker);
        List<String> tried = new ArrayList<>();
        for (int i = 0; i < 6; i++) {
            tried.add(status("a").node());
            put(new ObservedInstance(tried.getLast(), ReportedState.FAILED, "It ended.").put("a"));
            put(new ObservedInstance("u", ReportedState.FAILED, "It ended.").put("kept"));
            pass(45, "u", "v", "w", "x", "y", "z");
            assertThat(status("a").node()).as("it may run yet").isEqualTo(tried.getLast());
            pass(30, "u", "v", "w", "x", "y", "z");
        }
        assertThat(tried.subList(0, 4)).doesNotHaveDuplicates();
        assertThat(tried.subList(4, 6)).as("the fault is its own").containsOnly(tried.get(3));
        assertThat(status("kept").node()).isEqualTo("u");
    }

    @Test
    void anInstanceOfAnyClassLeavesWorkersThatCannotStartIt() {
        String[] workers = {"u", "v", "w", "x", "y", "z"};
        List.of(workers).forEach(this::worker);
        for (InstanceClass kind : InstanceClass.values()) {
            String id = "i" + EnumNames.of(kind);
            instance(id, kind);
            List<String> tried = new ArrayList<>();
            while (tried.size() < workers.length) {
                tried.add(status(id).node());
                put(new ObservedInstance(tried.getLast(), ReportedState.UNSTARTABLE, "Port in use.").put(id));
                pass(60, workers);
            }
            assertThat(tried).as("%s", kind).containsExactlyInAnyOrder(workers);
            assertThat(status(id).node()).isEqualTo(tried.getLast());
        }
    }

    @Test
    void oneReturningWorkerDoesNotEndItsZonesGracePeriod() {
        for (String worker : List.of("w1", "w2")) {
            worker(worker);
            bench.seed.change(CoreKinds.NODE, worker, spec -> inNorth(spec));
        }
        instance("i", InstanceClass.REPLICA);
        worker("v");
        pass(20, "w1", "w2", "v");
        pass(20, "v");
        pass(35, "w2", "v");
        assertThat(status("i").node()).isEqualTo("w1");
        pass(10, "w1", "w2", "v");
        pass(14, "w2", "v");
        assertThat(status("i").node()).as("lost alone this time").isNotEqualTo("w1");
    }

    @Test
    void anInstanceThatCrashesOccasionallyIsNotMoved() {
        worker("v");
        instance("a", InstanceClass.REPLICA);
        worker("w");
        for (int i = 0; i < 5; i++) {
            put(new ObservedInstance("v", ReportedState.FAILED, "It ended.").put("a"));
            pass(20, "v", "w");
            put(new ObservedInstance("v", ReportedState.ACTIVE, "").put("a"));
            pass(150, "v", "w");
        }
        assertThat(status("a").node()).isEqualTo("v");
    }

    private static NodeSpec inNorth(NodeSpec spec) {
        return new NodeSpec(
                spec.roles(),
                "north",
                spec.links(),
                spec.publicAddress(),
                spec.ports(),
                spec.keyPin(),
                spec.availability(),
                spec.coefficientMilli());
    }

    @Test
    void instancesOfALostZoneMoveOnlyAfterAGracePeriod() {
        for (String worker : List.of("w1", "w2")) {
            worker(worker);
            bench.seed.change(CoreKinds.NODE, worker, spec -> inNorth(spec));
        }
        instance("i", InstanceClass.REPLICA);
        worker("v");
        pass(20, "w1", "w2", "v");
        String before = status("i").node();
        pass(50, "v");
        assertThat(status("i").node()).isEqualTo(before).startsWith("w");
        assertThat(status("i").why()).contains("All nodes of its zone");
        pass(20, "v");
        assertThat(status("i").node()).isEqualTo("v");
    }

    @Test
    void aWorkerThatReturnsInTimeKeepsItsSingleton() {
        worker("w");
        instance("a", InstanceClass.SINGLETON);
        put(new ObservedInstance("w", ReportedState.ACTIVE, "").put("a"));
        worker("v");
        pass(20, "w", "v");
        pass(22, "v");
        assertThat(status("a").state()).isEqualTo(State.UNREACHABLE);
        pass(20, "w", "v");
        assertThat(status("a")).isEqualTo(new InstanceStatus(State.RUNNING, "w", ""));
    }

    @Test
    void aReplicaIsReplacedOnceAWorkerHasCapacity() {
        worker("w");
        instance("a", InstanceClass.REPLICA);
        pass(20, "w");
        pass(15);
        assertThat(status("a").why()).contains("Its worker is not responding. No worker");
        beats.put("v", bench.clock.nanos());
        worker("v");
        pass(6, "v");
        assertThat(status("a").node()).isEqualTo("v");
        assertThat(bench.resources().list(CoreKinds.EVENT))
                .anyMatch(event -> event.spec().reason().equals("instance_moved"));
    }
}
