package dev.covey.master.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.vpn.inbounds.SiteProbe;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.runtime.resource.ResourceSeeder;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

final class ResourcesTest {
    private static final String SELF = "/v1/clusters/self";

    private final ApiFixture fixture = new ApiFixture();
    private final TestApiClient root = fixture.start().root();

    @AfterEach
    void stop() {
        fixture.close();
    }

    @Test
    void aUserIsCreatedUpdatedAndDeleted() {
        TestApiClient.Answer made = root.post(SELF + "/users", "{\"name\":\"ann\",\"dataLimitBytes\":1000}");
        assertThat(made.status()).isEqualTo(201);
        assertThat(made.json().path("number").asLong()).isEqualTo(1);
        String etag = made.header("ETag");
        assertThat(etag).isEqualTo("\"" + made.json().path("revision").asLong() + "\"");

        TestApiClient.Answer changed = root.with("If-Match", etag)
                .patch(SELF + "/users/ann", "{\"name\":\"anne\",\"expiresAt\":\"2031-01-01T00:00:00Z\"}");
        assertThat(changed.status()).isEqualTo(200);
        assertThat(changed.json().path("expiresAt").asString()).startsWith("2031");

        assertThat(root.with("If-Match", etag)
                        .patch(SELF + "/users/anne", "{\"note\":\"x\"}")
                        .status())
                .isEqualTo(412);
        TestApiClient.Answer never = root.patch(SELF + "/users/anne", "{\"expiresAt\":null}");
        assertThat(never.json().has("expiresAt")).isFalse();
        assertThat(root.delete(SELF + "/users/anne").status()).isEqualTo(204);
        assertThat(root.get(SELF + "/users/anne").status()).isEqualTo(404);
    }

    @Test
    void aDuplicateNameIsRefused() {
        root.post(SELF + "/routes", "{\"name\":\"west\"}");
        TestApiClient.Answer again = root.post(SELF + "/routes", "{\"name\":\"west\"}");
        assertThat(again.status()).isEqualTo(409);
        assertThat(again.code()).isEqualTo("already_exists");
        root.post(SELF + "/routes", "{\"name\":\"east\"}");
        assertThat(root.patch(SELF + "/routes/east", "{\"name\":\"west\"}").status())
                .isEqualTo(409);
    }

    @Test
    void inboundsComeWithKeysAndAFreePort() {
        root.post(SELF + "/routes", "{\"name\":\"west\"}");
        JsonNode first = inbound("in-1").json();
        JsonNode second = inbound("in-2").json();
        assertThat(first.path("port").asInt()).isNotEqualTo(second.path("port").asInt());
        assertThat(first.path("publicKey").asString()).hasSize(43);
        assertThat(first.path("routeName").asString()).isEqualTo("west");
        assertThat(first.toString()).doesNotContain("privateKey", "sealed");
        int taken = first.path("port").asInt();
        TestApiClient.Answer clash = root.patch(SELF + "/inbounds/in-2", "{\"port\":" + taken + "}");
        assertThat(clash.code()).isEqualTo("port_taken");
        assertThat(root.patch(SELF + "/inbounds/in-2", "{\"port\":8443}").code())
                .isEqualTo("port_taken");
        assertThat(root.patch(SELF + "/inbounds/in-2", "{\"route\":\"\"}")
                        .json()
                        .path("route"))
                .hasToString("\"\"");
    }

    @Test
    void anInboundStaysOnItsWorkerAndTheAuditLogSaysWhatChanged() {
        root.post(SELF + "/routes", "{\"name\":\"west\"}");
        ResourceSeeder seed = new ResourceSeeder(fixture.store);
        seed.node("other", NodeRole.MASTER);
        int port = inbound("in").json().path("port").asInt();
        String path = SELF + "/inbounds/in";
        assertThat(root.patch(path, "{\"node\":\"other\"}").code()).isEqualTo("field_fixed");
        assertThat(root.post(SELF + "/inbounds", "{\"name\":\"x\",\"node\":\"other\",\"masquerade\":\"a.b\"}")
                        .code())
                .isEqualTo("not_a_worker");
        JsonNode changed =
                root.patch(path, "{\"port\":null,\"masquerade\":\"b.example\"}").json();
        assertThat(changed.path("port").asInt()).isEqualTo(port);
        assertThat(root.get("/v1/audit").json().findValuesAsString("detail"))
                .contains("name in, node master-1", "name in, changed masquerade");
    }

