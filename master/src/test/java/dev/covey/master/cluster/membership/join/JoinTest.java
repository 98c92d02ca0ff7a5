package dev.covey.master.cluster.membership.join;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.cluster.membership.ObservedAddresses;
import dev.covey.master.wiring.ApiFixture;
import dev.covey.master.wiring.TestApiClient;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeLink;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.json.Json;
import dev.covey.pki.ca.SigningRequest;
import dev.covey.pki.identity.MasterKeys;
import dev.covey.pki.join.JoinSecret;
import dev.covey.pki.join.JoinString;
import dev.covey.pki.x509.P256Key;
import dev.covey.pki.x509.PeerName;
import dev.covey.pki.x509.PemCodec;
import dev.covey.pki.x509.TrustBundle;
import dev.covey.pki.x509.X509Fingerprint;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.resource.ResourceSeeder;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.task.TaskRunner;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.BooleanNode;
import tools.jackson.databind.node.ObjectNode;

final class JoinTest {
    private static final String STRINGS = "/v1/clusters/self/join-strings";

    private final ApiFixture fixture = new ApiFixture();
    private final TestApiClient nobody = fixture.start();
    private final TestApiClient root = nobody.root();
    private final P256Key key = P256Key.generate();

    @AfterEach
    void stop() {
        fixture.close();
    }

    private JoinString invite(String body) {
        JsonNode made = root.post(STRINGS, body).json();
        String text = made.path("joinString").asString();
        assertThat(made.path("command").asString()).contains("install.sh", text);
        assertThat(root.get(STRINGS).text()).doesNotContain("secret", text);
        return JoinString.parse(text);
    }

    private ObjectNode request(JoinString string, P256Key with, String address, String roles) {
        ObjectNode body = Json.object();
        body.put("secretId", string.secretId());
        body.put("secret", string.secret().text());
        body.put("name", "");
        body.putArray("roles").add(roles);
        body.put("signingRequest", Base64.getEncoder().encodeToString(SigningRequest.create(with)));
        body.putArray("links")
                .addObject()
                .put("number", 0)
                .put("address", address)
                .put("priority", 0);
        body.put("publicAddress", address);
        body.putObject("ports")
                .put("https", 8443)
                .put("agents", 8444)
                .put("raft", 8445)
                .put("inbound", 443);
        body.put("zone", "z").put("version", "1").put("clockMillis", fixture.time.millis());
        return body;
    }

    @Test
    void aMachineJoinsWithItsOwnKeyAndUsesUpTheJoinString() {
        JoinString string = invite("{\"role\":\"worker\"}");
        ObjectNode body = request(string, key, "192.0.2.9", "worker");
        JsonNode granted = nobody.post("/v1/join", Json.text(body)).json();
        assertThat(granted.path("clusterId").asString()).isEqualTo(ApiFixture.CLUSTER);
        assertThat(granted.has("sealedKeys")).isFalse();
        byte[] leaf = Base64.getDecoder().decode(granted.path("chain").get(0).asString());
        var certificate = PemCodec.certificate(leaf);
        String node = granted.path("nodeId").asString();
        assertThat(PeerName.of(certificate)).contains(PeerName.node(ApiFixture.CLUSTER, node));
        assertThat(certificate.getPublicKey()).isEqualTo(key.publicKey());
        JsonNode joined = root.get("/v1/clusters/self/nodes/" + node).json();
        assertThat(joined.path("keyPin").asString()).isEqualTo(X509Fingerprint.ofKey(key.publicKey()));

        ObjectNode again = request(string, P256Key.generate(), "192.0.2.10", "worker");
        TestApiClient.Answer used = nobody.post("/v1/join", Json.text(again));
        assertThat(used.status()).isEqualTo(403);
        assertThat(used.code()).isEqualTo("join_string_used");
    }

    @Test
    void aMachineOfTheNextReleaseMaySendFieldsThatTheMasterDoesNotKnow() {
        ObjectNode body = request(invite("{\"role\":\"worker\"}"), key, "192.0.2.9", "worker");
        body.put("future", true).withObjectProperty("ports").put("future", 8446);
        ((ObjectNode) body.at("/links/0")).put("future", "");

        assertThat(nobody.post("/v1/join", Json.text(body)).status()).isEqualTo(200);
    }

