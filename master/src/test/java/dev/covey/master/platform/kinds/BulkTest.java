package dev.covey.master.platform.kinds;

import static dev.covey.master.platform.api.ApiEndpoint.SELF;
import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.wiring.ApiFixture;
import dev.covey.master.wiring.TestApiClient;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.Resources;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

final class BulkTest {

    private static final String USERS = SELF + "/users";
    private static final String BULK = USERS + ":bulk";

    private final ApiFixture fixture = new ApiFixture();
    private final TestApiClient root = fixture.start().root();

    @AfterEach
    void stop() {
        fixture.close();
    }

    @Test
    void eachItemHasItsOwnResult() {
        root.post(USERS, json("{'name':'taken'}"));
        JsonNode result = bulk(BULK, """
                {'action':'create','body':{'note':'trial'},'items':[{'name':'anna'},{'name':'taken'},{'name':'anna'},
                 {'name':'ben','body':{'dataLimitBytes':-1}},{'name':'cleo','body':{'nte':''}},
                 {'name':'dan','body':{'note':'paid'}}]}""");
        assertThat(outcomes(result))
                .containsExactly("changed", "already_exists", "already_exists", "invalid", "unknown_field", "changed");
        assertThat(root.get(USERS).json().findValuesAsString("note")).containsExactly("trial", "paid", "");
        assertThat(root.get(USERS).json().findValuesAsString("number")).containsExactly("2", "3", "1");
        assertThat(root.get("/v1/audit?filter=action=user.create").json().findValuesAsString("detail"))
                .containsExactlyInAnyOrder("name taken", "name anna", "name dan");
    }

    @Test
    void aFilterSelectsWhatIsWritten() {
        bulk(BULK, "{'action':'create','items':[{'name':'anna'},{'name':'ben','body':{'labels':{'plan':'trial'}}}]}");
        String disable = "{'action':'update','filter':'labels.plan=trial','body':{'enabled':false}}";
        assertThat(outcomes(bulk(BULK, disable))).containsExactly("changed");
        assertThat(outcomes(bulk(BULK, disable))).containsExactly("unchanged");
        bulk(BULK, "{'action':'delete','filter':'enabled=false'}");
        assertThat(root.get(USERS).json().findValuesAsString("name")).containsExactly("anna");
    }

    @Test
    void anItemIsRefusedIfItsResourceHasAnotherRevision() {
        long revision = root.post(USERS, json("{'name':'anna'}"))
                .json()
                .path("revision")
                .asLong();
        String revoke = "{'action':'revoke','items':[{'name':'anna','revision':%d}]}".formatted(revision);
        assertThat(outcomes(bulk(BULK, revoke))).containsExactly("changed");
        assertThat(outcomes(bulk(BULK, revoke))).containsExactly("revision_mismatch");
    }

    @Test
    void laterItemsSeeWhatEarlierOnesWrote() {
        bulk(SELF + "/networks:bulk", "{'action':'create','items':[{'name':'a'},{'name':'b'}]}");
        assertThat(root.get(SELF + "/networks").json().findValuesAsString("range"))
                .containsExactly("10.200.0.0/16", "10.201.0.0/16");
    }

    @Test
    void aDryRunFindsConflictsAcrossBatchesAndWritesNothing() {
        long revision = fixture.store.view().revision();
        JsonNode result =
                bulk(BULK + "?plan=true", creation(IntStream.concat(IntStream.range(0, 150), IntStream.of(0))));
        assertThat(result.path("changed").asInt()).isEqualTo(150);
        assertThat(outcomes(result).getLast()).isEqualTo("already_exists");
        assertThat(fixture.store.view().revision()).isEqualTo(revision);
    }

    @Test
    void aRepeatedRequestIsNotAppliedAgain() {
        root.post(USERS, json("{'name':'anna'}"));
        TestApiClient once = root.with("Request-Id", "once");
        String revoke = json("{'action':'revoke','items':[{'name':'anna'}]}");
        once.post(BULK, revoke);
        long revision = fixture.store.view().revision();
        assertThat(once.post(BULK, revoke).json().at("/items/0/outcome").asString())
                .isEqualTo("unknown");
        assertThat(fixture.store.view().revision()).isEqualTo(revision);
    }

    @Test
    void tenThousandItemsGetDistinctNumbers() {
        // A slow machine runs out of time and skips the rest, which a client sends again.
        for (int done = 0; done < 10_000; ) {
            JsonNode result = bulk(BULK, creation(IntStream.range(done, 10_000)));
            int changed = result.path("changed").asInt();
            assertThat(changed).isPositive();
            assertThat(outcomes(result).stream().skip(changed)).allMatch("skipped"::equals);
            done += changed;
        }
        assertThat(new Resources(fixture.store.view())
                        .list(VpnKinds.USER).stream().map(user -> user.spec().number()))
                .hasSize(10_000)
                .doesNotHaveDuplicates();
    }

    @Test
    void aLargeRequestGetsOneAuditEntryPerHundredItems() {
        assertThat(bulk(BULK, creation(IntStream.range(0, 1001)))
                        .path("changed")
                        .asInt())
                .isEqualTo(1001);
        assertThat(new Resources(fixture.store.view()).list(CoreKinds.AUDIT)).hasSize(11);
    }

    @Test
    void aMalformedRequestChangesNothing() {
        root.post(USERS, json("{'name':'anna'}"));
        long revision = fixture.store.view().revision();
        for (String body : List.of(
                "{'action':'delete'}",
                "{'action':'delete','filter':''}",
                "{'action':'delete','filter':'nmae!=bob'}",
                "{'action':'delete','filter':'name=anna','items':[]}",
                "{'action':'delet','filter':'name=anna'}",
                "{'action':'create','filter':'name=anna'}",
                creation(IntStream.rangeClosed(0, 10_000)))) {
            assertThat(root.post(BULK, json(body)).status()).as("%.60s", body).isEqualTo(400);
        }
        assertThat(fixture.store.view().revision()).isEqualTo(revision);
    }

    private static String creation(IntStream numbers) {
        return numbers.mapToObj("{'name':'u%d'}"::formatted)
                .collect(Collectors.joining(",", "{'action':'create','items':[", "]}"));
    }

    private JsonNode bulk(String path, String body) {
        TestApiClient.Answer answer = root.post(path, json(body));
        assertThat(answer.status()).as(answer::text).isEqualTo(200);
        return answer.json();
    }

    private static List<String> outcomes(JsonNode result) {
        return result.path("items")
                .valueStream()
                .map(item ->
                        item.at("/problem/code").asString(item.path("outcome").asString()))
                .toList();
    }

    private static String json(String text) {
        return text.replace('\'', '"');
    }
}