    @Test
    void anAllowListTakesOnlyAddressRangesAndSurvivesOtherChanges() {
        root.post(SELF + "/routes", "{\"name\":\"west\"}");
        assertThat(inbound("in").json().path("allowedNetworks")).isEmpty();
        String path = SELF + "/inbounds/in";
        String allow = "{\"allowedNetworks\":[\"%s\"]}";
        root.patch(path, allow.formatted("10.1.0.0/16"));
        for (String bad : List.of("", "lan", "10.0.0.0/33", "169.254.169.254", "::1 } drop")) {
            assertThat(root.patch(path, allow.formatted(bad)).json().toString())
                    .contains("\"code\":\"invalid\"", "allowedNetworks");
        }
        assertThat(root.patch(path, "{\"route\":\"\"}").json().path("allowedNetworks"))
                .hasToString("[\"10.1.0.0/16\"]");
    }

    private TestApiClient.Answer inbound(String name) {
        return root.post(
                SELF + "/inbounds",
                ("{\"name\":\"%s\",\"node\":\"master-1\",\"masquerade\":\"a.example\"," + "\"route\":\"west\"}")
                        .formatted(name));
    }

    @Test
    void aSiteThatCannotBeAMasqueradeIsRefusedUnlessForced() {
        root.post(SELF + "/routes", "{\"name\":\"west\"}");
        fixture.site = SiteProbe.Finding.NO_TLS_1_3;
        assertThat(inbound("in-1").code()).isEqualTo("masquerade_no_tls13");
        fixture.site = SiteProbe.Finding.UNREACHABLE;
        assertThat(inbound("in-1").code()).isEqualTo("masquerade_unreachable");
        assertThat(root.post(SELF + "/inbounds?force=true", "{\"name\":\"x\",\"node\":\"m1\",\"masquerade\":\"a.b\"}")
                        .status())
                .isEqualTo(201);
    }

    @Test
    void deletingARouteLeavesItsInboundsWithoutOne() {
        root.post(SELF + "/routes", "{\"name\":\"west\"}");
        inbound("in-1");
        assertThat(root.get(SELF + "/routes/west").json().path("inbounds").size())
                .isEqualTo(1);
        JsonNode plan = root.delete(SELF + "/routes/west?plan=true").json();
        assertThat(plan.path("removes").get(0).path("name").asString()).isEqualTo("west");
        assertThat(plan.path("effects").size()).isEqualTo(1);
        assertThat(root.delete(SELF + "/routes/west").status()).isEqualTo(204);
        assertThat(root.get(SELF + "/inbounds/in-1").json().path("route").asString())
                .isEmpty();
    }

    @Test
    void theLastMasterCannotBeRemoved() {
        TestApiClient.Answer refused = root.delete(SELF + "/nodes/master-1");
        assertThat(refused.status()).isEqualTo(409);
        assertThat(refused.code()).isEqualTo("last_master");
        assertThat(root.delete(SELF + "/nodes/m1?plan=true")
                        .json()
                        .path("refusal")
                        .path("code")
                        .asString())
                .isEqualTo("last_master");
    }

    @Test
    void aNodeIsDrainedAndResumed() {
        assertThat(root.post(SELF + "/nodes/m1:drain", "{}")
                        .json()
                        .path("availability")
                        .asString())
                .isEqualTo("drained");
        assertThat(root.post(SELF + "/nodes/m1:resume", "").status()).isEqualTo(200);
        assertThat(root.patch(SELF + "/nodes/m1", "{\"labels\":{\"rack\":\"3\"}}")
                        .json()
                        .path("labels")
                        .path("rack")
                        .asString())
                .isEqualTo("3");
    }

