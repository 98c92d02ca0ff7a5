package dev.covey.master.vpn.limits;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.cluster.administrators.OwnedUsers;
import dev.covey.master.elastic.control.ElasticFixture;
import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.wiring.ApiFixture;
import dev.covey.master.wiring.EventReader;
import dev.covey.master.wiring.MasterApi;
import dev.covey.master.wiring.TestApiClient;
import dev.covey.model.cluster.access.AccessRole;
import dev.covey.model.cluster.access.AdminSpec;
import dev.covey.model.elastic.ElasticClusterSpec;
import dev.covey.model.guests.InstanceClass;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.LaunchSettings;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.ResourceSeeder;
import dev.covey.runtime.resource.TransactionBuilder;
import java.io.IOException;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;

/** A hostile reseller, rita, beside another one, rob. */
@Timeout(120)
final class ResellersTest {

    private static final String SELF = "/v1/clusters/self";
    private static final String USERS = SELF + "/users";

    private final ApiFixture fixture = new ApiFixture();
    private final TestApiClient nobody = fixture.start();
    private final TestApiClient root = nobody.root();
    private final TestApiClient rita = reseller("rita");
    private final TestApiClient rob = reseller("rob");

    @AfterEach
    void stop() {
        fixture.close();
    }

    private static String json(String fields) {
        return "{" + fields.replace("'", "\"") + "}";
    }

    private TestApiClient reseller(String name) {
        new ResourceSeeder(fixture.store).create(name, new AdminSpec(AccessRole.RESELLER, "", false));
        return token(name, "reseller");
    }

    private TestApiClient token(String owner, String role) {
        var made = root.post("/v1/tokens", json("'name':'%s-%s','owner':'%1$s','role':'%2$s'".formatted(owner, role)));
        return nobody.with(
                "Authorization", "Bearer " + made.json().path("token").asString());
    }

    private static List<String> each(TestApiClient.Answer list, String field) {
        return list.json().findValuesAsString(field);
    }

    @Test
    void everyEndpointIsRefusedUnlessItIsListedHere() {
        String open =
                "GET ~/(watch|time|(plans|routes|trash)(/x)?)|.* ~/operations(:bulk|/x(:cancel|:retry|/results)?)?|.* ~/trash/x(:restore|/matches)|.* ~/user-counts|.* ~/users(:bulk|:csv|/x.*)?|.* /v1/session.*";
        new ResourceSeeder(fixture.store)
                .create(
                        "x",
                        new ElasticClusterSpec(ElasticFixture.specOf(new WorkerInstanceSpec(
                                "image",
                                "flavor",
                                true,
                                List.of(),
                                Map.of(),
                                List.of(),
                                new InstanceSpec.Placement("", "", "", ""),
                                InstanceClass.REPLICA,
                                LaunchSettings.NONE))));
        for (ApiEndpoint endpoint : MasterApi.endpoints(fixture.dependencies())) {
            String method = endpoint.route().method().name();
            String path = endpoint.route().template().replaceAll("\\{\\w+}", "x");
            if (endpoint.access() != AccessLevel.PUBLIC && !(method + " " + path.replace(SELF, "~")).matches(open)) {

                assertThat(rita.send(method, path, Optional.empty()).code())
                        .as("%s %s", method, path)
                        .isEqualTo("insufficient_role");
            }
        }
    }

    @Test
    void onEveryEndpointAnotherResellersUserLooksLikeAMissingOne() {
        List<String> missing = answersAbout("theirs");
        assertThat(rob.post(USERS, json("'name':'theirs'")).status()).isEqualTo(201);

        assertThat(answersAbout("theirs")).hasSizeGreaterThan(20).isEqualTo(missing);
        assertThat(rob.get(USERS + "/theirs/link").status()).isEqualTo(200);
    }

    @Test
    void csvNeitherShowsNorChangesAnotherResellersUser() {
        rob.post(USERS, json("'name':'theirs'"));
        var loaded = rita.post(USERS + ":bulk", json("'action':'csv','csv':'name,note\\ntheirs,x\\nmine,x'"));
        assertThat(each(loaded, "outcome")).containsExactly("refused", "changed");
        assertThat(rita.get(USERS + ":csv").json().path("csv").asString())
                .contains("mine")
                .doesNotContain("theirs");
    }

    @Test
    void onlyAnAdministratorLetsAUserIntoPrivateNetworks() {
        var intranet = Map.of("allowedNetworks", List.of("10.20.0.0/16"));
        new ResourceSeeder(fixture.store)
                .route("public")
                .route("intranet")
                .inbound("i", "w1", "intranet")
                .change(
                        VpnKinds.INBOUND,
                        "i",
                        spec -> spec.withSettings(ResourceSeeder.changed(spec.settings(), intranet)));

        assertThat(rita.post(USERS, json("'name':'a'")).text()).contains("private networks");
        assertThat(rita.post(USERS, json("'name':'a','routes':['public']")).status())
                .isEqualTo(201);
        assertThat(rita.patch(USERS + "/a", json("'routes':['intranet']")).text())
                .contains("private networks");
        assertThat(root.patch(USERS + "/a", json("'routes':['intranet']")).status())
                .isEqualTo(200);
        assertThat(rita.patch(USERS + "/a", json("'note':'paid'")).status()).isEqualTo(200);
    }

