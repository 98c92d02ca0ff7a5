package dev.covey.agent.guests.instances;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.wire.v1.InstanceItem;
import dev.covey.wire.v1.Item;
import dev.covey.wire.v1.TrashedRootItem;
import dev.covey.wire.v1.VolumeItem;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class KeptDataTest extends ReconcilerFixture {
    private static final Item IN_TRASH = Item.newBuilder()
            .setKey("trash/a")
            .setTrashedRoot(
                    TrashedRootItem.newBuilder().setInstance("a").setRoot("a").setDeleted(true))
            .build();

    @BeforeEach
    void deliverTheImage() {
        engine.delivered = true;
    }

    @Test
    void aContainerInTheTrashIsStoppedAndStaysUntilThatIsEmptied() {
        want(item(true));
        step();
        engine.written = 123;
        want(IN_TRASH);
        outlastTheGrace();
        startAgent("next boot");
        outlastTheGrace();
        assertThat(engine.containers).containsKey("a");
        assertThat(engine.runs()).isFalse();
        assertThat(engine.retired).containsExactly("a");
        assertThat(report.current().getItems(0).getUsedBytes()).isEqualTo(123);

        want();
        outlastTheGrace();
        assertThat(engine.containers).isEmpty();
    }

    @Test
    void aRestoredContainerRunsAgainAlsoWhileItsEntryIsStillAssigned() {
        want(item(true));
        step();
        want(IN_TRASH);
        step();
        want(IN_TRASH, item(true));
        outlastTheGrace();
        assertThat(engine.runs()).isTrue();
        assertThat(engine.stops).isEqualTo(1);
    }

    @Test
    void savedFilesOutlastTheEndOfTheirEntryUntilTheirInstanceAsksForThem() {
        engine.savedRoots.add("old");
        want(item(true));
        step();
        step();
        want(keeping(InstanceItem.newBuilder().setRoot("old")));
        outlastTheGrace();
        assertThat(engine.savedRoots).containsExactly("old");

        want(item(true));
        outlastTheGrace();
        assertThat(engine.savedRoots).isEmpty();
    }

    @Test
    void aNewContainerWaitsForTheVolumeOfItsImage() {
        engine.imageVolumes = new InstanceEngine.ImageVolumes(List.of("/db"), List.of("/db"), true);
        want(keeping(InstanceItem.newBuilder()));
        outlastTheGrace();
        assertThat(engine.runs()).isFalse();
        assertThat(report.current().getItems(0).getDeclaredPathsList()).containsExactly("/db");
        assertThat(report.current().getItems(0).hasDeclaredBytes()).isTrue();

        want(keeping(InstanceItem.newBuilder()
                .addVolumes(VolumeItem.newBuilder().setId("v").setPath("/db"))));
        assertThat(step()).isEqualTo("active");
    }

    @Test
    void aContainerWithDataStartsWithoutWaitingForTheMasters() {
        engine.imageVolumes = new InstanceEngine.ImageVolumes(List.of("/db"), List.of("/db"), false);
        want(keeping(InstanceItem.newBuilder()));
        assertThat(step()).isEqualTo("active");
    }

    @Test
    void aWorkerThatCannotMakeVolumesAsksForNone() {
        engine.imageVolumes = new InstanceEngine.ImageVolumes(List.of("/db"), List.of("/db"), true);
        engine.movableBytes = OptionalLong.empty();
        want(keeping(InstanceItem.newBuilder()));
        assertThat(step()).isEqualTo("active");
        assertThat(report.current().getItems(0).hasDeclaredBytes()).isFalse();
    }

    private static Item keeping(InstanceItem.Builder more) {
        return item(true).toBuilder()
                .mergeInstance(more.setProtect(true).build())
                .build();
    }

    private void outlastTheGrace() {
        for (int i = 0; i < 20; i++) {
            step();
        }
    }
}
