package dev.covey.master.platform.kinds;

import static dev.covey.master.platform.api.ApiEndpoint.SELF;
import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.guests.instances.InstanceFailure;
import dev.covey.master.wiring.ApiFixture;
import dev.covey.master.wiring.EventReader;
import dev.covey.master.wiring.TestApiClient;
import dev.covey.model.guests.FlavorSpec;
import dev.covey.model.guests.storage.ImageSpec;
import dev.covey.model.json.Json;
import dev.covey.runtime.resource.ResourceSeeder;
import dev.covey.runtime.resource.TransactionBuilder;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;

/** Walks the collections of the API's document: each path whose response has {@code items}. */
@Timeout(60)
final class ApiCollectionsTest {

    private static final Map<String, String> LOGS =
            Map.of(SELF + "/events", "Only Covey writes it.", "/v1/audit", "Only Covey writes it.");

    /** They are filtered and sorted, but have no revisions to page, watch or guard with. */
    private static final Map<String, String> NOT_RESOURCES = Map.ofEntries(
            Map.entry(
                    SELF + "/backup-repositories/{repository}/backups",
                    "The repository knows them, and outlives the store."),
            Map.entry(
                    SELF + "/backup-repositories/{repository}/contents",
                    "The repository knows them, and outlives the store."),
            Map.entry(SELF + "/projects/{project}/backups", "The repository knows them, and outlives the project."),
            Map.entry(SELF + "/instance-failures", "A log of the last day."),
            Map.entry(SELF + "/users/{user}/devices", "A user's devices are one bounded row."),
            Map.entry(SELF + "/nodes/{node}/workloads", "A summary of other resources."),
            Map.entry(SELF + "/nodes/{node}/claims", "Derived from other resources."),
            Map.entry(SELF + "/trash/{entry}/matches", "The answer to one question about the trash."),
            Map.entry(SELF + "/pool-usage", "Derived from the workers' reports."),
            Map.entry(SELF + "/unreadable-rows", "Faults that the active master has met."),
            Map.entry(SELF + "/metrics", "The active master holds them in memory."));

    /** Single documents that contain a short table. */
    private static final Map<String, String> DOCUMENTS = Map.ofEntries(
            Map.entry(SELF + "/backups", "The schedule, and the files that it retains."),
            Map.entry(SELF + "/certificates", "A report on the nodes."),
            Map.entry(SELF + "/firewall/nodes", "A report on the nodes."),
            Map.entry(SELF + "/masters", "A report on the nodes."),
            Map.entry(SELF + "/upgrade", "A report on the nodes."),
            Map.entry(SELF + "/subscription-addresses", "A report on the users."),
            Map.entry(SELF + "/firewall/macros", "Built in."),
            Map.entry(SELF + "/nodes/{node}/connections", "The answer to one question, with its gaps."),
            Map.entry(SELF + "/operations/{operation}/results", "A report on a bulk change."),
            Map.entry(SELF + "/config-files", "One tree, which is written and versioned as a unit."),
            Map.entry(SELF + "/config-files/history", "A log of that tree."),
            Map.entry(SELF + "/config-rules", "Stored as one row of that tree."));

    private static final Map<String, String> WITHOUT_BULK = Map.of(
            SELF + "/trash",
            "One request empties all of it.",
            "/v1/clusters",
            "Each write may start an operation, or go to another cluster.",
            SELF + "/services",
            "Each write may start an operation.",
            SELF + "/jobs",
            "Each write may start an operation.",
            SELF + "/projects",
            "Each write starts an operation.",
            SELF + "/loadbalancers",
            "Only Covey writes them.");

    private final ApiFixture fixture = new ApiFixture();
    private final TestApiClient root = fixture.start().root();
    private final JsonNode document = root.get("/v1/openapi.json").json();

    @AfterEach
    void stop() {
        fixture.close();
    }

    @Test
    void everyExceptionIsACollection() {
        for (Map<String, String> exceptions : List.of(LOGS, NOT_RESOURCES, DOCUMENTS, WITHOUT_BULK)) {
            assertThat(collections(Map.of())).containsAll(exceptions.keySet());
        }
    }

    @Test
    void everyListIsFilteredAndSorted() {
        assertThat(collections(DOCUMENTS))
                .allSatisfy(path -> assertThat(parameters(path, "get")).contains("filter", "sort"));
    }

    @Test
    void everyListOfResourcesIsPagedSearchedAndWatched() throws IOException {
        String shop = elasticCluster("shop", 80);
        for (String template : stored()) {
            String path = template.replace("/v1/clusters/{name}/{id}", shop);
            assertThat(root.get(path + "?limit=1&q=x&filter=id!%3Dx&sort=-id").status())
                    .as(path)
                    .isEqualTo(200);
            try (EventReader events = root.events(path + "?watch=true")) {
                assertThat(events.next(event -> !event.name().equals("put")).name())
                        .as(path)
                        .isEqualTo("synced");
            }
        }
    }

