package dev.covey.master.elastic.projects;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.platform.version.FeatureLevel;
import dev.covey.master.platform.version.ReleaseVersion;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.storage.VolumeSpec;
import dev.covey.runtime.control.ReconcileContext;
import dev.covey.runtime.control.ReconcilePlan;
import dev.covey.runtime.resource.ResourceSeeder;
import dev.covey.runtime.resource.TransactionBuilder;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The volume of a project grows by itself unless its file, or a user, gives it a size. */
final class ProjectVolumeSizeTest {
    private static final String FILE = """
            services: {db: {image: postgres, volumes: ["data:/db"]}}
            volumes: {data: {%s}}
            """;

    private final ProjectFixture cluster = new ProjectFixture();

    @AfterEach
    void stop() {
        cluster.close();
    }

    private VolumeSpec volume(String project) {
        return cluster.resources().find(GuestKinds.VOLUME, project + "-data").spec();
    }

    private void reach(FeatureLevel level) {
        TransactionBuilder builder = cluster.transaction();
        level.addTo(builder);
        cluster.seed.commit(builder);
    }

    private void reconcile(String project) {
        String id = cluster.resources().find(ElasticKinds.PROJECT, project).id();
        var context = new ReconcileContext(cluster.resources(), "1.1", cluster.api.time.instant(), 0, List.of());
        ReconcilePlan plan = new UnsizedVolumeController((_, box) -> ResourceSeeder.open(box)).reconcile(id, context);
        cluster.seed.commit(cluster.transaction().addAll(plan.conditions(), plan.changes()));
    }

    @Test
    void theFileSetsAndRemovesTheSize() {
        reach(FeatureLevel.latest());
        cluster.deploy("shop", FILE.formatted(""));
        assertThat(volume("shop").grows()).isTrue();

        cluster.deploy("shop", FILE.formatted("x-covey: {bytes: 400MiB}"));
        assertThat(volume("shop").fixedBytes()).contains(400L << 20);

        cluster.deploy("shop", FILE.formatted(""));
        assertThat(volume("shop").grows()).isTrue();
    }

    @Test
    void aSizeThatAUserHasSetOutlastsADeploy() {
        reach(FeatureLevel.latest());
        cluster.deploy("shop", FILE.formatted(""));
        cluster.write("PATCH volumes/shop-data {'bytes': 1073741824}");

        cluster.deploy("shop", FILE.formatted(""));
        reconcile("shop");

        assertThat(volume("shop").fixedBytes()).contains(1L << 30);
    }

    @Test
    void aVolumeOfTheDefaultSizeGrowsOnceTheUpgradeIsFinal() {
        reach(new FeatureLevel(2, new ReleaseVersion(0, 2, 0), "", "3.7"));
        cluster.deploy("shop", FILE.formatted(""));
        cluster.deploy("sized", FILE.formatted("x-covey: {bytes: 400MiB}"));
        reconcile("shop");
        assertThat(volume("shop").fixedBytes()).contains(10L << 30);
        assertThat(cluster.root.send("POST volumes {'name': 'new'}").text()).contains("covey upgrade finalize");

        reach(FeatureLevel.latest());
        List.of("shop", "sized").forEach(this::reconcile);

        assertThat(volume("shop").grows()).isTrue();
        assertThat(volume("sized").fixedBytes()).contains(400L << 20);
    }
}
