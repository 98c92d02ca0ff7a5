package dev.covey.master.platform.api;

import static dev.covey.master.platform.api.ApiEndpoint.SELF;
import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.wiring.ApiFixture;
import dev.covey.master.wiring.TestApiClient;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class ListFilterTest {

    private final ApiFixture fixture = new ApiFixture();
    private final TestApiClient root = fixture.start().root();

    @BeforeAll
    void createUsers() {
        root.post(SELF + "/routes", "{\"name\":\"eu\"}");
        for (String user : List.of(
                "'anna','dataLimitBytes':900,'labels':{'example.org/plan':'trial'},'note':'a, b'",
                "'ben','dataLimitBytes':1000,'expiresAt':'2031-01-31T00:00:00.500Z','routes':['eu']",
                "'cleo','dataLimitBytes':1000,'expiresAt':'2031-01-31T00:00:00Z','enabled':false",
                "'dan'")) {
            root.post(SELF + "/users", "{'name':%s}".formatted(user).replace('\'', '"'));
        }
    }

    @AfterAll
    void stop() {
        fixture.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            labels.example.org/plan=trial         | anna
            labels.example.org/plan!=trial        | ben cleo dan
            status.state=disabled                 | cleo
            dataLimitBytes>900                    | ben cleo
            dataLimitBytes>0,dataLimitBytes<=900  | anna
            expiresAt>2031-01-31                  | ben
            expiresAt<2032-01-01                  | ben cleo
            expiresAt=                            | anna dan
            routeNames=eu                         | ben
            routes=eu                             | ben
            routes!=eu                            | anna cleo dan
            any~B                                 | anna ben
            name~AN                               | anna dan
            note=a\\, b                           | anna
            """)
    void aFilterSelectsByLabelsAndFields(String filter, String names) {
        assertThat(list("filter", filter).json().findValuesAsString("name")).containsExactly(names.split(" "));
    }

    @Test
    void pagesOfASortedListHoldEachItemOnce() {
        List<JsonNode> items = new ArrayList<>();
        String query = SELF + "/users?limit=1&sort=-dataLimitBytes";
        JsonNode page = root.get(query).json();
        for (int i = 0; i < 4; i++) {
            items.add(page.at("/items/0"));
            assertThat(page.has("continue")).isEqualTo(i < 3);
            page = root.get(query + "&continue=" + page.path("continue").asString(""))
                    .json();
        }
        assertThat(items)
                .extracting(item -> item.path("dataLimitBytes").asInt())
                .containsExactly(1000, 1000, 900, 0);
        assertThat(items).doesNotHaveDuplicates();
    }

    @Test
    void datesAreSortedByTimeAndMissingOnesComeLast() {
        assertThat(list("sort", "expiresAt").json().findValuesAsString("name"))
                .containsExactly("cleo", "ben", "anna", "dan");
        assertThat(list("sort", "-expiresAt").json().findValuesAsString("name"))
                .containsExactly("ben", "cleo", "anna", "dan");
    }

    @Test
    void aSearchLeavesOutIdsAndCountsFollowTheFilter() {
        String id = root.get(SELF + "/users/anna").json().path("id").asString();

        assertThat(list("filter", "number=1|3").json().findValuesAsString("name"))
                .containsExactly("anna", "cleo");
        assertThat(list("filter", "any~" + id.substring(0, 8)).json().path("items"))
                .isEmpty();
        assertThat(root.get(SELF + "/user-counts?filter=dataLimitBytes=1000").text())
                .isEqualTo("{\"total\":2,\"online\":0,\"states\":{\"active\":1,\"disabled\":1}}");
    }

    @Test
    void invalidListParametersAreRefused() {
        assertThat(list("filter", "name=nobody,status.stat=active").text()).contains("Did you mean 'status.state'?");
        assertThat(list("sort", "usedByte").text()).contains("Did you mean 'usedBytes'?");
        for (String filter :
                List.of("", "name", "name==anna", "usedBytes>1GB", "name=anna,", "credential=x", "name.x=y")) {
            assertThat(list("filter", filter).status()).as(filter).isEqualTo(400);
        }
        assertThat(root.get(SELF + "/users?watch=true&sort=name").status()).isEqualTo(400);
    }

    @Test
    void aValueThatAFieldCannotHaveIsRefusedInsteadOfSelectingEverybody() {
        assertThat(list("filter", "status.state!=activ").text()).contains("Did you mean 'active'?");
        assertThat(list("filter", "enabled!=True").text()).contains("Did you mean 'true'?");
        assertThat(list("filter", "routes!=europe").text()).contains("There is no route 'europe'");
        assertThat(root.post(SELF + "/users:bulk", "{\"action\":\"delete\",\"filter\":\"status.state!=activ\"}")
                        .status())
                .isEqualTo(400);
    }

    @Test
    void parametersAreCheckedEvenIfTheListIsEmptyOrWatched() {
        for (String query : List.of("filter=nmae=x", "sort=nmae", "watch=true&q=a", "watch=true&limit=1")) {
            assertThat(root.get(SELF + "/flavors?" + query).status()).as(query).isEqualTo(400);
        }
    }

    @Test
    void aPageTokenFitsOnlyItsOwnListAndOrder() {
        String token = root.get(SELF + "/users?limit=1&sort=note")
                .json()
                .path("continue")
                .asString();
        for (String other : List.of("users?sort=name", "users?limit=1", "routes?sort=name")) {
            assertThat(root.get(SELF + "/" + other + "&continue=" + token).text())
                    .contains("malformed_continue");
        }
    }

    @Test
    void aWriteThatTakesNoBodyRefusesOne() {
        long revision = fixture.store.view().revision();
        Optional<String> body = Optional.of("{\"plan\":true}");
        assertThat(root.send("DELETE", SELF + "/users/anna", body).status()).isEqualTo(400);
        assertThat(root.send("POST", SELF + "/users/anna:revoke", body).status())
                .isEqualTo(400);
        assertThat(fixture.store.view().revision()).isEqualTo(revision);
    }

    private TestApiClient.Answer list(String parameter, String value) {
        return root.get(SELF + "/users?" + parameter + "=" + URLEncoder.encode(value, StandardCharsets.UTF_8));
    }
}
