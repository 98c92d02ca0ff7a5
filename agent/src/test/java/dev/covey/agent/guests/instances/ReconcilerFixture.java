package dev.covey.agent.guests.instances;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.agent.guests.watchdog.FakeWatchdog;
import dev.covey.agent.guests.watchdog.SingletonLeases;
import dev.covey.agent.platform.blocks.LocalBlocks;
import dev.covey.agent.platform.desired.DesiredState;
import dev.covey.agent.platform.host.ControlGroups;
import dev.covey.agent.platform.host.OomKillLog;
import dev.covey.agent.platform.report.StatusReporter;
import dev.covey.agent.platform.session.MasterAddressBook;
import dev.covey.model.Epoch;
import dev.covey.runtime.time.Clock;
import dev.covey.runtime.time.FakeClock;
import dev.covey.wire.SetHash;
import dev.covey.wire.v1.Capacity;
import dev.covey.wire.v1.Heartbeat;
import dev.covey.wire.v1.HeartbeatSeen;
import dev.covey.wire.v1.InstanceItem;
import dev.covey.wire.v1.Item;
import dev.covey.wire.v1.ItemStatus;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** An instance reconciler with a fake engine and watchdog, whose time a test advances. */
abstract class ReconcilerFixture {

    static final Duration LEASE = Duration.ofSeconds(20);

    final FakeInstanceEngine engine = new FakeInstanceEngine();
    final DesiredState desired = new DesiredState();
    final StatusReporter report = new StatusReporter();
    final RestartRequests restarts = new RestartRequests();
    long now;
    final FakeWatchdog watchdog = new FakeWatchdog();
    final SingletonLeases leases = new SingletonLeases(() -> now, watchdog);
    final DiskQuotaEnforcer disks = new DiskQuotaEnforcer(desired, engine);
    final FakeClock clock = new FakeClock();
    final OomKillLog oomKills = new OomKillLog(clock);
    boolean inTouch = true;
    InstanceMarks marks;
    RunRecords runs;
    Path directory;
    InstanceReconciler reconciler;

    @BeforeEach
    void begin(@TempDir Path temporary) {
        directory = temporary;
        assertThat(desired.acceptEpoch(new Epoch(1, 1))).isTrue();
        startAgent("first-boot");
    }

    final void startAgent(String boot) {
        runs = new RunRecords(MasterAddressBook.TextStorage.file(directory.resolve("runs")), boot);
        marks = new InstanceMarks(MasterAddressBook.TextStorage.file(directory.resolve("marks")));
        reconciler = new InstanceReconciler(
                desired,
                new InstanceReconciler.Dependencies(
                        engine,
                        engine,
                        Capacity::getDefaultInstance,
                        () -> inTouch,
                        restarts,
                        leases,
                        new InstanceLoadSampler(new ControlGroups(directory), Clock.system()),
                        disks,
                        blocks(),
                        new ExitInspector(oomKills, runs, () -> now / 1_000_000),
                        marks,
                        new BootSequence(),
                        () -> {},
                        RangeCheck.NONE,
                        Runnable::run),
                report,
                MasterAddressBook.TextStorage.file(directory.resolve("instances")));
    }

    void want(Item... items) {
        Map<String, Item> all = new HashMap<>();
        SetHash hash = SetHash.EMPTY;
        for (Item item : items) {
            all.put(item.getKey(), item);
            hash = hash.xor(SetHash.of(item));
        }
        assertThat(desired.replace(all, hash)).isTrue();
    }

    static Item singleton() {
        Item item = item(true);
        return item.toBuilder()
                .setInstance(item.getInstance().toBuilder().setSingleton(true))
                .build();
    }

    static Item item(boolean running) {
        return Item.newBuilder()
                .setKey("instance/a")
                .setInstance(InstanceItem.newBuilder()
                        .setId("a")
                        .setName("a")
                        .setImage("i")
                        .setRunning(running))
                .build();
    }

    String step(Duration later) {
        now += later.toNanos();
        reconciler.step(now);
        List<ItemStatus> items = report.current().getItemsList();
        return items.isEmpty() ? "" : items.getFirst().getState().name().toLowerCase(Locale.ROOT);
    }

    String step() {
        return step(Duration.ofSeconds(2));
    }

    /** Sends a heartbeat, which it returns, and has a master grant and offer a lease of this length. */
    Heartbeat confirm(Duration lease) {
        Heartbeat.Builder heartbeat = Heartbeat.newBuilder();
        long sentAt = leases.request(heartbeat);
        leases.confirmed(
                HeartbeatSeen.newBuilder()
                        .addSingletons("a")
                        .setLeaseMillis(lease.toMillis())
                        .setOfferedLeaseMillis(lease.toMillis())
                        .build(),
                sentAt);
        return heartbeat.build();
    }

    LocalBlocks blocks() {
        return new LocalBlocks(MasterAddressBook.TextStorage.file(directory.resolve("blocks")));
    }
}
