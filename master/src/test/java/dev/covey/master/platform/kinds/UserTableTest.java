package dev.covey.master.platform.kinds;

import static dev.covey.master.platform.api.ApiEndpoint.SELF;
import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.wiring.ApiFixture;
import dev.covey.master.wiring.TestApiClient;
import dev.covey.model.json.Json;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** CSV, and the bulk actions that add to what users have. */
final class UserTableTest {

    private static final String USERS = SELF + "/users";

    private final ApiFixture fixture = new ApiFixture();
    private final TestApiClient root = fixture.start().root();

    @AfterEach
    void stop() {
        fixture.close();
    }

    private JsonNode load(String csv, String query) {
        return root.post(USERS + ":bulk" + query, Json.text(Map.of("action", "csv", "csv", csv)))
                .json();
    }

    private JsonNode toAll(String action, Map<String, Long> body, String query) {
        return root.post(USERS + ":bulk" + query, Json.text(Map.of("action", action, "filter", "name!=", "body", body)))
                .json();
    }

    private String export() {
        return root.get(USERS + ":csv").json().path("csv").asString();
    }

    private String field(String user, String name) {
        return root.get(USERS + "/" + user).json().path(name).asString("");
    }

    @Test
    void anExportRestoresItsUsersAndRunsNoFormula() {
        root.post(SELF + "/routes", Json.text(Map.of("name", "a, \"b\"")));
        root.post(
                USERS,
                Json.text(Map.of(
                        "name",
                        "=cmd|東京",
                        "note",
                        "'+1,\n\"x\"",
                        "routes",
                        List.of("a, \"b\""),
                        "labels",
                        Map.of("k", "v"),
                        "deviceLimit",
                        2)));
        root.post(
                USERS,
                Json.text(
                        Map.of("name", "007", "note", "true", "enabled", false, "expiresAt", "2040-01-31T10:00:00Z")));
        String file = export();
        assertThat(file).contains("\r\n'=cmd|東京,", "k=v", "2040-01-31T10:00:00Z");
        assertThat(load(file, "").path("unchanged").asInt()).isEqualTo(2);
        toAll("delete", Map.of(), "");
        assertThat(load(file, "").path("changed").asInt()).isEqualTo(2);
        assertThat(export()).isEqualTo(file);

        JsonNode first = root.get(USERS + ":csv?limit=1").json();
        JsonNode second = root.get(USERS + ":csv?continue=" + first.path("next").asString())
                .json();
        assertThat(first.path("csv").asString() + second.path("csv").asString()).isEqualTo(file);
    }

    @Test
    void whatWasLiftedFromAPlanStaysLiftedAfterAnExportAndAnImport() {
        root.post(SELF + "/routes", Json.text(Map.of("name", "eu")));
        root.post(SELF + "/plans", """
            {"name":"month","dataLimitBytes":50,"durationSeconds":86400,"deviceLimit":2,
             "reset":"monthly","routes":["eu"]}""");
        root.post(USERS, """
            {"name":"vip","plan":"month","dataLimitBytes":0,"expiresAt":null,
             "deviceLimit":0,"reset":"never","routes":[]}""");
        String file = export();
        assertThat(load(file, "").path("unchanged").asInt()).isEqualTo(1);
        toAll("delete", Map.of(), "");

        load(file, "");

        assertThat(root.get(USERS + "/vip").json().path("lifted").valueStream().map(JsonNode::asString))
                .containsExactly("dataLimitBytes", "expiresAt", "reset", "routes", "deviceLimit");
        assertThat(root.patch(SELF + "/plans/month?plan=true", "{\"dataLimitBytes\":60}")
                        .text())
                .contains("1 user follows this plan");
        assertThat(root.delete(SELF + "/routes/eu?plan=true").text()).contains("Plan 'month' has no other route");
    }

