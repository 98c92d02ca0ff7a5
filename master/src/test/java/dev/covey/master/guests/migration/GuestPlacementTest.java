package dev.covey.master.guests.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.covey.master.cluster.membership.ObservedNode;
import dev.covey.master.guests.instances.GuestItemBuilder;
import dev.covey.master.guests.instances.InstanceWorkload;
import dev.covey.master.guests.placement.InstanceMigration;
import dev.covey.master.guests.placement.ObservedVolume;
import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.master.platform.command.CommandActor;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.model.ReportedState;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.OperationSpec;
import dev.covey.model.cluster.OperationStatus;
import dev.covey.model.cluster.access.AccessRole;
import dev.covey.model.cluster.nodes.NodePurpose;
import dev.covey.model.guests.FlavorSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceClass;
import dev.covey.model.guests.InstanceOptions;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.LaunchSettings;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.model.guests.storage.ImageSpec;
import dev.covey.model.guests.storage.PoolSpec;
import dev.covey.model.guests.storage.VolumeSpec;
import dev.covey.model.guests.storage.VolumeStatus;
import dev.covey.runtime.ids.SeededIdGenerator;
import dev.covey.runtime.resource.TransactionBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Who owns a guest and its volumes through migrations, drains and the loss of workers. */
final class GuestPlacementTest extends PlacementFixture {

    private void advance(InstanceMigration.Phase phase) {
        if (resources().get(CoreKinds.OPERATION, "operation").isEmpty()) {
            engine.seed.create("operation", OperationSpec.of(MigrationJob.TYPE, "vm", "anna", Map.of()));
        }
        var context = new CommandContext(
                resources(),
                engine.clock.instant(),
                new SeededIdGenerator(1),
                new CommandActor("anna", AccessRole.ADMIN));
        TransactionBuilder builder = new AdvanceMigration("vm", "operation", phase, "b")
                .plan(context)
                .builder();
        if (!builder.isEmpty()) {
            engine.seed.commit(builder);
        }
        engine.settle();
    }

    private void lose(String node) {
        lost.put(node, engine.clock.nanos());
        engine.pass(Duration.ofSeconds(30));
    }

    private void assertOwner(String node, String copy) {
        assertThat(resources()
                        .require(GuestKinds.INSTANCE, "vm")
                        .status()
                        .orElseThrow()
                        .node())
                .isEqualTo(node);
        assertThat(PlacedVolume.find(resources(), "root").location())
                .extracting(VolumeStatus.Location::node, VolumeStatus.Location::copy)
                .containsExactly(node, copy);
    }

    private InstanceMigration.Phase phase() {
        return InstanceMigration.of(engine.store.view(), "vm").orElseThrow().phase();
    }

    private void assertRefused(ObservedNode.Machines target, String reason) {
        offer("b", target);
        assertThatThrownBy(() -> new MigrationChecks(resources(), resources().require(GuestKinds.WORKER_INSTANCE, "vm"))
                        .target("b"))
                .hasMessageContaining(reason);
    }

    @Test
    void aTargetThatDoesNotFitIsRefusedWithTheReason() {
        createGuest("", Optional.empty());
        assertRefused(
                new ObservedNode.Machines("kvm", "8.2", "x86-64-v2", true, List.of("vmbr0"), Optional.empty()),
                "processor below x86-64-v3");
        assertRefused(
                new ObservedNode.Machines("kvm", "7.2", "x86-64-v3", true, List.of("vmbr0"), Optional.empty()),
                "QEMU 7.2, older than 8.2");
        assertRefused(
                new ObservedNode.Machines("kvm", "8.2", "x86-64-v3", true, List.of(), Optional.empty()),
                "without the bridge vmbr0");
        assertRefused(
                new ObservedNode.Machines("tcg", "8.2", "x86-64-v3", true, List.of("vmbr0"), Optional.empty()),
                "accelerator tcg instead of kvm");
        offer("c", new ObservedNode.Machines("kvm", "10.0", "x86-64-v4", true, List.of("vmbr0"), Optional.empty()));
        assertThat(new MigrationChecks(resources(), resources().require(GuestKinds.WORKER_INSTANCE, "vm")).target(""))
                .isEqualTo("c");
    }

    @Test
    void aRunningGuestStaysWithItsProcessorsVendorAndProtections() {
        offer("a", with("GenuineIntel", "pcid", "spec-ctrl"));
        createGuest("", Optional.empty());
        assertRefused(with("AuthenticAMD", "ibpb"), "processor of AuthenticAMD instead of GenuineIntel");
        assertRefused(with("GenuineIntel", "pcid"), "lacks spec-ctrl");
        offer("c", with("GenuineIntel", "pcid", "spec-ctrl", "ssbd"));
        assertThat(new MigrationChecks(resources(), resources().require(GuestKinds.WORKER_INSTANCE, "vm")).target(""))
                .isEqualTo("c");
    }