    @Test
    void aMachineThatCannotHoldTheDataMayJoinOnlyAsAWorker() {
        new ResourceSeeder(fixture.store)
                .commit(new TransactionBuilder(fixture.store.view()).put("x/filler/1", new byte[1 << 20]));
        ObjectNode master = request(invite("{\"role\":\"master\"}"), key, "192.0.2.9", "master");
        String small = Json.text(master.put("heapBytes", 1 << 20));
        assertThat(nobody.post("/v1/join:check", small).json().findValuesAsString("code"))
                .contains("node_too_small");
        assertThat(nobody.post("/v1/join", small).code()).isEqualTo("node_too_small");

        ObjectNode worker = request(invite("{\"role\":\"worker\"}"), key, "192.0.2.9", "worker");
        assertThat(nobody.post("/v1/join", Json.text(worker.put("heapBytes", 1 << 20)))
                        .status())
                .isEqualTo(200);
    }

    @Test
    void aDefaultNameThatIsTakenGetsASuffixAndAChosenOneIsRefused() {
        JoinString string = invite("{\"role\":\"worker\",\"uses\":5}");
        List<String> names = new ArrayList<>();
        for (int i = 1; i <= 3; i++) {
            ObjectNode body = request(string, i == 2 ? key : P256Key.generate(), "192.0.2." + i, "worker");
            names.add(join(body.put("name", "debian").put("defaultName", true))
                    .path("name")
                    .asString());
        }
        assertThat(names).containsExactly("debian", "debian-2", "debian-3");

        ObjectNode repeated = request(string, key, "192.0.2.2", "worker").put("name", "debian");
        assertThat(join(repeated.put("defaultName", true)).path("name").asString())
                .isEqualTo("debian-2");
        ObjectNode chosen = request(string, P256Key.generate(), "192.0.2.4", "worker");
        assertThat(join(chosen.put("name", "debian")).path("code").asString()).isEqualTo("already_exists");
    }

    @Test
    void machinesMayShareTheAddressOfANatOrAPrivateOneButNotBoth() {
        JoinString string = invite("{\"role\":\"worker\",\"uses\":5}");
        assertThat(joinBehindNat(string, "192.0.2.1", "10.0.0.1").has("nodeId")).isTrue();
        assertThat(joinBehindNat(string, "192.0.2.1", "10.0.0.2").has("nodeId")).isTrue();
        assertThat(joinBehindNat(string, "192.0.2.2", "10.0.0.1").has("nodeId")).isTrue();
        assertThat(joinBehindNat(string, "192.0.2.1", "10.0.0.1").path("code").asString())
                .isEqualTo("address_taken");
    }

    @Test
    void aNewAddressThatTheNodeDoesNotHaveIsTreatedAsItsNatAddress() {
        JoinString string = invite("{\"role\":\"worker\"}");
        String node =
                join(request(string, key, "10.0.0.1", "worker")).path("nodeId").asString();
        observe(node, "10.0.0.1");

        assertThat(change(node, "{\"publicAddress\":\"192.0.2.1\"}")).isEqualTo("--link0 192.0.2.1,local=10.0.0.1");
        assertThat(change(node, "{\"publicAddress\":\"192.0.2.99\"}")).isEqualTo("--link0 192.0.2.1,local=10.0.0.1");
        assertThat(change(node, links("192.0.2.2"))).isEqualTo("--link0 192.0.2.2,local=10.0.0.1");
        assertThat(change(node, links("10.0.0.1"))).isEqualTo("--link0 10.0.0.1");
    }

    @Test
    void aNodeMayTakeTheAddressOfAnotherOnceItHasIt() {
        JoinString string = invite("{\"role\":\"worker\",\"uses\":2}");
        String node =
                join(request(string, key, "10.0.0.1", "worker")).path("nodeId").asString();
        join(request(string, P256Key.generate(), "10.0.0.2", "worker"));
        assertThat(root.patch("/v1/clusters/self/nodes/" + node, links("10.0.0.2"))
                        .code())
                .isEqualTo("address_taken");

        observe(node, "10.0.0.2");
        assertThat(change(node, links("10.0.0.2"))).isEqualTo("--link0 10.0.0.2");
    }

