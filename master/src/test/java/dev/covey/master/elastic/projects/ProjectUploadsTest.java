package dev.covey.master.elastic.projects;

import static dev.covey.master.elastic.projects.ProjectFixture.SOURCE;
import static dev.covey.master.elastic.projects.ProjectFixture.definition;
import static dev.covey.master.elastic.projects.ProjectFixture.send;
import static dev.covey.master.elastic.projects.ProjectFixture.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.elastic.control.ImagePruner;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.wiring.TestApiClient.Answer;
import dev.covey.model.Sha256Digests;
import dev.covey.model.elastic.ProjectDefinition.VolumeDefinition;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.storage.ImageBlob;
import dev.covey.model.json.Json;
import dev.covey.runtime.control.ReconcileContext;
import dev.covey.runtime.control.ReconcilePlan;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;

/** Uploads of archives and built images, from their announcement to their pruning. */
@Timeout(120)
final class ProjectUploadsTest {
    @AutoClose
    private final ProjectFixture cluster = new ProjectFixture();

    private static String digest(String content) {
        return Sha256Digests.hex(content);
    }

    private static String configuration(String... layers) {
        return Json.text(Map.of(
                "rootfs",
                Map.of(
                        "diff_ids",
                        Stream.of(layers)
                                .map(layer -> "sha256:" + digest(layer))
                                .toList())));
    }

    private Answer announce(String configuration, String... layers) {
        var request = new ProjectUploads.ProjectUploadRequest(
                digest(configuration),
                configuration.length(),
                Optional.of("web"),
                Optional.of(Stream.of(layers)
                        .map(layer -> new ImageBlob(digest(layer), layer.length()))
                        .toList()));
        return cluster.root.post(ApiEndpoint.SELF + "/projects/shop/uploads", Json.text(request));
    }

    private Answer put(String project, String upload, String file, String content) {
        return cluster.root
                .with("Content-Type", "application/octet-stream")
                .put(
                        "%s/projects/%s/uploads/%s/%s?offset=0"
                                .formatted(ApiEndpoint.SELF, project, digest(upload), digest(file)),
                        content);
    }

    private static List<String> missing(Answer answer) {
        return succeeded(answer)
                .path("missing")
                .valueStream()
                .map(JsonNode::asString)
                .toList();
    }

    /** Sends the files that are missing, and returns the answer to the announcement that should complete the upload. */
    private Answer upload(String configuration, String... layers) {
        List<String> missing = missing(announce(configuration, layers));
        Stream.concat(Stream.of(configuration), Stream.of(layers))
                .filter(file -> missing.contains(digest(file)))
                .forEach(file -> succeeded(put("shop", configuration, file, file)));
        return announce(configuration, layers);
    }

    private Answer deploy(String project, String configuration) {
        var built = definition("services: {web: {image: a}}").mapServices(web -> web.withBuilt(digest(configuration)));
        return send(cluster.root, project + ":deploy", built, SOURCE);
    }

    @Test
    void onlyNewLayersAreSent() {
        assertThat(missing(upload(configuration("base", "one"), "base", "one"))).isEmpty();

        String next = configuration("base", "two");

        assertThat(missing(announce(next, "base", "two"))).containsExactlyInAnyOrder(digest(next), digest("two"));
    }

    @Test
    void layersThatTheConfigurationDoesNotNameAreRefusedAndCanBeCorrected() {
        String image = configuration("base", "one");

        assertThat(upload(image, "base", "evil").text()).contains("must be those that the image's configuration names");
        assertThat(upload(image, "one", "base").text()).contains("must be those that the image's configuration names");
        assertThat(deploy("shop", image).code()).isEqualTo("upload_missing");

        succeeded(upload(image, "base", "one"));
        cluster.carryOut(deploy("shop", image));
    }

    @Test
    void aFileMustBeAnnouncedToItsProjectAndMatchItsDigest() {
        String image = configuration("base");
        succeeded(announce(image, "base"));

        assertThat(put("shop", image, "other", "other").code()).isEqualTo("upload_missing");
        assertThat(put("blog", image, "base", "base").code()).isEqualTo("upload_missing");
        assertThat(put("shop", image, "base", "evil").status()).isBetween(400, 422);
        assertThat(missing(announce(image, "base"))).contains(digest("base"));
    }

    @Test
    void aVolumeThatIsOnNoWorkerYetFollowsItsFolder() {
        var plain = ProjectFixture.definition("{services: {web: {image: a, volumes: ['v:/v']}}, volumes: {v: }}");
        for (String folder : List.of("first", "second", "after a deletion")) {
            var request = new ProjectUploads.ProjectUploadRequest(
                    digest(folder), folder.length(), Optional.empty(), Optional.empty());
            succeeded(cluster.root.post(ApiEndpoint.SELF + "/projects/shop/uploads", Json.text(request)));
            succeeded(put("shop", folder, folder, folder));
            succeeded(cluster.root.post(ApiEndpoint.SELF + "/projects/shop/uploads", Json.text(request)));
            if (folder.endsWith("deletion")) {
                cluster.delete("shop", false);
            }

            var seeded =
                    plain.withVolumes(List.of(new VolumeDefinition("v", "", false, digest(folder), Json.object())));
            cluster.carryOut(ProjectFixture.send(cluster.root, "shop:deploy", seeded, ProjectFixture.SOURCE));

            String image = cluster.service("shop-web")
                    .member()
                    .onWorker()
                    .orElseThrow()
                    .options()
                    .files()
                    .getFirst()
                    .image();
            assertThat(cluster.resources()
                            .require(GuestKinds.IMAGE, image)
                            .spec()
                            .digest())
                    .isEqualTo(digest(folder));
        }
    }

    @Test
    void anotherProjectCannotDeployAnUpload() {
        succeeded(upload(configuration("base"), "base"));

        assertThat(deploy("blog", configuration("base")).code()).isEqualTo("upload_missing");
    }

    @Test
    void anUploadIsPrunedAfterADayUnlessAKeptVersionNeedsIt() {
        List.of("old", "current", "unused").forEach(layer -> succeeded(upload(configuration(layer), layer)));
        succeeded(announce(configuration("abandoned"), "abandoned"));
        cluster.carryOut(deploy("shop", configuration("old")));
        cluster.carryOut(deploy("shop", configuration("current")));

        assertThat(afterPruning(Duration.ofHours(23))).hasSize(4);
        assertThat(afterPruning(Duration.ofHours(25)))
                .containsExactlyInAnyOrder(digest(configuration("old")), digest(configuration("current")));
    }

    private List<String> afterPruning(Duration later) {
        var context = new ReconcileContext(
                cluster.resources(), "1.1", cluster.api.time.instant().plus(later), 0, List.of());
        ReconcilePlan plan = new ImagePruner().reconcile("all", context);
        cluster.seed.commit(cluster.transaction().addAll(plan.conditions(), plan.changes()));
        return cluster.resources().list(GuestKinds.IMAGE).stream()
                .map(image -> image.spec().digest())
                .toList();
    }
}
