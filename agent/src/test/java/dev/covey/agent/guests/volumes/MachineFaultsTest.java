package dev.covey.agent.guests.volumes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.covey.agent.guests.instances.InstanceException;
import dev.covey.agent.guests.instances.InstanceReconciler;
import dev.covey.agent.guests.logs.LogArchive;
import dev.covey.agent.guests.migration.TestWorker;
import dev.covey.agent.guests.network.HostsFiles;
import dev.covey.agent.guests.qemu.MachineMigration;
import dev.covey.agent.guests.qemu.MachineSnapshots;
import dev.covey.agent.guests.qemu.QemuEngine;
import dev.covey.agent.guests.qemu.QemuHost;
import dev.covey.agent.guests.volumes.FaultyQemu.Fault;
import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.agent.platform.hoststate.HostState;
import dev.covey.agent.platform.process.ManagedDaemon;
import dev.covey.runtime.process.TimeLimit;
import dev.covey.runtime.task.CloseStack;
import dev.covey.runtime.time.Clock;
import dev.covey.wire.v1.InstanceItem;
import dev.covey.wire.v1.InterfaceItem;
import dev.covey.wire.v1.MachineItem;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Makes each command to QEMU in a snapshot, a replication and a live migration go wrong in turn. Each run ends with a
 * correct copy or with a failure that has a cause, and the machine runs on one worker. QEMU's monitor writes in place
 * of a guest.
 */
@Tag("integration")
@Timeout(1800)
final class MachineFaultsTest extends ReplicationFixture {
    private static final String ID = "db";
    private static final String RUNNING = "VM status: running";
    private static final HostPrograms SYSTEM = HostPrograms.system();

    /** It has no address and no uplink. */
    private final String bridge = "faults" + ProcessHandle.current().pid();

    private final CloseStack started = new CloseStack();

    /** The commands of the current run. A query that is repeated until the next change counts once. */
    private final Set<String> calls = new CopyOnWriteArraySet<>();

    private volatile Function<String, Optional<Fault>> faults = _ -> Optional.empty();
    private int moment;

    enum Operation {
        SNAPSHOT,
        REPLICATION,
        MIGRATION
    }

    private record Worker(TestWorker agent, FaultyQemu qemu) {
        void start() throws InstanceException {
            agent.engine().start(agent.instance());
        }

        void remove() throws InstanceException {
            agent.engine().remove(ID);
        }
    }

    MachineFaultsTest(@TempDir Path directory) throws IOException {
        super(directory, 4 << 20);
        assumeTrue(
                HostPrograms.isRoot()
                        && Stream.of("qemu-system-x86_64", "socat")
                                .allMatch(name -> SYSTEM.find(name).isPresent()),
                "needs root, QEMU and socat");
        SYSTEM.output("ip", "link", "add", bridge, "type", "bridge");
    }

    @AfterEach
    void removeMachines() throws IOException {
        faults = _ -> Optional.empty();
        started.close();
        ManagedDaemon.stopAll(directory);
        SYSTEM.output("ip", "link", "delete", bridge);
    }

    private Worker worker(String name, VolumeStore store, String prefix, Duration limit) throws IOException {
        Path home = directory.resolve(name + "-guests");
        var qemu = started.add(new FaultyQemu(
                home.resolve("bin"),
                home.resolve("machines/db/run"),
                command -> faults.apply(name + " " + command),
                tasks));
        var programs = new HostPrograms(home.resolve("bin") + ":" + SYSTEM.path()).within(TimeLimit.of(limit));
        var engine = new QemuEngine(new QemuHost(
                bridge + name,
                home,
                HostState.unwatched(programs, tasks, Clock.system()),
                store,
                new HostsFiles(name, home.resolve("names")),
                new LogArchive(home.resolve("logs"), Clock.system()),
                tasks,
                Clock.system()));
        store.register(new MachineSnapshots(engine));
        InstanceItem instance = InstanceItem.newBuilder()
                .setId(ID)
                .setName(ID)
                .setRunning(true)
                .setCpuMillis(1000)
                .setMemoryBytes(32 << 20)
                .setMachine(MachineItem.newBuilder()
                        .setNoCloudInit(true)
                        .addInterfaces(
                                InterfaceItem.newBuilder().setBridge(bridge).setModel("VIRTIO")))
                .addAllVolumes(VOLUMES.stream()
                        .map(id -> volume(id).setName(id).setSerial(id).build())
                        .toList())
                .setMigration(TestWorker.MIGRATION)
                .build();
        var worker = new Worker(
                new TestWorker(
                        home,
                        instance,
                        TestWorker.assigned(prefix, instance),
                        engine,
                        new MachineMigration(engine, NO_IMAGES),
                        store,
                        tasks),
                qemu);
        started.add(worker::remove);
        return worker;
    }

    @Test
    void aPauseAndItsEndAreChecked() throws Exception {
        Pair workers = workers(SYSTEM.limit().time());
        for (String command : List.of("stop", "cont")) {
            assertThat(attempt(workers, Operation.SNAPSHOT, Fault.DOES_NOTHING, call -> call.endsWith(command)))
                    .as(command)
                    .isFalse();
        }
    }

    @Test
    void aMachineWithAnAddedProcessorIsCopiedAndMoved() throws Exception {
        Pair workers = workers(SYSTEM.limit().time());
        TestWorker source = workers.source().agent();
        source.engine().create(source.instance());
        workers.source().start();
        var _ = source.engine()
                .update(source.instance().toBuilder().setCpuMillis(2000).build());
        for (Operation operation : Operation.values()) {
            assertThat(workers.source().qemu().run("info cpus")).contains("CPU #1");
            assertThat(attempt(workers, operation, Fault.FAILS, _ -> false)).isTrue();
        }
    }