    @Test
    void aSpreadsheetsFileChangesOnlyItsColumnsAndABadRowOnlyItself() {
        load("name,note,dataLimitBytes\nanna,kept,5", "");
        String file = "\uFEFFname;enabled;dataLimitBytes\r\nanna;FALSE;\r\nben;;1,000 GB\r\ncleo;;7\r\n";
        assertThat(load(file, "?plan=true").at("/items/0/fields").findValuesAsString("field"))
                .contains("enabled")
                .doesNotContain("dataLimitBytes");
        assertThat(field("anna", "enabled")).isEqualTo("true");
        assertThat(load(file, "").findValuesAsString("outcome")).containsExactly("changed", "refused", "changed");
        assertThat(export()).contains("anna,false,5,,,kept", "cleo,true,7");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Name\tData limit bytes\tEXPIRES_AT\tEnabled\nanna\t50 GB\t2040-01-31 10:00\tno\n",
                "sep=;\r\nCustomers, January;;;\r\n;;;\r\n;name;dataLimitBytes;;expiresAt;enabled;\r\n;;;;;;\r\n;anna;5,0E+10;;31.01.2040 10:00;FALSE;\r\n\r\n",
                "\"name\", \"dataLimitBytes\", expiresAt, enabled\r"
                        + " anna\u00a0, \"50,000,000,000\",2040/01/31 10:00:00, 0,\r"
            })
    void aFileAsASpreadsheetSavesItGivesWhatACleanOneGives(String file) {
        load("name,dataLimitBytes,expiresAt,enabled\nanna,50000000000,2040-01-31T10:00:00Z,false", "");
        String clean = export();
        toAll("delete", Map.of(), "");

        assertThat(load(file, "").path("changed").asInt()).isEqualTo(1);

        assertThat(export()).isEqualTo(clean);
    }

    @Test
    void whatIsAmbiguousIsNamed() {
        assertThat(load("Users\nname,dataLimitBytes\nanna,5\n\nTotal,5", "")
                        .path("detail")
                        .asString())
                .startsWith("Row 5, 'Total', looks like a sum.");
        assertThat(load("name\nTotal (3 users)", "").path("detail").asString()).contains("looks like a sum");
        assertThat(load("name\n1.23457E+11", "").path("detail").asString()).contains("lost its last digits");
        assertThat(load("name,expiresAt,telegramId\nanna,01/02/2040,\nben,,1.23457E+11", "")
                        .findValuesAsString("detail"))
                .satisfiesExactly(
                        why -> assertThat(why).contains("expiresAt", "the day or the month first"),
                        why -> assertThat(why).contains("telegramId", "lost its last digits"));
    }

    @Test
    void noFormulaBeginsWhereAReaderWithAnotherSeparatorSeesACell() {
        String note = "a;=1+1\t\"@x\n- b;'=c";
        root.post(USERS, Json.text(Map.of("name", "Total", "note", note)));
        String file = export();
        toAll("delete", Map.of(), "");

        load(file, "");

        assertThat(file.split("[;\t\n]")).noneMatch(cell -> cell.matches("(?s)[\" ]*[=+@-].*"));
        assertThat(field("Total", "note")).isEqualTo(note);
    }

    @Test
    void aDamagedFileChangesNothing() {
        for (String file : List.of(
                "",
                "anna\nben",
                "name,nte\na,b",
                "name,name\na,b",
                "name\na\na",
                "name,note\na,b\nc",
                "name,note\na,b,c",
                "name,note\na,\"b\nc,d")) {
            assertThat(load(file, "").path("status").asInt()).as(file).isIn(400, 422);
        }
        assertThat(export().lines()).hasSize(1);
    }

    @Test
    void timeAndDataAreAddedToWhatEachUserHas() {
        load(
                "name,expiresAt,dataLimitBytes,holdSeconds\nahead,2090-01-01,10,\nfree,,,\nheld,,,100\nover,2001-01-01,,",
                "");
        assertThat(toAll("extend", Map.of("seconds", 86_400L), "?plan=true")
                        .at("/items/0/fields/0/to")
                        .asString())
                .contains("2090-01-02");
        assertThat(toAll("extend", Map.of("seconds", 86_400L), "")
                        .path("changed")
                        .asInt())
                .isEqualTo(3);
        assertThat(toAll("add-data", Map.of("bytes", 5L), "").path("changed").asInt())
                .isEqualTo(1);
        assertThat(export()).contains("ahead,true,15,2090-01-02T", "free,true,0,,");
        assertThat(field("held", "holdSeconds")).isEqualTo("86500");
        assertThat(Instant.parse(field("over", "expiresAt"))).isAfter(fixture.time.instant());
        assertThat(toAll("extend", Map.of("seconds", Long.MAX_VALUE), "")
                        .path("failed")
                        .asInt())
                .isEqualTo(4);
    }
}
