package dev.covey.master.guests.migration;

import dev.covey.master.cluster.membership.NodeMapping;
import dev.covey.master.cluster.membership.ObservedNode;
import dev.covey.master.guests.instances.AutomaticVolumeController;
import dev.covey.master.guests.instances.ProtectionController;
import dev.covey.master.guests.instances.status.InstancesController;
import dev.covey.master.guests.instances.status.ObservedInstance;
import dev.covey.master.guests.placement.ObservedVolume;
import dev.covey.master.guests.placement.VolumeContactController;
import dev.covey.master.guests.placement.VolumeGrowthController;
import dev.covey.master.platform.command.CommandActor;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.metrics.ClusterMetrics;
import dev.covey.master.platform.metrics.NodeLiveness;
import dev.covey.master.wiring.AllProducts;
import dev.covey.model.ReportedState;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.access.AccessRole;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.guests.FlavorSpec;
import dev.covey.model.guests.InstanceClass;
import dev.covey.model.guests.InstanceOptions;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.LaunchSettings;
import dev.covey.model.guests.MachineSettings;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.model.guests.storage.VolumeMount;
import dev.covey.model.guests.storage.VolumeSpec;
import dev.covey.model.json.Json;
import dev.covey.runtime.control.EngineFixture;
import dev.covey.runtime.ids.SeededIdGenerator;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;

/** Three workers and the controllers that place a guest and its volumes. The test sends the reports. */
abstract class PlacementFixture {

    static final long GIBIBYTE = 1L << 30;
    static final ObservedNode.Machines USUAL =
            new ObservedNode.Machines("kvm", "8.2", "x86-64-v3", true, List.of("vmbr0"), Optional.empty());

    final Map<String, Long> lost = new HashMap<>();

    /** The lost workers that have connected again, but have not confirmed an answer yet. */
    final Set<String> returning = new HashSet<>();

    final EngineFixture engine = new EngineFixture(
            new InstancesController(new Heartbeats(), new MigrationArbiter()),
            new DrainMigrationController(),
            new AutomaticVolumeController(),
            new ProtectionController(),
            new VolumeGrowthController(),
            new VolumeContactController(new Heartbeats()));

    private final class Heartbeats implements NodeLiveness {
        @Override
        public long since() {
            return 0;
        }

        @Override
        public Optional<Long> lastHeard(String node) {
            return returning.contains(node) ? Optional.of(engine.clock.nanos()) : lastTwoWayContact(node);
        }

        @Override
        public Optional<Long> lastTwoWayContact(String node) {
            return Optional.of(lost.getOrDefault(node, engine.clock.nanos()));
        }

        @Override
        public Optional<Duration> clockOffset(String node) {
            return Optional.empty();
        }
    }

    @BeforeEach
    void createWorkers() {
        for (String node : List.of("a", "b", "c")) {
            engine.seed
                    .node(node, NodeRole.WORKER)
                    .status(
                            CoreKinds.NODE,
                            node,
                            new NodeStatus(NodeStatus.State.READY, engine.clock.instant(), "", "1", List.of()));
            offer(node, USUAL);
        }
    }

    void offer(String node, ObservedNode.Machines machines) {
        var capacity = new ObservedNode.Capacity(
                4000,
                8 * GIBIBYTE,
                100 * GIBIBYTE,
                true,
                true,
                false,
                "",
                Optional.of(machines),
                Optional.empty(),
                Optional.empty());
        put(ObservedNode.row(node), new ObservedNode("1", List.of(), Optional.of(capacity)));
    }

    void put(String row, Record value) {
        engine.seed.commit(new TransactionBuilder(engine.store.view()).put(row, Json.bytes(value)));
        engine.settle();
    }

    Resources resources() {
        return new Resources(engine.store.view());
    }

    /** Creates the singleton "vm" with the root volume "root", running on "a". */
    void createGuest(String pool, Optional<VolumeSpec.Replication> replication) {
        var hardware = new MachineSettings(MachineSettings.Firmware.BIOS, "x86-64-v3", List.of("vmbr0"));
        var options = new InstanceOptions(
                Optional.of(new FlavorSpec(1000, GIBIBYTE, 0)),
                InstanceOptions.RestartPolicy.ALWAYS,
                0,
                0,
                0,
                List.of(new VolumeMount("root", VolumeMount.ROOT)),
                "",
                Optional.of(hardware),
                List.of(),
                false,
                false,
                List.of(),
                "",
                List.of());
        engine.seed.create(
                "root",
                VolumeSpec.of(GIBIBYTE, pool, new VolumeSpec.Origin("a", "", ""))
                        .withReplication(replication)
                        .attachedTo("vm"));
        engine.seed.create(
                "vm",
                new WorkerInstanceSpec(
                        "",
                        "",
                        true,
                        List.of(),
                        Map.of(),
                        List.of(),
                        InstanceSpec.Placement.NONE,
                        InstanceClass.SINGLETON,
                        Optional.empty(),
                        LaunchSettings.NONE,
                        options));
        put(
                ObservedVolume.PREFIX + "root",
                new ObservedVolume("a", "root-0", 1, ReportedState.ACTIVE, "", true, Optional.empty()));
        report("a", ReportedState.ACTIVE, 0);
    }

    void report(String node, ReportedState state, long migration) {
        put(
                ObservedInstance.row("vm"),
                new ObservedInstance(node, state, "", Optional.empty(), Optional.of(migration), Optional.empty()));
    }

    void drain(String node) {
        engine.seed.commit(new NodeMapping(AllProducts.DEFAULT.workloads(new ClusterMetrics()))
                .setAvailability(node, NodeSpec.Availability.DRAINED)
                .plan(commandContext())
                .builder());
    }

    CommandContext commandContext() {
        return new CommandContext(
                resources(),
                engine.clock.instant(),
                new SeededIdGenerator(1),
                new CommandActor("anna", AccessRole.ADMIN));
    }
}