    @Test
    void aMasterThatSomeNodeCannotDialIsRefused() {
        JoinString workers = invite("{\"role\":\"worker\",\"uses\":2}");
        String six = join(request(workers, key, "2001:db8::6", "worker"))
                .path("nodeId")
                .asString();
        String four = join(request(workers, P256Key.generate(), "192.0.2.4", "worker"))
                .path("nodeId")
                .asString();
        observe(six, "2001:db8::6");
        new ResourceSeeder(fixture.store)
                .status(CoreKinds.NODE, four, new NodeStatus(NodeStatus.State.READY, Instant.EPOCH, "", "", List.of()));

        assertThat(root.post("/v1/clusters/self/nodes/" + four + ":makeMaster", "{}")
                        .code())
                .isEqualTo("address_family");
        assertThat(root.post("/v1/clusters/self/masters", "{\"node\":\"" + four + "\"}")
                        .code())
                .isEqualTo("address_family");
        JoinString masters = invite("{\"role\":\"master\"}");
        assertThat(join(request(masters, P256Key.generate(), "192.0.2.5", "master"))
                        .path("code")
                        .asString())
                .isEqualTo("address_family");
    }

    @Test
    void aVoterMovesNeitherToLoopbackNorBehindTheAddressOfAnotherNode() {
        join(request(invite("{\"role\":\"worker\"}"), key, "192.0.2.4", "worker"));
        JoinString masters = invite("{\"role\":\"master\"}");
        ObjectNode body = request(masters, P256Key.generate(), "192.0.2.5", "master");
        body.withObject("/links/0").put("local", "10.0.0.5");
        String node = join(body).path("nodeId").asString();
        observe(node, "10.0.0.5");

        String path = "/v1/clusters/self/nodes/" + node;
        assertThat(root.patch(path, links("192.0.2.4")).code()).isEqualTo("address_taken");
        assertThat(root.patch(path, links("127.0.0.1")).code()).isEqualTo("address_loopback");
    }

    private JsonNode join(ObjectNode body) {
        return nobody.post("/v1/join", Json.text(body)).json();
    }

    private JsonNode joinBehindNat(JoinString string, String address, String local) {
        ObjectNode body = request(string, P256Key.generate(), address, "worker");
        body.withObject("/links/0").put("local", local);
        return join(body);
    }

    private void observe(String node, String address) {
        byte[] row = Json.bytes(new ObservedAddresses(List.of(address)));
        new ResourceSeeder(fixture.store)
                .commit(new TransactionBuilder(fixture.store.view()).put(ObservedAddresses.row(node), row));
    }

    private static String links(String address) {
        return "{\"links\":[{\"number\":0,\"address\":\"%s\"}]}".formatted(address);
    }

    private String change(String node, String body) {
        JsonNode changed = root.patch("/v1/clusters/self/nodes/" + node, body).json();
        return Json.read(changed.at("/links/0"), NodeLink.class).option();
    }

    @Test
    void aMasterIsGivenTheMastersKeysForItsOwnKeyOnly() {
        JoinString string = invite("{\"role\":\"master\"}");
        ObjectNode body = request(string, key, "192.0.2.9", "master");
        JsonNode granted = nobody.post("/v1/join", Json.text(body)).json();
        byte[] box = Base64.getDecoder().decode(granted.path("sealedKeys").asString());
        TrustBundle known = TrustBundle.of(fixture.keys.authority().certificate());
        assertThat(MasterKeys.unwrap(box, key, known).authority().clusterId()).isEqualTo(ApiFixture.CLUSTER);
    }