    @Test
    void everyResourceIsReadAloneAndWrittenWithDryRunsConditionsAndInBulk() {
        assertThat(stored())
                .filteredOn(path -> !LOGS.containsKey(path))
                .hasSizeGreaterThan(18)
                .allSatisfy(path -> {
                    String one = document.path("paths").propertyNames().stream()
                            .filter(each -> each.matches(Pattern.quote(path) + "(/\\{\\w+})+"))
                            .findFirst()
                            .orElse(path + "/{missing}");
                    assertThat(methods(one)).as(one).contains("get");
                    assertThat(methods(one))
                            .filteredOn(method -> !method.equals("get"))
                            .allSatisfy(method ->
                                    assertThat(parameters(one, method)).as(one).contains("plan", "If-Match"));
                    assertThat(parameters(path + ":bulk", "post").contains("plan"))
                            .as("%s:bulk", path)
                            .isEqualTo(!WITHOUT_BULK.containsKey(path));
                });
    }

    @Test
    void aClusterShowsAndChangesOnlyItsOwnDomains() throws IOException {
        String shop = elasticCluster("shop", 80) + "/domains";
        String blog = elasticCluster("blog", 81) + "/domains";
        String create = """
                {"action": "create", "body": {"agree": true},
                 "items": [{"name": "a.example"}, {"name": "b.example"}]}""";
        assertThat(changed(shop, create)).isEqualTo(2);

        assertThat(root.get(shop + "/a.example").header("ETag")).isNotEmpty();
        assertThat(root.get(blog + "/a.example").status()).isEqualTo(404);
        assertThat(root.get(blog).json().path("items")).isEmpty();
        try (EventReader events = root.events(blog + "?watch=true")) {
            assertThat(events.next().name()).isEqualTo("synced");
        }
        String deleteAll = "{\"action\": \"delete\", \"filter\": \"name~example\"}";
        assertThat(root.post(blog + ":bulk", deleteAll).json().path("items")).isEmpty();
        assertThat(changed(blog, "{\"action\": \"delete\", \"items\": [{\"name\": \"a.example\"}]}"))
                .isZero();
        assertThat(changed(shop, deleteAll)).isEqualTo(2);
        assertThat(root.get(SELF + "/shop").status()).isEqualTo(404);
    }

    @Test
    void aBulkRequestKeepsTheLastAdministrator() {
        root.post("/v1/admins", "{\"name\": \"berta\"}");
        assertThat(changed("/v1/admins", "{\"action\": \"delete\", \"filter\": \"role=admin\"}"))
                .isEqualTo(1);
        assertThat(root.get("/v1/admins?filter=role%3Dadmin").json().path("items"))
                .hasSize(1);
    }

    @Test
    void aViewerCannotReadAccounts() {
        String token = root.post("/v1/tokens", "{\"name\": \"ci\"}")
                .json()
                .path("token")
                .asString();
        TestApiClient viewer = root.with("Authorization", "Bearer " + token);
        assertThat(List.of("/v1/admins", "/v1/admins/anna", "/v1/tokens", "/v1/tokens/ci"))
                .allMatch(path -> viewer.get(path).status() == 403);
    }

    @Test
    void aListThatIsNotStoredIsFilteredAndSorted() {
        TransactionBuilder rows = new TransactionBuilder(fixture.store.view());
        for (String name : List.of("a", "b", "c")) {
            var failure = new InstanceFailure(name, name, "web", "m1", "master-1", "exited", Instant.EPOCH);
            rows.put(InstanceFailure.PREFIX + name, Json.bytes(failure));
        }
        new ResourceSeeder(fixture.store).commit(rows);
        assertThat(root.get(SELF + "/instance-failures?filter=name!%3Db&sort=-name")
                        .json()
                        .findValuesAsString("name"))
                .containsExactly("c", "a");
    }

    private int changed(String path, String request) {
        return root.post(path + ":bulk", request).json().path("changed").asInt();
    }

    private String elasticCluster(String name, int port) {
        ResourceSeeder seed = new ResourceSeeder(fixture.store);
        seed.create(name, new ImageSpec("a".repeat(64), 1, ImageSpec.Layout.ROOT, true));
        seed.create(name, new FlavorSpec(1000, 1L << 30, 0));
        root.post("/v1/clusters", """
                {"name": "%1$s", "image": "%1$s", "flavor": "%1$s", "port": %2$d}""".formatted(name, port));
        String id = root.get("/v1/clusters?q=" + name).json().at("/items/0/id").asString();
        return "/v1/clusters/%s/%s".formatted(name, id);
    }

    private List<String> stored() {
        return collections(DOCUMENTS).stream()
                .filter(path -> !NOT_RESOURCES.containsKey(path))
                .toList();
    }

    private List<String> collections(Map<String, String> except) {
        return document.path("paths")
                .propertyStream()
                .filter(path -> hasItems(path.getValue().at("/get/responses/200/content/application~1json/schema")))
                .map(Map.Entry::getKey)
                .filter(path -> !except.containsKey(path))
                .toList();
    }

    private boolean hasItems(JsonNode schema) {
        return schema.has("$ref")
                && document.at(schema.path("$ref").asString().substring(1))
                        .path("properties")
                        .has("items");
    }

    private List<String> methods(String path) {
        return List.copyOf(document.path("paths").path(path).propertyNames());
    }

    private List<String> parameters(String path, String method) {
        return document.path("paths").path(path).path(method).path("parameters").findValuesAsString("name");
    }
}