    @ParameterizedTest
    @EnumSource
    @Tag("long")
    void noFaultOfQemuHarmsData(Operation operation) throws Exception {
        Pair workers = workers(Duration.ofSeconds(2));
        for (int run = 0; run < 2; run++) { // the first replication compares everything
            assertThat(attempt(workers, operation, Fault.FAILS, _ -> false)).isTrue();
        }
        List<String> all = List.copyOf(calls);
        for (Fault fault : Fault.values()) {
            int made = 0;
            int failures = 0;
            for (String call : all) {
                failures += attempt(workers, operation, fault, call::equals) ? 0 : 1;
                made += calls.contains(call) ? 1 : 0;
            }
            System.out.printf(
                    "%s, QEMU %s: %d calls, %d results, %d failures with their cause%n",
                    operation, fault, made, made - failures, failures);
        }
    }

    private record Pair(Worker source, Worker target) {}

    private Pair workers(Duration limit) throws IOException {
        return new Pair(
                worker("a", a, InstanceReconciler.PREFIX, limit),
                worker("b", b, InstanceReconciler.HELD_PREFIX, limit));
    }

    /** Names each command by the number of changes before it on its worker, and lets the first chosen one go wrong. */
    private void inject(Fault fault, Predicate<String> affects, AtomicReference<String> affected) {
        Map<Character, Integer> changes = new ConcurrentHashMap<>();
        calls.clear();
        faults = command -> {
            String call =
                    changes.merge(command.charAt(0), command.charAt(2) == 'q' ? 0 : 1, Integer::sum) + " " + command;
            calls.add(call);
            return Optional.of(fault).filter(_ -> affects.test(call) && affected.compareAndSet("no call", call));
        };
    }

    /** Runs an operation after a write, checks what it has left, and returns whether it has succeeded. */
    private boolean attempt(Pair workers, Operation operation, Fault fault, Predicate<String> affects)
            throws Exception {
        Worker source = workers.source();
        if (!source.agent().isRunning()) {
            source.agent().engine().create(source.agent().instance());
            source.start();
        }
        if (operation == Operation.REPLICATION) {
            replicate(a.pauseOf(volumes())); // so that the next one asks QEMU for the changes
        }
        moment = moment % 250 + 1;
        for (int disk = 0; disk < VOLUMES.size(); disk++) {
            assertThat(source.qemu().run("qemu-io -d scsi-disk%d \"write -q -P %d 0 64k\"".formatted(disk, moment)))
                    .isEmpty();
        }
        AtomicReference<String> affected = new AtomicReference<>("no call");
        inject(fault, affects, affected);
        Throwable failure = catchThrowable(() -> {
            switch (operation) {
                case SNAPSHOT -> a.snapshot(volumes(), "s");
                case REPLICATION -> replicate(a.pauseOf(volumes()));
                case MIGRATION -> source.agent().handOverTo(workers.target().agent());
            }
        });
        faults = _ -> Optional.empty();
        String run = "%s %s: %s".formatted(affected.get(), fault, failure);
        if (failure == null) {
            checkResult(workers, operation, run);
        } else {
            assertThat(run).doesNotStartWith("no call");
            assertThat(failure).as(run).isInstanceOfAny(IOException.class, InstanceException.class);
            assertThat(failure.getMessage()).as(run).containsPattern("QEMU|qemu-system|'[a-z_-]+' (failed|within)");
            if (fault == Fault.HANGS) {
                assertThat(failure).as(run).hasMessageContaining(affected.get().replaceAll(".* ", ""));
            }
            checkAfterFailure(workers, operation, run);
        }
        assertThat(moments("a/data/%s")).as(run).containsExactly(moment);
        return failure == null;
    }

    private void checkResult(Pair workers, Operation operation, String run) throws IOException, InstanceException {
        assertThat(moments(operation == Operation.SNAPSHOT ? "a/data/%s@s" : "b/data/%s"))
                .as(run)
                .containsExactly(moment);
        if (operation == Operation.MIGRATION) {
            assertThat(workers.source().qemu().run("info status")).as(run).isNotEqualTo(RUNNING);
            workers.target().start();
            assertThat(workers.target().qemu().run("info status")).as(run).isEqualTo(RUNNING);
            workers.source().remove();
            workers.target().remove();
        } else {
            assertThat(workers.source().qemu().run("info status")).as(run).isEqualTo(RUNNING);
            var _ = workers.source()
                    .agent()
                    .engine()
                    .update(workers.source().agent().instance());
        }
    }

    /** The agent's next step must bring the machine back, and nothing that looks like a copy may be left. */
    private void checkAfterFailure(Pair workers, Operation operation, String run)
            throws IOException, InstanceException {
        Worker source = workers.source();
        var _ = source.agent().engine().update(source.agent().instance());
        assertThat(source.qemu().run("info status")).as(run).isEqualTo(RUNNING);
        assertThat(source.qemu().run("info block-jobs")).as(run).isEqualTo("No active jobs");
        switch (operation) {
            case SNAPSHOT ->
                assertThat(a.backend(volumes().getFirst()).snapshots("data"))
                        .as(run)
                        .isEmpty();
            case REPLICATION -> assertThat(moments("b/data/%s")).as(run).hasSize(1);
            case MIGRATION ->
                assertThat(workers.target().agent().isRunning()).as(run).isFalse();
        }
    }

    /** Returns the first bytes of both volumes' files. */
    private Set<Integer> moments(String file) throws IOException {
        Set<Integer> found = new HashSet<>();
        for (String volume : VOLUMES) {
            try (InputStream in = Files.newInputStream(directory.resolve(file.replace("%s", volume)))) {
                found.add(in.read());
            }
        }
        return found;
    }
}