    @Test
    void connectingNeedsAConfirmedHostKey() {
        String server = "{\"name\":\"w\",\"server\":{\"host\":\"h.example\",\"password\":\"pw\"%s}}";
        TestApiClient.Answer unknown = root.post(SELF + "/nodes", server.formatted(""));
        assertThat(unknown.status()).isEqualTo(409);
        assertThat(unknown.code()).isEqualTo("host_key_unconfirmed");
        String key = unknown.json().path("hostKey").asString();
        TestApiClient once = root.with("Request-Id", "connect-once");
        String confirmed = server.formatted(",\"hostKey\":\"" + key + "\"");
        TestApiClient.Answer started = once.post(SELF + "/nodes", confirmed);
        assertThat(started.status()).isEqualTo(202);
        assertThat(started.json().path("type").asString()).isEqualTo("node-connect");
        assertThat(started.header("Location"))
                .contains(started.json().path("id").asString());
        assertThat(started.text()).doesNotContain("pw\"");
        assertThat(fixture.remembered).hasSize(1);
        assertThat(once.post(SELF + "/nodes", confirmed).header("Location")).isEqualTo(started.header("Location"));
    }

    @Test
    void theClusterCanBeRenamedAndIsAddressedByItsId() {
        JsonNode changed = root.patch(SELF, "{\"name\":\"flock\",\"profileTitle\":\"My VPN\"}")
                .json();
        assertThat(changed.path("name").asString()).isEqualTo("flock");
        assertThat(changed.path("counts").path("masters").asInt()).isEqualTo(1);
        assertThat(root.get("/v1/clusters/former/" + ApiFixture.CLUSTER + "/nodes")
                        .status())
                .isEqualTo(200);
        assertThat(root.get("/v1/clusters/flock/" + ApiFixture.CLUSTER)
                        .json()
                        .path("self")
                        .asBoolean())
                .isTrue();
        assertThat(root.get("/v1/clusters/flock/other-id/nodes").status()).isEqualTo(404);
        assertThat(root.get("/v1/clusters").json().path("items").size()).isEqualTo(1);
    }

    @Test
    void aRepeatedRequestIdIsAppliedOnce() {
        TestApiClient once = root.with("Request-Id", "r-1");
        JsonNode first = once.post(SELF + "/users", "{\"name\":\"ann\"}").json();
        JsonNode again = once.post(SELF + "/users", "{\"name\":\"ann\"}").json();
        assertThat(again.path("id")).isEqualTo(first.path("id"));
        assertThat(root.get(SELF + "/users").json().path("items").size()).isEqualTo(1);
        TestApiClient.Answer other = once.post(SELF + "/users", "{\"name\":\"ben\"}");
        assertThat(other.code()).isEqualTo("request_id_reused");
    }

    @Test
    void listsArePagedAndSortedByName() {
        for (String name : new String[] {"c", "a", "b"}) {
            root.post(SELF + "/users", "{\"name\":\"" + name + "\"}");
        }
        JsonNode first = root.get(SELF + "/users?limit=2").json();
        assertThat(first.path("items").get(0).path("name").asString()).isEqualTo("a");
        String next = first.path("continue").asString();
        JsonNode second = root.get(SELF + "/users?limit=2&continue=" + next).json();
        assertThat(second.path("items").get(0).path("name").asString()).isEqualTo("c");
        assertThat(second.has("continue")).isFalse();
        assertThat(root.get(SELF + "/users?q=B").json().path("items").size()).isEqualTo(1);
        assertThat(root.get("/v1/audit?limit=1").json().path("items").size()).isEqualTo(1);
    }

    @Test
    void aNodeKeepsTheRoleThatItJoinedWith() {
        String path = SELF + "/nodes/m1";
        TestApiClient.Answer same = root.patch(path, "{\"role\":\"worker,master\",\"zone\":\"a\"}");
        assertThat(same.status()).isEqualTo(200);
        TestApiClient.Answer other = root.patch(path, "{\"role\":\"witness\",\"zone\":\"b\"}");
        assertThat(other.status()).isEqualTo(409);
        assertThat(other.code()).isEqualTo("role_fixed");
        assertThat(other.json().path("detail").asString()).contains("join-info --role witness");
        TestApiClient.Answer less = root.patch(path, "{\"role\":\"worker\"}");
        assertThat(less.json().path("detail").asString()).contains("covey master remove master-1");
        assertThat(root.get(path).json().path("zone").asString()).isEqualTo("a");
        assertThat(root.patch(path, "{\"role\":\"king\"}").status()).isEqualTo(400);
        assertThat(root.patch(path, "{\"role\":\"master\"}").json().path("roles"))
                .hasToString("[\"master\"]");
        assertThat(root.patch(path, "{\"role\":\"master,worker\"}").json().path("roles"))
                .hasToString("[\"master\",\"worker\"]");
    }

