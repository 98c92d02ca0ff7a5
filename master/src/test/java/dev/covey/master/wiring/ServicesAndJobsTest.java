package dev.covey.master.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.platform.auth.OnBehalfHeaders;
import dev.covey.model.guests.storage.ImageSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Services and jobs in the API, the command line and manifests, beside the clusters whose rows they share. */
final class ServicesAndJobsTest {
    @TempDir
    Path directory;

    private GuestCluster cluster;

    @BeforeEach
    void start() throws IOException {
        cluster = new GuestCluster(directory);
        for (String image : List.of("base", "next")) {
            cluster.seed.create(image, new ImageSpec("a".repeat(64), 1, ImageSpec.Layout.ROOT, true));
        }
        covey("service create web --image base --port 8080 --min 2 --no-wait");
        covey("cluster create queue --image base --no-wait");
        covey("job create report --image base --cron=@CRON --no-wait");
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private String covey(String command) {
        return cluster.local
                .covey(Stream.of(command.split(" ", -1))
                        .map(word -> word.replace("@CRON", "30 2 * * *"))
                        .toArray(String[]::new))
                .succeeded();
    }

    private TestApiClient.Answer send(String request) {
        return cluster.send(request, "");
    }

    private List<String> names(String collection) {
        return send("GET " + collection)
                .json()
                .path("items")
                .valueStream()
                .map(item -> item.path("name").asString())
                .toList();
    }

    private ApplyCommandTest.Ended apply(String yaml, String options) throws IOException {
        Path file = Files.writeString(directory.resolve("covey.yaml"), yaml);
        return cluster.covey("apply --yes " + options + "-f " + file);
    }

    @Test
    void eachCollectionHasOnlyItsOwnKind() {
        assertThat(names("services")).containsExactlyInAnyOrder("web", "queue");
        assertThat(names("jobs")).containsExactly("report");
        assertThat(send("GET jobs/report").json().at("/elastic/application").asString())
                .isEqualTo("job");
        for (String request : List.of(
                "GET services/report",
                "DELETE services/report",
                "PATCH services/report {}",
                "POST services/report:run {}")) {
            TestApiClient.Answer answer = send(request);
            assertThat(answer.status()).isEqualTo(404);
            assertThat(answer.code()).isEqualTo("not_found");
            assertThat(answer.text()).contains("There is no service 'report'. That is the name of a job.");
        }
    }

    @Test
    void aNameThatIsAlsoAPathBelowAClusterLeadsToTheService() {
        for (String name : List.of("history", "domains")) {
            cluster.write("POST services {'name': '%s', 'image': 'base'}".formatted(name));
            assertThat(send("GET services/" + name).json().path("name").asString())
                    .isEqualTo(name);
        }
    }

    @Test
    void aFieldOfAnotherKindIsRefused() {
        for (String request : List.of(
                "POST services {'name': 'a', 'image': 'base', 'cron': '* * * * *'}",
                "PATCH services/web {'vpnRoute': 'pool'}",
                "POST jobs {'name': 'a', 'image': 'base', 'port': 80}",
                "PATCH jobs/report {'minSize': 1}")) {
            assertThat(send(request).code()).as(request).isEqualTo("unknown_field");
        }
        assertThat(send("POST jobs {'name': 'a'}").text()).contains("image is required");
    }

    @Test
    void theScopeOfClustersCoversThemVerbByVerb() {
        String create = "POST services {'name': 'a', 'image': 'base'}";
        assertThat(scoped("update").send(create).status()).isEqualTo(403);
        assertThat(scoped("create").send(create).status()).isEqualTo(202);
        assertThat(scoped("read").send("GET jobs/report").status()).isEqualTo(200);
    }

    private TestApiClient scoped(String verb) {
        return new TestApiClient("http://127.0.0.1:" + cluster.local.api.port())
                .root()
                .with(OnBehalfHeaders.SCOPE, "clusters/" + verb);
    }

    @Test
    void eachListHasItsOwnRowsAndColumns() {
        assertThat(covey("service list"))
                .contains("HEALTHY", "ROLLOUT", "web", "0/2", "8080", "queue", "Progressing")
                .doesNotContain("report");
        assertThat(covey("job list"))
                .contains("SCHEDULE", "report", "30 2 * * *")
                .doesNotContain("web");
        assertThat(covey("cluster list")).contains("web", "covey job list").doesNotContain("queue", "report");
        assertThat(covey("cluster list -o json")).contains("web").doesNotContain("queue", "report");
        assertThat(covey("job show report")).contains("30 2 * * *").doesNotContain("Scaling");
    }

    @Test
    void theCommandsChangeRunAndDeleteByName() {
        assertThat(covey("service update web --max 4 --name shop")).contains("The service is updated.");
        assertThat(covey("service scale shop 3")).contains("Service 'shop' is scaling to 3 instances.");
        covey("service rollout shop --image next --no-wait");
        assertThat(covey("service show shop")).contains("next", "Progressing, version 2");
        assertThat(cluster.covey("service rollback shop").err()).contains("See 'covey service history'.");
        assertThat(covey("service domain list shop")).contains("There are no domains.");

        covey("job update report --image next --no-wait -- true");
        assertThat(covey("job run report --no-wait")).contains("report-run-1");
        assertThat(covey("job runs report")).contains("report-run-1");

        assertThat(covey("job delete report --plan")).contains("It can be restored from the trash");
        assertThat(covey("job delete report --yes --no-wait")).contains("Job 'report' is in the trash.");
        assertThat(names("jobs")).isEmpty();
    }

    @Test
    void theHelpHasOnlyTheOptionsThatApplyInGroups() {
        assertThat(covey("job create --help"))
                .containsSubsequence("Container:", "--env", "--image", "Runs:", "--cron", "Other options:")
                .doesNotContain("--port", "--min", "Load balancer:");
        assertThat(covey("service create --help"))
                .containsSubsequence("Data and placement:", "--volume", "Scaling:", "--min")
                .doesNotContain("--cron", "--vpn-route", "--cloud");
        assertThat(covey("job --help")).contains("Shows one job.");
        assertThat(covey("service show --help")).contains("Shows one service.", "The service's name or id.");
        assertThat(covey("cluster create --help")).contains("--vpn-route").doesNotContain("--cron", "--volume");
    }

    @Test
    void anExportAppliesWithoutAChange() throws IOException {
        String yaml = covey("export cluster");
        assertThat(yaml).contains("kind: service", "kind: job").doesNotContain("kind: cluster");
        assertThat(covey("export job")).contains("report").doesNotContain("web");
        assertThat(apply(yaml, "--prune ").succeeded()).contains("3 unchanged");
    }

    @Test
    void manifestsCreateUpdateAndPruneOnlyTheirOwnKind() throws IOException {
        apply("[{kind: job, name: report, image: next}, {kind: job, name: backup, image: base}]", "--prune ")
                .succeeded();
        assertThat(send("GET jobs/report").json().at("/elastic/imageName").asString())
                .isEqualTo("next");
        assertThat(names("services")).hasSize(2);

        apply("{kind: service, name: web, image: next}", "--prune ").succeeded();
        assertThat(names("services")).containsExactly("web");
        assertThat(names("jobs")).containsExactlyInAnyOrder("report", "backup");

        apply("[{kind: cluster, name: web}, {kind: job, name: backup}]", "--prune ")
                .succeeded();
        assertThat(names("jobs")).containsExactly("backup");
        assertThat(names("services")).containsExactly("web");
    }

    @Test
    void manifestsAreCheckedAgainstTheirKind() throws IOException {
        assertThat(apply("{kind: job, name: a, image: base, port: 80}", "").err())
                .contains("There is no field 'port'");
        assertThat(apply("[{kind: service, name: web}, {kind: cluster, name: web}]", "")
                        .err())
                .contains("service 'web' is also declared as a cluster");
        apply(
                        "[{kind: service, name: blog, image: base, port: 80}, {kind: domain, name: blog.example.org, cluster: blog}]",
                        "--plan ")
                .succeeded();
    }
}