    private List<String> answersAbout(String user) {
        return MasterApi.endpoints(fixture.dependencies()).stream()
                .map(ApiEndpoint::route)
                .filter(route -> route.template().startsWith(USERS + "/{"))
                .flatMap(route -> {
                    String method = route.method().name();
                    String path = route.template().replaceAll("\\{\\w+}", user);
                    return Stream.of(
                            rita.send(method, path, Optional.empty()),
                            rita.send(method, path + "?plan=true", Optional.empty()),
                            rita.with("If-Match", "1").send(method, path, Optional.empty()));
                })
                .map(TestApiClient.Answer::text)
                .toList();
    }

    @Test
    void listsAndBulkRequestsHoldOnlyTheirUsers() {
        root.post(USERS, json("'name':'nobodys'"));
        rob.post(USERS, json("'name':'theirs'"));
        rita.post(USERS, json("'name':'mine'"));

        assertThat(each(rita.get(USERS + "?sort=-usedBytes"), "name")).containsExactly("mine");
        assertThat(rita.get(USERS + ":csv").text()).contains("mine").doesNotContain("theirs", "nobodys");
        assertThat(rita.patch(USERS + "/mine", json("'owner':null")).text()).contains("cannot be changed");
        assertThat(rita.post(USERS, json("'name':'gift','owner':'rob'")).text()).contains("cannot be changed");
        assertThat(root.delete("/v1/admins/rita").code()).isEqualTo("in_use");
        assertThat(each(rita.post(USERS + ":bulk", json("'action':'delete','filter':'enabled=true'")), "name"))
                .containsExactly("mine");
        rita.post(USERS + ":bulk", json("'action':'delete','items':[{'name':'theirs'},{'name':'nobodys'}]"));
        assertThat(each(root.get(USERS), "name")).containsExactly("nobodys", "theirs");
    }

    @Test
    void aStreamSaysNothingAboutOthersAndDropsAUserWhoIsTakenAway() throws IOException {
        rob.post(USERS, json("'name':'theirs'"));
        try (EventReader events = rita.events(SELF + "/watch?kinds=users,events,nodes,clusters,audit,metrics")) {
            assertThat(events.next().name()).isEqualTo("synced");
            rob.patch(USERS + "/theirs", json("'note':'secret'"));
            rob.delete(USERS + "/theirs");
            JsonNode id = rita.post(USERS, json("'name':'mine'")).json().path("id");
            assertThat(events.next().data().path("id")).isEqualTo(id);

            root.patch(USERS + "/mine", json("'owner':'rob'"));
            assertThat(events.next().name()).isEqualTo("users.delete");
        }
        assertThat(OwnedUsers.of(fixture.store.view(), "rita").users()).isZero();
        assertThat(OwnedUsers.of(fixture.store.view(), "rob").users()).isOne();
    }

    @Test
    void neitherAHeaderNorAnOlderTokenMakesThemAViewer() {
        assertThat(rita.with("Covey-Role", "viewer").get(USERS).status()).isEqualTo(400);
        assertThat(rita.with("Covey-Role", "admin").get(SELF).status()).isEqualTo(403);
        TestApiClient older = token("victor", "viewer");
        root.patch("/v1/admins/victor", json("'role':'reseller'"));
        assertThat(older.get(USERS).status()).isEqualTo(401);
    }

    @Test
    void theQuotaOfUsersHoldsInBulkAndInParallel() {
        root.patch("/v1/admins/rita", json("'maxUsers':2"));
        rita.post(USERS + ":bulk", json("'action':'create','items':[{'name':'a'},{'name':'b'},{'name':'c'}]"));
        assertThat(each(root.get(USERS), "name")).containsExactly("a", "b");

        rita.delete(USERS + "/a");
        assertThat(IntStream.range(0, 8)
                        .boxed()
                        .gather(Gatherers.mapConcurrent(
                                8,
                                n -> rita.post(USERS, json("'name':'u" + n + "'"))
                                        .status())))
                .containsOnly(201, 409)
                .containsOnlyOnce(201);
    }

