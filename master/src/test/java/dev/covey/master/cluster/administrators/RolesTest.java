package dev.covey.master.cluster.administrators;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.covey.master.elastic.control.ElasticFixture;
import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.ForwardingPolicy;
import dev.covey.master.platform.auth.ForwardedHeaders;
import dev.covey.master.platform.auth.OnBehalfHeaders;
import dev.covey.master.platform.command.CommandActor;
import dev.covey.master.wiring.ApiFixture;
import dev.covey.master.wiring.EventReader;
import dev.covey.master.wiring.MasterApi;
import dev.covey.master.wiring.TestApiClient;
import dev.covey.model.cluster.access.AccessRole;
import dev.covey.model.cluster.access.TokenScope;
import dev.covey.model.elastic.ElasticClusterSpec;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceClass;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.LaunchSettings;
import dev.covey.model.guests.PublishedPort;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.model.guests.storage.ImageSpec;
import dev.covey.model.json.Json;
import dev.covey.runtime.resource.ResourceSeeder;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** What each role and each token may do, and when that ends. */
final class RolesTest {
    private static final String SELF = "/v1/clusters/self/";
    private static final String USERS = SELF + "users";

    /** All that a role may do beyond a viewer, as patterns of "METHOD path". */
    private static final Map<String, String> GRANTED = Map.of(
            "viewer",
            "",
            "support",
            ".* ~/users.*|POST ~/trash/x:restore|POST ~/operations(/x:cancel|/x:retry|:bulk)",
            "operator",
            String.join(
                    "|",
                    ".* ~/(instances|instance-imports|images|flavors|keypairs|secrets|networks|domains|volumes).*",
                    ".* ~/(services|jobs|projects).*",
                    "POST ~/trash/x:restore",
                    ".* /v1/clusters(/x/x(:rollback|:run|/domains.*)?)?",
                    ".* ~/backup-repositories/x(:verify|/backups.*)",
                    "GET ~/clouds/x/inventory",
                    "POST ~/operations(/x:cancel|/x:retry|:bulk)"));

    private final ApiFixture fixture = new ApiFixture();
    private final TestApiClient nobody = fixture.start();
    private final TestApiClient root = nobody.root();

    @AfterEach
    void stop() {
        fixture.close();
    }

    private TestApiClient token(TestApiClient creator, String name, String fields) {
        TestApiClient.Answer made =
                creator.post("/v1/tokens", "{\"name\":\"%s\",%s}".formatted(name, fields.replace('\'', '"')));
        assertThat(made.status()).as(made.text()).isEqualTo(201);
        return nobody.with(
                "Authorization", "Bearer " + made.json().path("token").asString());
    }

    /** An unknown parameter stops a request after its authorization, so that none has an effect. */
    @Test
    void everyEndpointAdmitsExactlyTheRolesInTheTable() {
        // Paths below a cluster need one that exists.
        new ResourceSeeder(fixture.store).create("x", new ElasticClusterSpec(ElasticFixture.specOf(member())));
        GRANTED.forEach((role, granted) -> {
            TestApiClient caller = token(root, role, "'role':'%s'".formatted(role));
            for (ApiEndpoint endpoint : MasterApi.endpoints(fixture.dependencies())) {
                if (endpoint.access().role() == AccessRole.VIEWER) {
                    assertThat(isOpenToViewers(endpoint))
                            .as("%s", endpoint.route())
                            .isTrue();
                    continue;
                }
                String method = endpoint.route().method().name();
                String path = endpoint.route().template().replaceAll("\\{\\w+}", "x");
                boolean allowed = (method + " " + path.replace(SELF, "~/")).matches(granted);
                assertThat(caller.send(method, path + "?stop=here", Optional.empty())
                                .code())
                        .as("%s: %s %s", role, method, path)
                        .isEqualTo(
                                allowed ? "unknown_parameter" : role.equals("viewer") ? "viewer" : "insufficient_role");
            }
        });
    }

    private static boolean isOpenToViewers(ApiEndpoint endpoint) {
        return endpoint.route().method().safe()
                || endpoint.reach() == ForwardingPolicy.LOCAL
                || endpoint.access() != AccessLevel.VIEWER;
    }

    @Test
    void anOperatorCannotMakeOrReachANode() {
        TestApiClient operator = token(root, "olga", "'role':'operator'");
        for (String body : List.of("'server':{}", "'link':{}", "'image':'i','vpnRoute':'r'")) {
            assertThat(operator.post("/v1/clusters", ("{'name':'c'," + body + "}").replace('\'', '"'))
                            .code())
                    .isEqualTo("insufficient_role");
        }
        assertThat(operator.patch("/v1/clusters/any/" + ApiFixture.CLUSTER, "{}")
                        .code())
                .isEqualTo("insufficient_role");
    }