    private static ObservedNode.Machines with(String vendor, String... protections) {
        return new ObservedNode.Machines(
                "kvm",
                "8.2",
                "x86-64-v3",
                true,
                List.of("vmbr0"),
                Optional.of(new ObservedNode.GuestProcessor(vendor, List.of(protections))));
    }

    @Test
    void theSourceIsReleasedOnlyWhenTheTargetHasStartedTheGuest() {
        createGuest("", Optional.empty());
        advance(InstanceMigration.Phase.COPYING);
        assertOwner("a", "root-0");
        advance(InstanceMigration.Phase.COMMITTED);
        assertOwner("b", "root-m1operatio");
        advance(InstanceMigration.Phase.ABORTED);
        report("b", ReportedState.ACTIVE, 0);
        report("b", ReportedState.WAITING, 1);
        assertThat(phase())
                .as("after a late abort and reports that prove nothing")
                .isEqualTo(InstanceMigration.Phase.SWITCHED);
        report("b", ReportedState.ACTIVE, 1);
        assertThat(phase()).isEqualTo(InstanceMigration.Phase.SUCCEEDED);
    }

    @Test
    void aTargetThatRefusesGivesTheGuestBackWithItsOldDisk() {
        createGuest("", Optional.empty());
        advance(InstanceMigration.Phase.COPYING);
        advance(InstanceMigration.Phase.COMMITTED);
        report("b", ReportedState.REFUSED, 1);
        assertOwner("a", "root-0");
        assertThat(phase()).isEqualTo(InstanceMigration.Phase.ABORTED);
    }

    @ParameterizedTest
    @CsvSource({"started, b", "refused, a", "lost, a", "cancelled, a"})
    void aPinEndsOnTheWorkerThatHasTheGuest(String end, String owner) {
        createGuest("", Optional.empty());
        engine.seed.change(
                GuestKinds.WORKER_INSTANCE,
                "vm",
                spec -> spec.with(new InstanceSpec.Placement(
                        "a", "", spec.placement().apart(), spec.placement().together(), "")));
        advance(InstanceMigration.Phase.COPYING);
        advance(end.equals("cancelled") ? InstanceMigration.Phase.ABORTED : InstanceMigration.Phase.COMMITTED);
        switch (end) {
            case "started" -> report("b", ReportedState.ACTIVE, 1);
            case "refused" -> report("b", ReportedState.REFUSED, 1);
            default -> lose("b");
        }

        var guest = resources().require(GuestKinds.WORKER_INSTANCE, "vm");
        assertThat(guest.status().orElseThrow().node()).isEqualTo(owner);
        assertThat(guest.spec().placement().node()).isEqualTo(owner);
    }

    @Test
    void aTargetThatIsLostAfterTheSwitchLeavesASingletonToTheSourceNotToAnOlderReplica() {
        createGuest("", Optional.of(new VolumeSpec.Replication("c", 5)));
        put(
                ObservedVolume.REPLICA_PREFIX + "root",
                new ObservedVolume(
                        "c", "root-r0", 1, ReportedState.ACTIVE, "", false, Optional.of(engine.clock.instant())));
        advance(InstanceMigration.Phase.COPYING);
        advance(InstanceMigration.Phase.COMMITTED);
        lose("b");
        assertOwner("a", "root-0");
        assertThat(phase()).isEqualTo(InstanceMigration.Phase.ABANDONED);
    }

    @Test
    void aMigrationEndsWithItsOperationAndCannotBeCommittedAfterwards() {
        createGuest("", Optional.empty());
        advance(InstanceMigration.Phase.COPYING);
        engine.seed.status(
                CoreKinds.OPERATION,
                "operation",
                new OperationStatus(OperationStatus.State.FAILED, 1, List.of(), List.of(), ""));
        engine.pass(Duration.ofSeconds(2));
        advance(InstanceMigration.Phase.COMMITTED);
        assertThat(phase()).isEqualTo(InstanceMigration.Phase.ABORTED);
        assertOwner("a", "root-0");
    }