    @Test
    void aRefusedJoinGivesTheReason() {
        JoinString string = invite("{\"role\":\"worker\",\"uses\":5}");
        ObjectNode master = request(string, key, "192.0.2.9", "master");
        assertThat(nobody.post("/v1/join", Json.text(master)).code()).isEqualTo("join_string_role");
        ObjectNode taken = request(string, key, "127.0.0.1", "worker");
        assertThat(nobody.post("/v1/join", Json.text(taken)).code()).isEqualTo("address_taken");
        ObjectNode late = request(string, key, "192.0.2.9", "worker");
        late.put("clockMillis", 0);
        assertThat(nobody.post("/v1/join", Json.text(late)).code()).isEqualTo("clock_offset");
        ObjectNode stranger = request(string, key, "192.0.2.9", "worker");
        stranger.put("secretId", "no-such-id");
        assertThat(nobody.post("/v1/join", Json.text(stranger)).status()).isEqualTo(401);
        ObjectNode broken = request(string, key, "192.0.2.9", "worker");
        broken.put("signingRequest", "AAAA");
        assertThat(nobody.post("/v1/join", Json.text(broken)).status()).isEqualTo(400);
        fixture.time.advance(Duration.ofHours(2));
        ObjectNode expired = request(string, key, "192.0.2.9", "worker");
        assertThat(nobody.post("/v1/join", Json.text(expired)).code()).isEqualTo("join_string_expired");
        JoinString revoked = invite("{\"cidr\":\"10.0.0.0/8\"}");
        ObjectNode elsewhere = request(revoked, key, "192.0.2.9", "worker");
        assertThat(nobody.post("/v1/join", Json.text(elsewhere)).code()).isEqualTo("join_string_address");
        root.delete(STRINGS + "/" + revoked.secretId());
        assertThat(nobody.post("/v1/join", Json.text(elsewhere)).status()).isEqualTo(401);
    }

    @Test
    void aCheckReportsAllProblemsAndDoesNotUseUpTheJoinString() {
        JoinString string = invite("{\"role\":\"worker\"}");
        ObjectNode bad = request(string, key, "127.0.0.1", "worker");
        bad.put("clockMillis", 0);
        JsonNode faults = nobody.post("/v1/join:check", Json.text(bad)).json();
        assertThat(faults.path("faults").findValuesAsString("code")).contains("address_taken", "clock_offset");
        assertThat(faults.path("masters").isEmpty()).isFalse();

        ObjectNode good = request(string, key, "192.0.2.9", "worker");
        JsonNode fine = nobody.post("/v1/join:check", Json.text(good)).json();
        assertThat(fine.path("faults").isEmpty()).isTrue();
        assertThat(nobody.post("/v1/join", Json.text(good)).status()).isEqualTo(200);

        ObjectNode late = request(string, P256Key.generate(), "192.0.2.10", "worker");
        JsonNode used = nobody.post("/v1/join:check", Json.text(late)).json();
        assertThat(used.path("faults").findValuesAsString("code")).containsExactly("join_string_used");
        assertThat(used.path("masters").isEmpty())
                .as("a stranger learns no address")
                .isTrue();
    }

    @Test
    void aRepeatedJoinReturnsTheSameNode() {
        JoinString string = invite("{\"role\":\"worker\"}");
        ObjectNode body = request(string, key, "192.0.2.9", "worker");
        JsonNode first = nobody.post("/v1/join", Json.text(body)).json();
        JsonNode check = nobody.post("/v1/join:check", Json.text(body)).json();
        assertThat(check.path("faults").isEmpty()).as(check.toString()).isTrue();

        body.put("name", "renamed");
        JsonNode again = nobody.post("/v1/join", Json.text(body)).json();
        assertThat(again.path("nodeId")).isEqualTo(first.path("nodeId"));
        assertThat(again.path("name").asString()).isEqualTo("renamed");
        JsonNode shown = root.get(STRINGS).json().path("items").get(0);
        assertThat(shown.at("/status/usedBy").size()).isEqualTo(1);
        assertThat(root.get("/v1/clusters/self/nodes").json().path("items").size())
                .isEqualTo(2);

        ObjectNode thief = request(string, P256Key.generate(), "192.0.2.9", "worker");
        assertThat(nobody.post("/v1/join", Json.text(thief)).code()).isEqualTo("join_string_used");
    }

    @Test
    void anInterruptedJoinOfAMasterBlocksNeitherItsRetryNorOtherJoins() {
        JoinString string = invite("{\"role\":\"master\"}");
        ObjectNode interrupted = request(string, key, "192.0.2.9", "master");
        assertThat(nobody.post("/v1/join", Json.text(interrupted)).status()).isEqualTo(200);
        ObjectNode other = request(invite("{}"), P256Key.generate(), "192.0.2.10", "worker");

        for (ObjectNode body : List.of(interrupted, other)) {
            JsonNode check = nobody.post("/v1/join:check", Json.text(body)).json();
            assertThat(check.path("masters").findValuesAsString("address")).containsOnly("127.0.0.1");
        }
    }

