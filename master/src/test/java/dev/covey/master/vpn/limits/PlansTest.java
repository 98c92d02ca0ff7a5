package dev.covey.master.vpn.limits;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.cluster.administrators.OwnedUsers;
import dev.covey.master.platform.api.ActiveMasterForwarder;
import dev.covey.master.wiring.ApiFixture;
import dev.covey.master.wiring.TestApiClient;
import dev.covey.model.json.Json;
import dev.covey.runtime.control.EngineFixture;
import dev.covey.runtime.resource.TransactionBuilder;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Plans and holds through the API, with the controller running. */
final class PlansTest {

    private static final String SELF = "/v1/clusters/self";
    private static final String USERS = SELF + "/users";
    private static final String PLANS = SELF + "/plans";

    private final EngineFixture bench = new EngineFixture(new UserLimitController());
    private final ApiFixture fixture =
            new ApiFixture(bench.store, ApiFixture.NODE, _ -> ActiveMasterForwarder.NONE).found();
    private final TestApiClient root = fixture.start().root();

    @AfterEach
    void stop() {
        fixture.close();
    }

    private static String json(String fields) {
        return "{" + fields.replace("'", "\"") + "}";
    }

    private String shown(String user, String... fields) {
        bench.settle();
        JsonNode view = root.get(USERS + "/" + user).json();
        return Stream.of(fields)
                .map(field -> view.at("/" + field))
                .map(value -> value.isMissingNode() ? "-" : value.asString())
                .collect(Collectors.joining(" "));
    }

    private String inSeconds(long seconds) {
        return fixture.time.instant().plusSeconds(seconds).toString();
    }

    @Test
    void aChangedPlanChangesItsUsersExceptForTheirOwnValues() {
        root.post(SELF + "/routes", json("'name':'europe'"));
        root.post(PLANS, json("'name':'basic','dataLimitBytes':100,'reset':'monthly','deviceLimit':2"));
        root.post(USERS, json("'name':'ann','plan':'basic','owner':'anna'"));
        root.post(USERS, json("'name':'ben','plan':'basic','dataLimitBytes':7"));
        root.post(USERS, json("'name':'cat','plan':'basic'"));
        root.patch(USERS + "/cat", json("'plan':''"));

        root.patch(PLANS + "/basic", json("'dataLimitBytes':150,'reset':'never'"));
        root.patch(PLANS + "/basic", json("'dataLimitBytes':200,'deviceLimit':3,'routes':['europe']"));
        bench.newTerm();

        assertThat(Stream.of("ann", "ben", "cat")
                        .map(user -> shown(user, "dataLimitBytes", "reset", "deviceLimit", "routeNames/0")))
                .containsExactly("200 - 3 europe", "7 - 3 europe", "100 monthly 2 -");
        assertThat(OwnedUsers.of(bench.store.view(), "a1")).isEqualTo(new OwnedUsers(1, 200, 0));
        assertThat(root.delete(PLANS + "/basic").code()).isEqualTo("in_use");
    }

    @Test
    void anotherPlanStartsItsDurationAndTakesNoTimeAway() {
        root.post(PLANS, json("'name':'trial','durationSeconds':100,'onHold':true"));
        root.post(PLANS, json("'name':'paid','durationSeconds':9000"));
        root.post(USERS, json("'name':'ann','plan':'trial'"));
        root.patch(PLANS + "/trial", json("'durationSeconds':200"));
        assertThat(shown("ann", "status/state", "holdSeconds", "expiresAt")).isEqualTo("onHold 200 -");

        for (String plan : List.of("paid", "trial")) {
            root.patch(USERS + "/ann", json("'plan':'" + plan + "'"));
            assertThat(shown("ann", "planName", "status/state", "expiresAt"))
                    .isEqualTo(plan + " active " + inSeconds(9000));
        }
    }

    @Test
    void aHoldIgnoresEarlierTrafficAndDoesNotComeBack() {
        root.post(USERS, json("'name':'ann','expiresAt':'2020-01-01T00:00:00Z'"));
        count(5);
        root.patch(USERS + "/ann", json("'holdSeconds':600"));
        assertThat(shown("ann", "status/state")).isEqualTo("onHold");

        count(6);
        root.patch(USERS + "/ann", json("'holdSeconds':600"));
        assertThat(shown("ann", "status/state", "expiresAt")).isEqualTo("active " + inSeconds(600));

        root.patch(USERS + "/ann", json("'expiresAt':null"));
        assertThat(shown("ann", "status/state", "expiresAt")).isEqualTo("active -");
    }

    @Test
    void aNewTimeZoneMovesTheNextResetAndMissedResetsAreMadeUpOnce() {
        root.post(USERS, json("'name':'ann','reset':'daily'"));
        count(5);
        assertThat(root.patch(SELF, json("'timeZone':'Mars'")).text()).contains("Europe/Berlin");
        root.patch(SELF, json("'timeZone':'Asia/Kolkata'"));
        assertThat(shown("ann", "usedBytes", "status/nextResetAt")).matches("5 .*T18:30:00Z");

        bench.clock.advance(Duration.ofDays(3));
        bench.newTerm();
        count(7);
        assertThat(shown("ann", "usedBytes")).isEqualTo("2");
    }

    @Test
    void aPlainUserStoresNoneOfThis() {
        root.post(USERS, json("'name':'ann','deviceLimit':0,'reset':'never','note':'a\\nb'"));
        assertThat(shown("ann", "note")).isEqualTo("a\nb");

        JsonNode spec = Json.readTree(
                        bench.store.view().list("r/user/").getFirst().value())
                .path("spec");
        assertThat(spec.toString()).doesNotContain(":null");
        assertThat(spec.path("settings").propertyNames()).containsOnly("enabled", "dataLimitBytes", "routes", "note");
        assertThat(bench.store.view().list("s/user/")).isEmpty();
    }

    private void count(long bytes) {
        bench.seed.commit(new TransactionBuilder(bench.store.view()).put(new UsageCounter(0, bytes, bytes).put(1)));
        bench.settle();
    }
}
