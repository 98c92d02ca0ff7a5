package dev.covey.master.guests.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.covey.master.guests.instances.InstanceWorkload;
import dev.covey.master.guests.instances.status.ObservedInstance;
import dev.covey.master.guests.placement.InstanceMigration;
import dev.covey.master.guests.placement.ObservedVolume;
import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.master.platform.version.FeatureLevel;
import dev.covey.model.ReportedState;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.OperationSpec;
import dev.covey.model.guests.InstanceClass;
import dev.covey.model.guests.InstanceSpec;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Containers that share a volume migrate together. "app" leads them. */
final class SharingGroupMigrationTest extends SharingGroupFixture {
    private void createMovableGroup() {
        createGroup("");
        put(FeatureLevel.ROW, FeatureLevel.latest());
    }

    private void advance(String target, InstanceMigration.Phase... phases) {
        if (!resources().exists(CoreKinds.OPERATION, "operation")) {
            engine.seed.create(
                    "operation", OperationSpec.of(MigrationJob.TYPE, "db", "anna", Map.of("instance", "db")));
        }
        for (InstanceMigration.Phase phase : phases) {
            engine.seed.commit(new AdvanceMigration("db", "operation", phase, target)
                    .plan(commandContext())
                    .builder());
            engine.settle();
        }
    }

    private void switchTo(String target) {
        createMovableGroup();
        advance(target, InstanceMigration.Phase.COPYING, InstanceMigration.Phase.COMMITTED);
        assertThat(status("app").node()).isEqualTo(target);
        assertThat(status("db").node()).as("until its leader has started").isEqualTo("a");
    }

    private void report(String id, String node, ReportedState state) {
        put(
                ObservedInstance.row(id),
                new ObservedInstance(node, state, "No.", Optional.empty(), Optional.of(1L), Optional.empty()));
    }

    private Collection<InstanceMigration> migrations() {
        return InstanceMigration.ofOperation(resources().view(), "operation").values();
    }

    private Stream<String> trash() {
        return resources().stream(CoreKinds.TRASH).map(entry -> entry.name().replaceFirst("-before-migration-.*", ""));
    }

    @ParameterizedTest
    @CsvSource({"b, app db files rows", "c, app db"})
    void allMoveAndWhatDoesNotBecomeAReplicaGoesToTheTrash(String target, String kept) {
        switchTo(target);
        assertThat(trash()).isEmpty();

        report("app", target, ReportedState.ACTIVE);
        report("db", target, ReportedState.ACTIVE);

        assertThat(workers()).containsExactly(target);
        assertThat(migrations())
                .hasSize(2)
                .allMatch(each -> each.phase() == InstanceMigration.Phase.SUCCEEDED
                        && each.why().isEmpty());
        assertThat(trash()).containsExactlyInAnyOrder(kept.split(" "));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void allReturnIfTheLeaderDoesNotStart(boolean refused) {
        switchTo("b");

        if (refused) {
            report("app", "b", ReportedState.REFUSED);
        } else {
            lost.put("b", engine.clock.nanos());
            engine.pass(Duration.ofSeconds(30));
        }

        assertThat(workers()).containsExactly("a");
        assertThat(migrations()).noneMatch(InstanceMigration::isActive);
        assertThat(PlacedVolume.find(resources(), "rows").location().copy()).isEqualTo("rows-0");
        assertThat(trash()).isEmpty();
    }

    /** A project's services with a common volume also have an affinity. */
    @Test
    void theAffinityOfItsOwnMembersDoesNotHoldAGroup() {
        createMovableGroup();
        for (String id : List.of("app", "db")) {
            change(id, spec -> spec.with(new InstanceSpec.Placement("", "", "", "shop/db", "")));
        }

        advance("b", InstanceMigration.Phase.COPYING);

        assertThat(migrations()).hasSize(2).allMatch(InstanceMigration::isActive);
    }

    @Test
    void aReversedReplicaStaysInAMoveToAThirdWorker() {
        switchTo("c");
        List.of("app", "db").forEach(id -> report(id, "c", ReportedState.ACTIVE));
        for (String id : VOLUMES) {
            put(
                    ObservedVolume.PREFIX + id,
                    new ObservedVolume("c", id + "-r0", 1, ReportedState.ACTIVE, "", true, Optional.empty()));
        }

        advance("b", InstanceMigration.Phase.COPYING, InstanceMigration.Phase.COMMITTED);

        for (String id : VOLUMES) {
            PlacedVolume volume = PlacedVolume.find(resources(), id);
            assertThat(volume.location().node()).isEqualTo("b");
            assertThat(volume.replicaNode()).contains("a");
            assertThat(volume.replicaCopy()).isEqualTo(id + "-0");
        }
    }

    @Test
    void aFollowerThatDoesNotStartNeverTakesTheVolumesBack() {
        switchTo("b");
        report("app", "b", ReportedState.ACTIVE);

        report("db", "b", ReportedState.REFUSED);

        assertThat(workers()).containsExactly("b");
        assertThat(migrations()).extracting(InstanceMigration::why).containsExactly("", "No.");
    }

    @Test
    void aGroupWhoseSourceIsLostDuringTheCopyFailsOverTogether() {
        createMovableGroup();
        advance("b", InstanceMigration.Phase.COPYING);

        loseWorker();

        assertThat(migrations()).allMatch(each -> each.phase() == InstanceMigration.Phase.ABORTED);
        assertThat(workers()).containsExactly("c");
    }

    @ParameterizedTest
    @CsvSource({"SINGLETON, 1", "KEEP, 0"})
    void aDrainStartsOneMigrationIfAllAreSingletons(InstanceClass kind, int operations) {
        createMovableGroup();
        change("db", _ -> container(kind, GIBIBYTE, VOLUMES));

        drain("a");
        engine.pass(Duration.ofMinutes(2));

        assertThat(resources().list(CoreKinds.OPERATION)).hasSize(operations);
        assertThat(InstanceWorkload.SINGLETON_SHARING_VOLUMES.leaving(resources(), "a"))
                .hasSize(2 * operations);
    }

    @Test
    void aGroupThatCannotMoveIsRefusedWithTheReason() {
        createMovableGroup();
        change("app", _ -> container(InstanceClass.SINGLETON, 5 * GIBIBYTE, List.of("files")));
        change("db", _ -> container(InstanceClass.SINGLETON, 5 * GIBIBYTE, VOLUMES));
        assertThatThrownBy(() -> advance("b", InstanceMigration.Phase.COPYING)).hasMessageContaining("10240 MiB");

        report("app", "a", ReportedState.FAILED);
        assertThatThrownBy(() -> advance("b", InstanceMigration.Phase.COPYING))
                .hasMessageContaining("instance 'app', which is neither running nor stopped");

        put(FeatureLevel.ROW, FeatureLevel.oldest());
        assertThatThrownBy(() -> advance("b", InstanceMigration.Phase.COPYING))
                .hasMessageContaining("upgrade finalize");
    }
}