    @Test
    void aNodesLinksCanBeChanged() {
        String path = SELF + "/nodes/m1";
        JsonNode before = root.patch(path, "{\"publicAddress\":\"127.0.0.1\"}").json();
        TestApiClient.Answer moved = root.patch(path, """
                        {"links":[{"number":0,"address":"10.9.9.1","priority":10},
                        {"number":1,"address":"10.9.8.1","priority":20}]}\
                        """);
        assertThat(moved.status()).as(moved.toString()).isEqualTo(200);
        assertThat(moved.json().path("links").size()).isEqualTo(2);
        assertThat(moved.json().path("publicAddress").asString())
                .as("users follow where they dialled a link that goes")
                .isEqualTo("10.9.8.1");
        assertThat(moved.json().path("generation").asInt())
                .isGreaterThan(before.path("generation").asInt());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "[] | 400",
                "{} | 400",
                "[7] | 400",
                "[{\"number\":0,\"address\":\"\"}] | 400",
                "[{\"number\":8,\"address\":\"10.9.9.1\"}] | 400",
                "[{\"address\":\"10.9.9.1\"}] | 400",
                "[{\"number\":0,\"address\":\"10.9.9.1\",\"priority\":256}] | 400",
                "[{\"number\":0,\"address\":\"a b\"}] | 400",
                "[{\"number\":0,\"address\":\"h\"},{\"number\":0,\"address\":\"i\"}] | 400",
                "[{\"number\":0,\"address\":\"w1.example\"}] | 409",
            })
    void invalidLinksAreRefused(String links, int status) {
        new ResourceSeeder(fixture.store).node("w1", NodeRole.WORKER);
        JsonNode before = root.get(SELF + "/nodes/m1").json();
        TestApiClient.Answer answer = root.patch(SELF + "/nodes/m1", "{\"links\":" + links + "}");
        assertThat(answer.status()).as(answer.toString()).isEqualTo(status);
        assertThat(root.get(SELF + "/nodes/m1").json().path("links")).isEqualTo(before.path("links"));
    }

    @Test
    void makingTheActiveMasterActiveTransfersNothing() {
        assertThat(root.post(SELF + "/nodes/m1:makeMaster", "{}").status()).isEqualTo(200);
        assertThat(fixture.quorum.transfers).isEmpty();
        JsonNode masters = root.get(SELF + "/masters").json();
        assertThat(masters.path("quorum").path("ok").asBoolean()).isTrue();
        assertThat(masters.path("quorum").path("mayLose").asInt()).isZero();
        assertThat(masters.path("quorum").path("reached").asInt()).isEqualTo(1);
        assertThat(masters.path("items").get(0).path("addresses").get(0).asString())
                .isEqualTo("127.0.0.1:8445");
        assertThat(masters.path("items").get(0).path("state").asString()).isEqualTo("active");
    }

    @Test
    void makeMasterDuringALeaderChangeReturns503() {
        new ResourceSeeder(fixture.store).node("m2", NodeRole.MASTER);
        fixture.quorum.standby("m2").depose();
        TestApiClient.Answer answer = root.post(SELF + "/nodes/m2:makeMaster", "{}");
        assertThat(answer.status()).as(answer.toString()).isEqualTo(503);
        assertThat(fixture.quorum.transfers).isEmpty();
    }

    @Test
    void aWorkerBecomesAMasterOnlyWhileItIsReady() {
        ResourceSeeder seed = new ResourceSeeder(fixture.store).node("w1", NodeRole.WORKER);
        String body = "{\"node\":\"w1\"}";
        assertThat(root.post(SELF + "/masters", body).code()).isEqualTo("node_not_ready");

        seed.status(CoreKinds.NODE, "w1", ready());
        JsonNode made = root.post(SELF + "/masters", body).json();
        assertThat(made.path("roles").toString()).isEqualTo("[\"master\",\"worker\"]");
        assertThat(root.post(SELF + "/masters", body).json().path("generation")).isEqualTo(made.path("generation"));
        assertThat(root.post(SELF + "/masters", "{\"node\":\"nobody\"}").status())
                .isEqualTo(404);
        assertThat(root.post(SELF + "/masters", "{\"role\":\"master\"}").status())
                .isEqualTo(400);
    }

    @Test
    void removingTheActiveOneOfTwoMastersIsRefusedWithTheWayToReplaceIt() {
        new ResourceSeeder(fixture.store).node("m2", NodeRole.MASTER);
        for (String path : List.of("/masters/m1?force=true", "/masters/m1?plan=true", "/nodes/m1?force=true")) {
            assertThat(root.delete(SELF + path).json().toString())
                    .as(path)
                    .contains("last_voter", "'covey master remove m2' and then 'covey master swap m2'");
        }
    }

    @Test
    void removingAMasterRequiresForceIfItLowersFaultTolerance() {
        ResourceSeeder seed = new ResourceSeeder(fixture.store);
        String last = SELF + "/masters/m1";
        assertThat(root.delete(last).code()).isEqualTo("last_voter");
        for (String standby : List.of("m2", "m3")) {
            seed.node(standby, NodeRole.MASTER);
            fixture.quorum.standby(standby);
        }
        JsonNode plan = root.delete(SELF + "/masters/m2?plan=true").json();
        assertThat(plan.path("effects").toString()).contains("it may lose 0 more instead of 1");
        assertThat(plan.at("/refusal/code").asString()).isEqualTo("less_tolerant");
        for (String path : List.of("/masters/m2", "/nodes/m2")) {
            assertThat(root.delete(SELF + path).code()).isEqualTo("less_tolerant");
        }
        assertThat(root.delete(SELF + "/masters/m2?force=true").status()).isEqualTo(204);
        assertThat(root.get(SELF + "/nodes/m2").json().path("roles").toString()).isEqualTo("[\"worker\"]");
        assertThat(root.delete(SELF + "/masters/m2?force=true").status()).isEqualTo(204);
        assertThat(root.delete(SELF + "/nodes/m3?force=true").status()).isEqualTo(204);
    }

    @Test
    void anObserverIsListedAsSuchAndCanBePromoted() {
        TestApiClient.Answer made = root.post(SELF + "/join-strings", "{\"role\":\"observer\"}");
        assertThat(made.json().path("roles").toString()).contains("master", "observer");
        ResourceSeeder seed = new ResourceSeeder(fixture.store).node("m2", NodeRole.MASTER);
        seed.change(CoreKinds.NODE, "m2", spec -> spec.withRoles(Set.of(NodeRole.MASTER, NodeRole.OBSERVER)));
        seed.status(CoreKinds.NODE, "m2", ready());
        fixture.quorum.standby("m2");
        assertThat(root.get(SELF + "/masters").json().path("items").toString()).contains("\"observer\":true");
        assertThat(root.post(SELF + "/masters", "{\"node\":\"m2\"}")
                        .json()
                        .path("roles")
                        .toString())
                .isEqualTo("[\"master\"]");
    }

    @Test
    void aWitnessVotesAndIsNeverAMaster() {
        ResourceSeeder seed =
                new ResourceSeeder(fixture.store).node("m2", NodeRole.MASTER).node("v1", NodeRole.WITNESS);
        seed.status(CoreKinds.NODE, "v1", ready());
        fixture.quorum.standby("m2").standby("v1");
        JsonNode masters = root.get(SELF + "/masters").json();
        assertThat(masters.at("/quorum/mayLose").asInt()).isEqualTo(1);
        assertThat(masters.path("items").toString()).contains("\"state\":\"witness\"");
        assertThat(root.post(SELF + "/masters", "{\"node\":\"v1\"}").code()).isEqualTo("witness");
        assertThat(root.post(SELF + "/nodes/v1:makeMaster", "{}").text()).contains("a witness");
        assertThat(root.delete(SELF + "/masters/v1?force=true").code()).isEqualTo("witness");

        JsonNode plan = root.delete(SELF + "/nodes/v1?plan=true").json();
        assertThat(plan.path("effects").toString()).contains("one witness less; it may lose 0");
        assertThat(root.delete(SELF + "/nodes/v1").code()).isEqualTo("less_tolerant");
        assertThat(root.delete(SELF + "/nodes/v1?force=true").status()).isEqualTo(204);
    }

    private static NodeStatus ready() {
        return new NodeStatus(NodeStatus.State.READY, Instant.EPOCH, "", "0.1.0", List.of());
    }
}
