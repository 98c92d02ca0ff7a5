package dev.covey.master.guests.migration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.cluster.membership.ObservedNode;
import dev.covey.master.guests.instances.status.ObservedInstance;
import dev.covey.master.guests.placement.ObservedVolume;
import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.master.platform.version.FeatureLevel;
import dev.covey.model.ReportedState;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.storage.ImageSpec;
import dev.covey.model.guests.storage.VolumeMount;
import dev.covey.model.guests.storage.VolumeSpec;
import dev.covey.runtime.resource.TransactionBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The guest "vm" on worker "a" becomes protected. */
final class ProtectionControllerTest extends PlacementFixture {
    private void protect() {
        engine.seed.change(
                GuestKinds.WORKER_INSTANCE, "vm", old -> old.with(old.options().withProtect(true)));
        engine.settle();
    }

    private Optional<String> replicaOf(String volume) {
        return PlacedVolume.find(resources(), volume).replicaNode();
    }

    @Test
    void theReplicaGoesToAWorkerThatCanRunTheGuest() {
        offer("b", new ObservedNode.Machines("kvm", "8.2", "x86-64-v3", true, List.of(), Optional.empty()));
        createGuest("", Optional.empty());
        protect();
        assertThat(replicaOf("root")).contains("c");
    }

    @Test
    void withoutSuchAWorkerItWarnsOnceAndKeepsLooking() {
        List.of("b", "c")
                .forEach(node -> offer(
                        node, new ObservedNode.Machines("kvm", "8.2", "x86-64-v3", true, List.of(), Optional.empty())));
        createGuest("", Optional.empty());

        protect();
        engine.pass(Duration.ofMinutes(1));
        offer("b", USUAL);
        engine.pass(Duration.ofMinutes(1));

        assertThat(resources().list(CoreKinds.EVENT))
                .filteredOn(event -> event.spec().text().contains("is not protected"))
                .hasSize(1);
        assertThat(replicaOf("root")).contains("b");
    }

    @Test
    void theUsersChoiceHoldsUntilThatWorkerIsRemoved() {
        createGuest("", Optional.of(new VolumeSpec.Replication("c", 5)));
        protect();
        assertThat(replicaOf("root")).contains("c");

        engine.seed.commit(
                new TransactionBuilder(engine.store.view()).delete(resources().require(CoreKinds.NODE, "c")));
        engine.settle();

        assertThat(PlacedVolume.find(resources(), "root").spec().replication())
                .contains(new VolumeSpec.Replication("b", 5));
    }

    @Test
    void aDeclaredPathGetsAVolumeThatIsReplicatedOnceItHasTheData() {
        var upgrade = new TransactionBuilder(resources().view());
        FeatureLevel.latest().addTo(upgrade);
        engine.seed.commit(upgrade);
        createGuest("", Optional.empty());
        engine.seed.create("web", new ImageSpec("a".repeat(64), 1, ImageSpec.Layout.ROOT, true));
        engine.seed.change(
                GuestKinds.WORKER_INSTANCE,
                "vm",
                old -> old.withImage("web")
                        .with(old.options()
                                .with()
                                .machine(Optional.empty())
                                .volumes(List.of())
                                .build()));
        reportContainer(List.of("/../etc", "/", "/db/data"), List.of());
        protect();

        PlacedVolume volume = PlacedVolume.find(resources(), "vm-data");
        assertThat(resources()
                        .require(GuestKinds.WORKER_INSTANCE, "vm")
                        .spec()
                        .options()
                        .volumes())
                .containsExactly(VolumeMount.automatic(volume.id(), "/db/data"));
        put(
                ObservedVolume.PREFIX + volume.id(),
                new ObservedVolume(
                        "a", volume.location().copy(), 1, ReportedState.ACTIVE, "", false, Optional.empty()));
        reportContainer(List.of("/db/data"), List.of("volumes"));
        assertThat(replicaOf("vm-data")).isEmpty();

        reportContainer(List.of(), List.of());
        assertThat(replicaOf("vm-data")).isPresent();
    }

    private void reportContainer(List<String> declared, List<String> afterRestart) {
        long generation = resources().require(GuestKinds.INSTANCE, "vm").meta().generation();
        put(
                ObservedInstance.row("vm"),
                new ObservedInstance("a", ReportedState.ACTIVE, "")
                        .withDeclaredPaths(declared)
                        .withDeclaredBytes(Optional.of(1L))
                        .withApplied(Optional.of(new InstanceStatus.Applied(generation, afterRestart, List.of()))));
    }
}