    @Test
    void concurrentJoinsRespectTheJoinStringsUseLimit() throws Exception {
        JoinString string = invite("{\"role\":\"worker\",\"uses\":3}");
        List<CompletableFuture<Integer>> answers = new ArrayList<>();
        List<Integer> all = new ArrayList<>();
        try (TaskRunner tasks = new TaskRunner("joiners")) {
            for (int i = 0; i < 12; i++) {
                String body = Json.text(request(string, P256Key.generate(), "192.0.2." + i, "worker"));
                CompletableFuture<Integer> answer = new CompletableFuture<>();
                tasks.execute(
                        () -> answer.complete(nobody.post("/v1/join", body).status()));
                answers.add(answer);
            }
            for (CompletableFuture<Integer> answer : answers) {
                all.add(answer.get(60, TimeUnit.SECONDS));
            }
        }
        assertThat(all).containsOnly(200, 403).filteredOn(s -> s == 200).hasSize(3);
        assertThat(root.get("/v1/clusters/self/nodes").json().path("items").size())
                .isEqualTo(4);
    }

    @Test
    void aMachineThatNeedsApprovalWaitsUntilItIsApproved() {
        JoinString string = invite("{\"role\":\"worker\",\"approval\":true}");
        ObjectNode body = request(string, key, "192.0.2.9", "worker").put("name", "new");
        assertThat(nobody.post("/v1/join:check", Json.text(body)).json().path("approval"))
                .isEqualTo(BooleanNode.TRUE);
        for (int i = 0; i < 3; i++) {
            assertThat(nobody.post("/v1/join", Json.text(body)).code()).isEqualTo("approval_awaited");
        }
        JsonNode request = requests(string).get(0);
        assertThat(requests(string).size()).isEqualTo(1);
        assertThat(request.path("decision").asString()).isEqualTo("waiting");
        assertThat(request.path("fingerprint").asString())
                .isEqualTo(X509Fingerprint.brief(key.pin()))
                .matches("([0-9a-f]{4} ){4}[0-9a-f]{4}");
        assertThat(root.get("/v1/clusters/self/events").text()).contains("join_waiting");

        assertThat(decide(nobody, string, request, "approve").status()).isEqualTo(401);
        assertThat(decide(root, string, request, "approve").status()).isEqualTo(200);
        assertThat(nobody.post("/v1/join", Json.text(body)).status()).isEqualTo(200);
        assertThat(requests(string).isEmpty()).isTrue();
        assertThat(nobody.post("/v1/join", Json.text(body)).status())
                .as("its answer was lost")
                .isEqualTo(200);
        assertThat(decide(root, string, request, "reject").code()).isEqualTo("not_waiting");
    }

    @Test
    void aRejectedMachineCannotJoin() {
        JoinString string = invite("{\"role\":\"worker\",\"approval\":true,\"uses\":9}");
        ObjectNode body = request(string, key, "192.0.2.9", "worker");
        assertThat(nobody.post("/v1/join", Json.text(body)).status()).isEqualTo(409);
        JsonNode request = requests(string).get(0);
        assertThat(decide(root, string, request, "reject").status()).isEqualTo(200);
        TestApiClient.Answer refused = nobody.post("/v1/join", Json.text(body));
        assertThat(refused.code()).isEqualTo("join_rejected");
        JsonNode check = nobody.post("/v1/join:check", Json.text(body)).json();
        assertThat(check.path("masters").isEmpty()).isTrue();
        assertThat(root.get("/v1/clusters/self/nodes").json().path("items").size())
                .isEqualTo(1);
    }

    @Test
    void pendingApprovalsAreBoundedAndExpire() {
        JoinString string = invite("{\"role\":\"worker\",\"approval\":true,\"ttlSeconds\":86400}");
        for (int i = 0; i < 16; i++) {
            ObjectNode one = request(string, P256Key.generate(), "192.0.2." + i, "worker");
            assertThat(nobody.post("/v1/join", Json.text(one)).code()).isEqualTo("approval_awaited");
        }
        ObjectNode more = request(string, key, "192.0.2.99", "worker");
        assertThat(nobody.post("/v1/join", Json.text(more)).code()).isEqualTo("too_many_requests");
        JsonNode old = requests(string).get(0);
        fixture.time.advance(Duration.ofHours(1));
        more.put("clockMillis", fixture.time.millis());
        assertThat(decide(root, string, old, "approve").code()).isEqualTo("not_waiting");
        assertThat(nobody.post("/v1/join", Json.text(more)).code()).isEqualTo("approval_awaited");
        assertThat(requests(string).size()).isEqualTo(1);
    }

