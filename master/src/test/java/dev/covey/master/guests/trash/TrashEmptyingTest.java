package dev.covey.master.guests.trash;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.guests.placement.ObservedVolume;
import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.master.guests.placement.TrashedVolumes;
import dev.covey.master.platform.trash.TrashBin;
import dev.covey.master.platform.trash.TrashExpiryController;
import dev.covey.master.platform.version.RecoveryRecord;
import dev.covey.model.ReportedState;
import dev.covey.model.ResourceMeta;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.TrashSpec;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.model.guests.storage.VolumeSpec;
import dev.covey.runtime.control.EngineFixture;
import dev.covey.runtime.resource.TransactionBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What Covey empties by itself: what is seven days old, and the oldest on a full disk. */
final class TrashEmptyingTest {
    private static final long GB = 1_000_000_000;

    private final EngineFixture engine =
            new EngineFixture(new TrashExpiryController(List.of()), new TrashSpaceController(List.of()));

    @BeforeEach
    void fill() {
        engine.seed.cluster("own").node("w1", NodeRole.WORKER).node("w2", NodeRole.WORKER);
        trash("a-failover", "w1", TrashSpec.TrashCause.FAILOVER);
        trash("b-elsewhere", "w2", TrashSpec.TrashCause.DELETED);
        trash("c-oldest", "w1", TrashSpec.TrashCause.DELETED);
        engine.pass(Duration.ofDays(1));
        trash("d-newest", "w1", TrashSpec.TrashCause.DELETED);
    }

    private void trash(String name, String node, TrashSpec.TrashCause cause) {
        engine.seed.create(name, VolumeSpec.of(5 * GB, "", new VolumeSpec.Origin(node, "", name + "-0")));
        PlacedVolume volume = PlacedVolume.find(engine.resources(), name);
        var builder = new TransactionBuilder(engine.store.view());
        var bin = new TrashBin(
                engine.store.view(),
                builder,
                ResourceMeta.first(name, name, engine.clock.instant()),
                volume.resource(),
                cause,
                "");
        TrashedVolumes.put(bin, volume, volume.spec());
        bin.close();
        engine.seed.commit(builder);
    }

    private void reportFreeOnFirstWorker(long freeBytes) {
        var builder = new TransactionBuilder(engine.store.view());
        for (String name : List.of("a-failover", "c-oldest", "d-newest")) {
            builder.put(
                    ObservedVolume.PREFIX + name,
                    new ObservedVolume(
                            "w1",
                            name + "-0",
                            1,
                            ReportedState.ACTIVE,
                            "",
                            false,
                            Optional.empty(),
                            Optional.empty(),
                            Optional.empty(),
                            Optional.of(new ObservedVolume.PoolSpace(100 * GB - freeBytes, 100 * GB)),
                            Optional.of(new ObservedVolume.Usage(4 * GB, Optional.empty(), Optional.empty())),
                            Optional.empty()));
        }
        engine.seed.commit(builder);
        engine.settle();
    }

    private List<String> entries() {
        return engine.store.view().ids(CoreKinds.TRASH);
    }

    @Test
    void anEntryGoesAfterSevenDaysUnlessAFailoverHasLeftIt() {
        engine.pass(Duration.ofDays(6).minusMinutes(2));
        assertThat(entries()).hasSize(4);

        engine.pass(Duration.ofMinutes(4));
        assertThat(entries()).containsExactly("a-failover", "d-newest");

        engine.pass(Duration.ofDays(2));
        assertThat(entries()).containsExactly("a-failover");
    }

    @Test
    void aRestoreOfTheClusterGivesEachEntrySevenDaysAgain() {
        engine.pass(Duration.ofDays(5));
        var builder = new TransactionBuilder(engine.store.view());
        builder.put(new RecoveryRecord(
                        2,
                        engine.clock.instant(),
                        "root@one",
                        "one",
                        "one",
                        List.of(),
                        new RecoveryRecord.LogPosition(1, 1))
                .put());
        engine.seed.commit(builder);
        engine.pass(Duration.ofDays(7).minusMinutes(2));
        assertThat(entries()).hasSize(4);
        engine.pass(Duration.ofMinutes(4));
        assertThat(entries()).containsExactly("a-failover");
    }

    @Test
    void aDiskAtItsReserveLosesTheOldestOfWhatUsersHaveDeletedThere() {
        reportFreeOnFirstWorker(3 * GB);
        assertThat(entries()).hasSize(4);

        reportFreeOnFirstWorker(2 * GB);
        assertThat(entries()).containsExactly("a-failover", "b-elsewhere", "d-newest");
        assertThat(engine.resources().list(CoreKinds.EVENT))
                .singleElement()
                .satisfies(event -> assertThat(event.spec().text()).contains("'w1'", "volume 'c-oldest'"));

        engine.pass(Duration.ofMinutes(5));
        assertThat(entries()).containsExactly("a-failover", "b-elsewhere");
    }

    @Test
    void whatAFailoverHasLeftGoesWithItsWorker() {
        engine.seed.delete(CoreKinds.NODE, "w1");
        engine.settle();

        assertThat(entries()).doesNotContain("a-failover");
    }
}
