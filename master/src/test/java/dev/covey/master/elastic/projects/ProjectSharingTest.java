package dev.covey.master.elastic.projects;

import static dev.covey.master.elastic.projects.ProjectFixture.SOURCE;
import static dev.covey.master.elastic.projects.ProjectFixture.definition;
import static dev.covey.master.elastic.projects.ProjectFixture.send;
import static dev.covey.master.elastic.projects.ProjectFixture.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.guests.scheduler.InstanceShape;
import dev.covey.model.elastic.ForeignApplication;
import dev.covey.model.elastic.ForeignApplication.ForeignContainer;
import dev.covey.model.guests.FlavorSpec;
import dev.covey.model.guests.GuestKinds;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What a project's deploy does about the rest of its servers. */
@Timeout(120)
final class ProjectSharingTest {

    private static final String DATABASE =
            "{services: {db: {image: postgres, volumes: ['data:/data']}}, volumes: {data: {}}}";

    private static final ForeignApplication ORIGINAL = new ForeignApplication(
            List.of(new ForeignContainer(
                    "c1",
                    "shop-db-1",
                    "db",
                    true,
                    Map.of("/data", "/engine/shop_data", "/unnamed", "/engine/3f2a"),
                    Map.of(),
                    List.of())),
            Map.of("shop_data", "/engine/shop_data"));

    @AutoClose
    private final ProjectFixture cluster = new ProjectFixture();

    @Test
    void aFirstDeployDoesNotStartAnEmptyTwinOfWhatComposeRuns() {
        cluster.api.worker.underCompose = ORIGINAL;

        var plan = succeeded(send(cluster.root, "shop:plan", definition(DATABASE), SOURCE));

        assertThat(plan.path("takeovers").toString()).contains("stops shop-db-1", "/engine/shop_data", "/engine/3f2a");
        assertThat(cluster.ask("shop", DATABASE).code()).isEqualTo("takes_over");
        succeeded(ProjectFixture.takeOver(cluster.root, "shop", definition(DATABASE), SOURCE));
    }

    @Test
    void theOriginalsNeverReplaceWhatAProjectHasWrittenSince() {
        cluster.deploy("shop", DATABASE);
        cluster.api.worker.underCompose = ORIGINAL;

        assertThat(succeeded(send(cluster.root, "shop:plan", definition(DATABASE), SOURCE))
                        .path("takeovers"))
                .isEmpty();
    }

    @Test
    void afterAReturnToComposeNeitherCopyOfTheDataIsChosenSilently() {
        cluster.deploy("shop", DATABASE);
        var volume = cluster.resources().find(GuestKinds.VOLUME, "shop-data");
        cluster.seed.commit(cluster.transaction().update(volume, volume.spec().withHoldsData(true)));
        cluster.delete("shop", false);
        cluster.api.worker.underCompose = ORIGINAL;

        assertThat(ProjectFixture.takeOver(cluster.root, "shop", definition(DATABASE), SOURCE)
                        .text())
                .contains("two_copies", "shop-data");
    }

    @Test
    void anUnnamedVolumeThatWasTakenOverIsMountedAgainAfterADeletion() {
        cluster.api.worker.underCompose = ORIGINAL;
        cluster.carryOut(ProjectFixture.takeOver(cluster.root, "shop", definition(DATABASE), SOURCE));
        var mounts = cluster.service("shop-db")
                .member()
                .onWorker()
                .orElseThrow()
                .options()
                .volumes();
        cluster.api.worker.underCompose = new ForeignApplication(List.of(), Map.of());
        cluster.delete("shop", false);

        cluster.deploy("shop", DATABASE);

        assertThat(cluster.service("shop-db")
                        .member()
                        .onWorker()
                        .orElseThrow()
                        .options()
                        .volumes())
                .hasSize(2)
                .isEqualTo(mounts);
    }

    @Test
    void aServiceHasNoLimitUnlessItsFileSetsOne() {
        cluster.deploy("shop", "services: {web: {image: a, mem_limit: 1g, cpus: 2}}");
        assertThat(sizeOf("shop-web")).isEqualTo(new FlavorSpec(2000, 1L << 30, 0));

        cluster.deploy("shop", "services: {web: {image: a, mem_reservation: 200m}}");
        assertThat(sizeOf("shop-web")).isEqualTo(new FlavorSpec(0, 0, 0, 200L << 20));
    }

    @Test
    void aNewProjectDoesNotGetTheAddressesOfOneInTheTrash() {
        cluster.deploy("shop", DATABASE);
        String range =
                cluster.resources().list(GuestKinds.NETWORK).getFirst().spec().range();
        cluster.delete("shop", false);
        cluster.seed.commit(cluster.transaction().delete(cluster.resources().find(GuestKinds.NETWORK, "shop")));

        cluster.deploy("blog", DATABASE);

        assertThat(cluster.resources().list(GuestKinds.NETWORK))
                .singleElement()
                .matches(network -> !network.spec().range().equals(range));
    }

    private FlavorSpec sizeOf(String service) {
        return InstanceShape.size(
                cluster.resources(),
                cluster.service(service).member().onWorker().orElseThrow());
    }
}