    @Test
    void anOperatorCannotTouchAClusterWhoseInstancesAreNodes() {
        ObjectNode spec = Json.tree(ElasticFixture.specOf(member()));
        spec.set("vpn", Json.tree(new ElasticSpec.Vpn("route", "www.example.org", false)));
        InstanceSpec instance =
                member().ownedBy(new InstanceSpec.MemberOwner("pool", 1), new PublishedPort(20000, 443), "");
        new ResourceSeeder(fixture.store)
                .create("pool", new ElasticClusterSpec(Json.read(spec, ElasticSpec.class)))
                .create("pool-1", instance);
        TestApiClient operator = token(root, "olga", "'role':'operator'");
        String one = SELF + "instances/pool-1";

        assertThat(List.of(
                        operator.patch("/v1/clusters/pool/pool", "{\"minSize\":2}"),
                        operator.delete("/v1/clusters/pool/pool"),
                        operator.patch(one, "{\"name\":\"master-1\"}"),
                        operator.delete(one),
                        operator.post(one + ":restart", "{}"),
                        operator.post(one + "/commands", "{\"command\":[\"sh\"]}"),
                        operator.post(one + "/console", "{\"type\":\"serial\"}"),
                        operator.post(one + "/snapshots", "{\"name\":\"copy\"}")))
                .extracting(TestApiClient.Answer::code)
                .containsOnly("insufficient_role");
    }

    @Test
    void anOperatorCannotOpenTheWorkersNetworksToAGuest() {
        new ResourceSeeder(fixture.store)
                .create("disk", new ImageSpec("a".repeat(64), 1 << 20, ImageSpec.Layout.QCOW2, true));
        TestApiClient operator = token(root, "olga", "'role':'operator'");
        String bridged = "{\"name\":\"vm\",\"image\":\"disk\",\"class\":\"replica\",\"bridges\":[\"vmbr0\"]}";
        String allowed = "{\"guestAllowedNetworks\":[\"10.0.0.0/8\"]}";

        assertThat(operator.post(SELF + "instances", bridged).code()).isEqualTo("insufficient_role");
        TestApiClient.Answer created = root.post(SELF + "instances", bridged);
        assertThat(created.status()).as(created.text()).isEqualTo(201);
        assertThat(operator.patch(SELF + "instances/vm", "{\"bridges\":[\"vmbr0\",\"vmbr1\"]}")
                        .code())
                .isEqualTo("insufficient_role");
        assertThat(operator.patch(SELF + "instances/vm", "{\"bridges\":[]}").status())
                .isEqualTo(200);
        assertThat(operator.patch("/v1/clusters/self", allowed).code()).isEqualTo("insufficient_role");
        assertThat(root.patch("/v1/clusters/self", allowed).text()).contains("10.0.0.0/8");
        assertThat(root.patch("/v1/clusters/self", allowed.replace("10.0.0.0/8", "169.254.169.254"))
                        .text())
                .contains("link-local");
    }

    @Test
    void aScopeLimitsKindsAndVerbsAlsoInBulk() {
        TestApiClient shop = token(root, "shop", "'role':'admin','kinds':['users'],'verbs':['read','create']");
        String bulk = "{\"action\":\"%s\",\"items\":[{\"name\":\"b\"}]}";
        assertThat(shop.post(USERS, "{\"name\":\"a\"}").status()).isEqualTo(201);
        assertThat(shop.post(USERS + ":bulk", bulk.formatted("create")).status())
                .isEqualTo(200);
        assertThat(shop.get(USERS + "/a/link").status()).isEqualTo(200);
        assertThat(shop.get("/v1/session").status()).isEqualTo(200);
        assertThat(List.of(
                        shop.delete(USERS + "/a"),
                        shop.patch(USERS + "/a", "{}"),
                        shop.post(USERS + "/a:revoke", "{}"),
                        shop.post(USERS + ":bulk", bulk.formatted("delete")),
                        shop.post(USERS + ":bulk", bulk.formatted("reset")),
                        shop.get(SELF + "nodes"),
                        token(root, "reader", "'role':'admin','verbs':['read']").get(SELF + "watch?kinds=tokens"),
                        token(root, "disks", "'role':'admin','kinds':['volumes']")
                                .post(SELF + "pools", "{}"),
                        token(root, "maker", "'role':'admin','verbs':['create']")
                                .post("/v1/tokens", "{\"name\":\"wide\"}")))
                .extracting(TestApiClient.Answer::code)
                .containsOnly("token_scope");
        assertThat(root.post("/v1/tokens", "{\"name\":\"t\",\"kinds\":[\"user\"]}")
                        .text())
                .contains("kinds", "users");
    }