    @Test
    void theQuotaOfDataCannotBeAvoidedByResetsOrPlans() {
        root.patch("/v1/admins/rita", json("'maxDataBytes':100"));
        root.post(SELF + "/plans", json("'name':'small','dataLimitBytes':60,'reset':'monthly'"));
        root.post(SELF + "/plans", json("'name':'flat'"));
        assertThat(rita.post(USERS, json("'name':'a','plan':'small'")).status()).isEqualTo(201);
        new ResourceSeeder(fixture.store)
                .commit(new TransactionBuilder(fixture.store.view()).put(new UsageCounter(0, 9, 9).put(1)));

        assertThat(List.of(
                        rita.post(USERS, json("'name':'b','plan':'small'")),
                        rita.post(USERS, json("'name':'b'")),
                        rita.post(USERS + "/a:reset", "")))
                .allMatch(answer -> answer.text().contains("data quota"));
        for (String change : List.of(
                "'dataLimitBytes':101",
                "'dataLimitBytes':" + Long.MAX_VALUE,
                "'plan':'flat'",
                "'reset':'daily'",
                "'resetAnchor':'2031-01-01T00:00:00Z'")) {
            assertThat(rita.patch(USERS + "/a", json(change)).text()).as(change).contains("data quota");
        }
        root.patch("/v1/admins/rita", json("'maxDataBytes':10"));
        rita.patch(USERS + "/a", json("'dataLimitBytes':50"));
        assertThat(rita.get("/v1/session")
                        .json()
                        .at("/reseller/owned/dataBytes")
                        .asLong())
                .isEqualTo(50);
    }

    @Test
    void aPlansResetEndsWithThePlan() {
        root.post(SELF + "/plans", json("'name':'trial','dataLimitBytes':9,'reset':'daily','durationSeconds':86400"));
        root.patch("/v1/admins/rita", json("'maxDataBytes':10"));
        assertThat(rita.post(USERS, json("'name':'u','plan':'trial'")).status()).isEqualTo(201);

        assertThat(rita.patch(USERS + "/u", json("'plan':'','expiresAt':null")).text())
                .contains("can only come from a plan");
    }

    @Test
    void aRestrictedResellerSellsOnlyTheirPlansAsTheyAre() {
        root.post(SELF + "/routes", json("'name':'r'"));
        root.post(SELF + "/plans", json("'name':'gold'"));
        root.post(
                SELF + "/plans",
                json(
                        "'name':'trial','dataLimitBytes':9,'reset':'daily','durationSeconds':86400,'deviceLimit':1,'routes':['r']"));
        assertThat(root.patch("/v1/admins/rita", json("'plans':['trial']"))
                        .json()
                        .at("/planNames/0")
                        .asString())
                .isEqualTo("trial");
        assertThat(rita.post(USERS, json("'name':'u'")).text()).contains("one that you may sell: 'trial'");
        assertThat(rita.post(USERS, json("'name':'u','plan':'trial','deviceLimit':0"))
                        .text())
                .contains("must follow the plan");
        assertThat(rita.post(USERS, json("'name':'u','plan':'trial'")).status()).isEqualTo(201);

        for (String change : List.of(
                "'plan':''",
                "'plan':'gold'",
                "'expiresAt':null",
                "'expiresAt':'2099-01-01T00:00:00Z'",
                "'holdSeconds':9999999",
                "'routes':[]",
                "'deviceLimit':0",
                "'dataLimitBytes':10",
                "'reset':'weekly'")) {
            assertThat(rita.patch(USERS + "/u", json(change)).status())
                    .as(change)
                    .isEqualTo(400);
        }
        assertThat(rita.post(USERS + "/u:add-data", json("'bytes':1")).status()).isEqualTo(400);
        assertThat(rita.post(USERS + "/u:extend", json("'seconds':86400")).status())
                .isEqualTo(200);
        assertThat(rita.post(USERS + "/u:extend", json("'seconds':86400")).status())
                .isEqualTo(400);
        root.patch(USERS + "/u", json("'dataLimitBytes':50"));
        assertThat(rita.patch(USERS + "/u", json("'note':'paid','enabled':false"))
                        .status())
                .isEqualTo(200);
        assertThat(rita.delete(USERS + "/u").status()).isEqualTo(204);
        assertThat(root.delete(SELF + "/plans/trial").code()).isEqualTo("in_use");
    }

    @Test
    void aRepeatedRequestShowsNoUserWhoHasGoneToAnotherOwner() {
        List<String> requests =
                List.of("POST users {'name':'sold'}", "PATCH users/sold {'note':'a'}", "POST users/sold:revoke {}");
        Function<String, Integer> send = request -> rita.with("Request-Id", "id" + requests.indexOf(request))
                .send(request)
                .status();
        assertThat(requests.stream().map(send)).containsExactly(201, 200, 200);
        assertThat(requests.stream().map(send)).containsExactly(201, 200, 200);

        assertThat(root.send("PATCH users/sold {'owner':'rob'}").status()).isEqualTo(200);

        assertThat(requests.stream().map(send)).containsOnly(404);
    }

    @Test
    void unfinishedBulkBodiesDelayOnlyTheirSender() throws IOException {
        String bulk = "POST users:bulk {'action':'create','items':[{'name':'a'}]}";
        List<Socket> unfinished = new ArrayList<>();
        try {
            for (int i = 0; i < 20; i++) {
                unfinished.add(rita.postWithoutBody(USERS + ":bulk"));
            }
            assertThat(rita.send(bulk).status()).isEqualTo(503);
            assertThat(rob.send(bulk).status()).isEqualTo(200);
        } finally {
            for (Socket each : unfinished) {
                each.close();
            }
        }
    }
}