    @Test
    void aSingletonWaitsForItsWorkerUntilItsReplicaHasData() {
        createGuest("", Optional.of(new VolumeSpec.Replication("c", 5)));
        put(
                ObservedVolume.REPLICA_PREFIX + "root",
                new ObservedVolume("c", "root-r0", 1, ReportedState.ACTIVE, "", false, Optional.empty()));
        lose("a");
        assertOwner("a", "root-0");
        assertThat(resources()
                        .require(GuestKinds.INSTANCE, "vm")
                        .status()
                        .orElseThrow()
                        .why())
                .contains("without its volumes");
    }

    @Test
    void aFailoverEndsAMigrationAndKeepsTheLostWorkersData() {
        createGuest("", Optional.of(new VolumeSpec.Replication("c", 5)));
        Instant replicated = engine.clock.instant();
        put(
                ObservedVolume.REPLICA_PREFIX + "root",
                new ObservedVolume("c", "root-r0", 1, ReportedState.ACTIVE, "", false, Optional.of(replicated)));
        advance(InstanceMigration.Phase.COPYING);
        lose("a");
        advance(InstanceMigration.Phase.COMMITTED);
        assertOwner("c", "root-r0");
        PlacedVolume root = PlacedVolume.find(resources(), "root");
        assertThat(root.replicaNode()).contains("a");
        assertThat(root.resource().status().flatMap(VolumeStatus::failover).map(VolumeStatus.Failover::dataFrom))
                .contains(replicated);
        assertThat(resources().list(GuestKinds.VOLUME))
                .extracting(volume -> volume.spec().origin())
                .contains(new VolumeSpec.Origin("a", "", "root-0"));
    }

    /** Creates "vm" on "a" as an instance of this kind. */
    private void createAs(InstanceWorkload kind) {
        createGuest("", Optional.empty());
        boolean machine = kind == InstanceWorkload.KEEP_MACHINE || kind == InstanceWorkload.SINGLETON_WITH_VOLUMES;
        InstanceClass instanceClass = switch (kind) {
            case KEEP_CONTAINER, KEEP_MACHINE -> InstanceClass.KEEP;
            case REPLICA -> InstanceClass.REPLICA;
            case SINGLETON_WITH_VOLUMES, SINGLETON_SHARING_VOLUMES, SINGLETON_WITHOUT_VOLUMES, PINNED ->
                InstanceClass.SINGLETON;
        };
        var placement = new InstanceSpec.Placement(kind == InstanceWorkload.PINNED ? "a" : "", "", "", "");
        engine.seed
                .create("web", new ImageSpec("a".repeat(64), 1, ImageSpec.Layout.ROOT, true))
                .create("small", new FlavorSpec(1000, GIBIBYTE, 0))
                .change(
                        GuestKinds.WORKER_INSTANCE,
                        "vm",
                        old -> new WorkerInstanceSpec(
                                machine ? "" : "web",
                                "small",
                                true,
                                List.of(),
                                Map.of(),
                                List.of(),
                                placement,
                                instanceClass,
                                Optional.empty(),
                                LaunchSettings.NONE,
                                machine ? old.options() : InstanceOptions.DEFAULT));
        assertThat(InstanceWorkload.of(resources(), resources().require(GuestKinds.WORKER_INSTANCE, "vm")))
                .isEqualTo(kind);
    }

    @ParameterizedTest
    @EnumSource(value = InstanceWorkload.class, mode = EnumSource.Mode.EXCLUDE, names = "SINGLETON_SHARING_VOLUMES")
    void aDrainDoesWhatTheKindOfWorkloadSays(InstanceWorkload kind) {
        createAs(kind);
        drain("a");
        engine.pass(Duration.ofMinutes(2));
        boolean migrates = !resources().list(CoreKinds.OPERATION).isEmpty();
        boolean stays = resources()
                .require(GuestKinds.INSTANCE, "vm")
                .status()
                .orElseThrow()
                .node()
                .equals("a");
        assertThat(kind.outcomes().drain()).contains(migrates ? "Migrates" : stays ? "Stays" : "with a new disk");
    }

    @Test
    void aDrainRepeatsAFailedMigrationSoonAndThenLessOften() {
        createAs(InstanceWorkload.KEEP_MACHINE);
        drain("a");
        var failed = new OperationStatus(OperationStatus.State.FAILED, 1, List.of(), List.of(), "");
        List<Integer> attempts = new ArrayList<>();
        for (int seconds = 1; seconds <= 600; seconds++) {
            engine.pass(Duration.ofSeconds(1));
            resources().list(CoreKinds.OPERATION).stream()
                    .filter(operation -> operation.status().isEmpty())
                    .forEach(operation -> engine.seed.status(CoreKinds.OPERATION, operation.id(), failed));
            if (seconds == 45 || seconds == 600) {
                attempts.add(resources().list(CoreKinds.OPERATION).size());
            }
        }
        assertThat(attempts).containsExactly(2, 5);
    }