    @Test
    void revokingAJoinStringEndsPendingApprovals() {
        JoinString string = invite("{\"role\":\"worker\",\"approval\":true}");
        String body = Json.text(request(string, key, "192.0.2.9", "worker"));
        assertThat(nobody.post("/v1/join", body).status()).isEqualTo(409);
        root.delete(STRINGS + "/" + string.secretId());
        assertThat(nobody.post("/v1/join", body).status()).isEqualTo(401);
    }

    @Test
    void aDialBackRequiresAValidJoinStringForAMaster() {
        JoinString string = invite("{\"role\":\"master\"}");
        ObjectNode body = request(string, key, "127.0.0.1", "master");
        body.putObject("ports").put("https", 1).put("agents", 2).put("raft", 3).put("inbound", 4);
        assertThat(nobody.post("/v1/join:dial", Json.text(body)).status())
                .as("without a nonce")
                .isEqualTo(400);
        body.put("nonce", "A".repeat(43));
        JsonNode found = nobody.post("/v1/join:dial", Json.text(body)).json().path("results");
        assertThat(found.findValuesAsString("use")).containsExactly("https", "agents", "raft");
        assertThat(found.findValuesAsString("reached")).containsOnly("silent");

        body.put("secret", JoinSecret.generate(IdGenerator.secure()::secret).text());
        assertThat(nobody.post("/v1/join:dial", Json.text(body)).status()).isEqualTo(401);
        JoinString other = invite("{\"role\":\"worker\"}");
        ObjectNode worker = request(other, key, "127.0.0.1", "worker").put("nonce", "A".repeat(43));
        assertThat(nobody.post("/v1/join:dial", Json.text(worker))
                        .json()
                        .path("results")
                        .isEmpty())
                .as("nobody dials a worker")
                .isTrue();
        assertThat(nobody.post("/v1/join:dial", Json.text(body)).status())
                .as("a worker's string makes no master")
                .isEqualTo(401);
    }

    private JsonNode requests(JoinString string) {
        return root.get(STRINGS)
                .json()
                .path("items")
                .valueStream()
                .filter(s -> s.path("id").asString("").equals(string.secretId()))
                .findFirst()
                .orElseThrow()
                .at("/status/requests");
    }

    private static TestApiClient.Answer decide(TestApiClient who, JoinString string, JsonNode request, String verb) {
        String body = Json.text(Json.object().put("request", request.path("id").asString("")));
        return who.post("%s/%s:%s".formatted(STRINGS, string.secretId(), verb), body);
    }

    @Test
    void leavingRequiresANodeCertificate() {
        assertThat(nobody.post("/v1/leave", "{}").code()).isEqualTo("not_a_member");
        assertThat(root.post("/v1/leave", "{}").code()).isEqualTo("not_a_member");
    }

    @Test
    void aNodeGetsItsPurposesFromTheJoinStringAndCannotWidenThem() {
        assertThat(root.post(STRINGS, "{\"purposes\":[]}").code()).isEqualTo("invalid");
        ObjectNode body = request(invite("{\"purposes\":[\"balancer\",\"vpn\"]}"), key, "192.0.2.9", "worker");
        String node = "/v1/clusters/self/nodes/" + join(body).path("nodeId").asString();
        assertThat(root.get(node).json().path("purposes").toString()).isEqualTo("[\"vpn\",\"balancer\"]");

        root.patch(node, "{\"purposes\":[\"vpn\"]}");
        assertThat(join(body).has("nodeId"))
                .as("it has never reported, so it may join again")
                .isTrue();
        root.patch(node, "{\"zone\":\"de\"}");
        assertThat(root.get(node).json().path("purposes").toString()).isEqualTo("[\"vpn\"]");
    }
}