    @Test
    void aTokenHasNoMoreRightsThanItsOwnerHasNow() {
        root.post("/v1/admins", "{\"name\":\"bea\"}");
        TestApiClient token = token(root, "t", "'role':'admin','owner':'bea'");
        root.patch("/v1/admins/bea", "{\"role\":\"support\"}");

        assertThat(token.post(USERS, "{\"name\":\"a\"}").status()).isEqualTo(201);
        assertThat(token.post(SELF + "routes", "{\"name\":\"r\"}").code()).isEqualTo("insufficient_role");
        assertThat(token.with("Covey-Role", "operator")
                        .post(USERS, "{\"name\":\"b\"}")
                        .code())
                .isEqualTo("viewer");
        assertThat(root.post("/v1/tokens", "{\"name\":\"u\",\"role\":\"admin\",\"owner\":\"bea\"}")
                        .status())
                .isEqualTo(400);
    }

    @Test
    void deletingAnAdministratorEndsTheirTokensJoinStringsAndStreams() throws IOException {
        root.post("/v1/admins", "{\"name\":\"bea\"}");
        TestApiClient first = token(root, "first", "'role':'admin','owner':'bea'");
        TestApiClient second = token(first, "second", "'role':'admin'");
        TestApiClient roots = token(root, "roots", "'role':'admin'");
        assertThat(second.post(SELF + "join-strings", "{\"role\":\"master\"}").status())
                .isEqualTo(201);
        try (EventReader stream = second.events(USERS + "?watch=true")) {
            stream.next();
            assertThat(root.delete("/v1/admins/bea").status()).isEqualTo(204);
            root.post(USERS, "{\"name\":\"later\"}");

            assertThatThrownBy(
                            () -> stream.next(event -> event.data().toString().contains("later")))
                    .hasMessage("the stream has ended");
        }
        assertThat(List.of(first.get(USERS), second.get(USERS))).allMatch(answer -> answer.status() == 401);
        assertThat(roots.get("/v1/tokens").json().path("items")).hasSize(1);
        assertThat(roots.get(SELF + "join-strings").json().path("items")).isEmpty();
    }

    private static InstanceSpec member() {
        return new WorkerInstanceSpec(
                "image",
                "flavor",
                true,
                List.of(),
                Map.of(),
                List.of(),
                new InstanceSpec.Placement("", "", "", ""),
                InstanceClass.REPLICA,
                LaunchSettings.NONE);
    }

    @Test
    void aScopeCoversWhatACommandChangesWhateverItsEndpoint() {
        root.post(USERS, "{\"name\":\"old\"}");
        new ResourceSeeder(fixture.store)
                .create("box", member())
                .status(
                        GuestKinds.INSTANCE,
                        "box",
                        new InstanceStatus(InstanceStatus.State.RUNNING, ApiFixture.NODE, ""));
        TestApiClient updater = token(root, "updater", "'role':'admin','verbs':['update']");

        JsonNode items = updater.post(USERS + ":bulk", "{\"action\":\"csv\",\"csv\":\"name,note\\nold,x\\nnew,x\\n\"}")
                .json()
                .path("items");

        assertThat(items.at("/0/outcome").asString()).isEqualTo("changed");
        assertThat(items.at("/1/problem/code").asString()).isEqualTo("token_scope");
        assertThat(root.get(USERS + "/new").status()).isEqualTo(404);
        Map.of(
                        "images:pull", "{'name':'i','reference':'nginx'}",
                        "images:download",
                                "{'name':'i','url':'https://example.org/i','checksum':'sha256:%s'}"
                                        .formatted("0".repeat(64)),
                        "instances/box/snapshots", "{'name':'i'}",
                        "instances/box:clone", "{'name':'copy'}")
                .forEach((path, body) -> assertThat(updater.post(SELF + path, body.replace('\'', '"'))
                                .text())
                        .as(path)
                        .contains("may not create"));
    }

    @Test
    void aScopeReachesTheActiveMaster() {
        var scope = new TokenScope(List.of("split-lists", "users"), List.of(TokenScope.Verb.UPDATE));

        assertThat(ForwardedHeaders.header(new CommandActor("t", AccessRole.ADMIN).within(scope)))
                .endsWith(";scope=" + scope.header());
        assertThat(TokenScope.ofHeader(scope.header())).isEqualTo(scope);
        assertThat(root.with(OnBehalfHeaders.SCOPE, scope.header())
                        .post(USERS, "{\"name\":\"u\"}")
                        .code())
                .isEqualTo("token_scope");
    }

    @Test
    void aResetEndsAllTokensOfTheAccount() {
        List<TestApiClient> tokens = IntStream.range(0, 251)
                .mapToObj(number -> token(root, "t" + number, "'owner':'victor'"))
                .toList();
        TestApiClient other = token(root, "other", "'owner':'anna'");

        assertThat(root.post("/v1/admins/victor:reset", "{}").json().has("password"))
                .isTrue();

        assertThat(tokens).allMatch(token -> token.get(USERS).status() == 401);
        assertThat(other.get(USERS).status()).isEqualTo(200);
    }
}