    @Test
    void aSharedVolumeFailsOverWithinItsPool() {
        engine.seed.create("nas", new PoolSpec(PoolSpec.Driver.SHARED, "/mnt/nas", List.of("a", "c")));
        createGuest("nas", Optional.empty());
        lose("a");
        assertOwner("c", "root-0");
    }

    @Test
    void aSharedVolumeIsFreeOnlyOnceItsWorkerHasClosedIt() {
        engine.seed.create("nas", new PoolSpec(PoolSpec.Driver.SHARED, "/mnt/nas", List.of("a", "c")));
        engine.seed.create(
                "data",
                VolumeSpec.of(GIBIBYTE, "nas", new VolumeSpec.Origin("a", "", ""))
                        .attachedTo("gone"));
        put(
                ObservedVolume.PREFIX + "data",
                new ObservedVolume("a", "data-0", 1, ReportedState.ACTIVE, "", false, Optional.empty()));
        assertThat(PlacedVolume.find(resources(), "data").spec().instance()).isEmpty();
        assertThat(PlacedVolume.find(resources(), "data").isUsableOn("c"))
                .as("by an old report")
                .isFalse();
        put(
                ObservedVolume.PREFIX + "data",
                new ObservedVolume("a", "data-0", 2, ReportedState.ACTIVE, "", true, Optional.empty()));
        assertThat(PlacedVolume.find(resources(), "data").isUsableOn("c"))
                .as("while it is open")
                .isFalse();
        put(
                ObservedVolume.PREFIX + "data",
                new ObservedVolume("a", "data-0", 2, ReportedState.ACTIVE, "", false, Optional.empty()));
        assertThat(PlacedVolume.find(resources(), "data").isUsableOn("c")).isTrue();
    }

    @Test
    void aWorkerWithoutThePurposeGetsNoGuestByMigrationOrFailover() {
        engine.seed.create("nfs", new PoolSpec(PoolSpec.Driver.SHARED, "/mnt/nfs", List.of("a", "b", "c")));
        for (String node : List.of("b", "c")) {
            engine.seed.change(CoreKinds.NODE, node, spec -> spec.withPurposes(Set.of(NodePurpose.VPN)));
        }
        createGuest("nfs", Optional.empty());
        assertRefused(USUAL, "without the purpose instances");
        lose("a");
        assertOwner("a", "root-0");
        assertThat(resources()
                        .require(GuestKinds.INSTANCE, "vm")
                        .status()
                        .orElseThrow()
                        .why())
                .contains("without the purpose instances");
        engine.seed.change(CoreKinds.NODE, "c", spec -> spec.withPurposes(NodePurpose.ALL));
        engine.settle();
        assertOwner("c", "root-0");
    }

    @Test
    void aSingletonOnARemovedWorkerFailsOverToItsReplica() {
        createGuest("", Optional.of(new VolumeSpec.Replication("c", 5)));
        put(
                ObservedVolume.REPLICA_PREFIX + "root",
                new ObservedVolume(
                        "c", "root-r0", 1, ReportedState.ACTIVE, "", false, Optional.of(engine.clock.instant())));
        engine.seed.delete(CoreKinds.NODE, "a");
        lose("a");
        assertOwner("c", "root-r0");
    }

    @ParameterizedTest
    @CsvSource({"ACTIVE, b, root-r0, a, root-0", "REFUSED, a, root-0, b, root-r0"})
    void aMoveToTheReplicasWorkerSwapsTheTwoCopies(
            ReportedState answer, String owner, String copy, String replicaNode, String replica) {
        createGuest("", Optional.of(new VolumeSpec.Replication("b", 5)));
        advance(InstanceMigration.Phase.COPYING);
        advance(InstanceMigration.Phase.COMMITTED);
        assertThat(assignedCopies())
                .as("the source may have to take the guest back")
                .containsExactly("volume/root b root-r0");

        report("b", answer, 1);

        assertThat(assignedCopies())
                .containsExactly(
                        "replica/root %s %s".formatted(replicaNode, replica),
                        "volume/root %s %s".formatted(owner, copy));
    }

    private List<String> assignedCopies() {
        return new GuestItemBuilder(resources(), (_, _) -> "")
                .volume(PlacedVolume.find(resources(), "root")).stream()
                        .map(placed -> String.join(
                                " ",
                                placed.item().getKey(),
                                placed.node(),
                                placed.item().getVolume().getCopy()))
                        .toList();
    }
}
