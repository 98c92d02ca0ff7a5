package dev.covey.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.cli.FakeMaster.Answer;
import dev.covey.model.json.Json;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What becomes of a master's answers. */
final class AnswersTest {

    private static final List<List<String>> WRITES = List.of(
            List.of("user", "create", "anna"),
            List.of("user", "update", "anna", "--note", "x"),
            List.of("user", "delete", "anna", "--yes"));

    @TempDir
    Path directory;

    private FakeMaster master;

    @BeforeEach
    void start() {
        master = new FakeMaster(directory);
    }

    @AfterEach
    void stop() {
        master.close();
    }

    @Test
    void aRefusalEndsWithTheAddressOfItsDocumentation() {
        master.answer(_ -> new Answer(507, "{\"detail\":\"It is full.\",\"documentation\":\"/docs/store#capacity\"}"));
        assertThat(CliRunner.run(directory, "user", "create", "anna").err())
                .matches("covey: It is full\\. Read more: https://[^/]+/docs/store#capacity\n");
    }

    @Test
    void aListIsReadPageByPageToItsEnd() {
        master.answer(asked -> {
            int page = asked.target().contains("continue=p1") ? 1 : 0;
            page = asked.target().contains("continue=p2") ? 2 : page;
            String items = IntStream.range(page * 1000, page * 1000 + 1000)
                    .mapToObj(i -> "{\"name\":\"u" + i + "\"}")
                    .collect(Collectors.joining(","));
            String next = page < 2 ? ",\"continue\":\"p" + (page + 1) + "\"" : "";
            return Answer.json("{\"items\":[" + items + "]" + next + "}");
        });
        CliRunner.Ended ended = CliRunner.run(directory, "user", "list");
        assertThat(ended.exit()).as(ended.err()).isZero();
        assertThat(ended.out().lines()).hasSize(3001);
        assertThat(ended.lastLine()).startsWith("u2999");

        CliRunner.Ended json = CliRunner.run(directory, "user", "list", "-o", "json");
        var merged = Json.readTree(Json.utf8(json.out()));
        assertThat(merged.path("items").size()).isEqualTo(3000);
        assertThat(merged.has("continue")).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "400, 2", "401, 5", "403, 5", "404, 3", "409, 4", "412, 4", "413, 2", "415, 2", "423, 4", "429, 1", "500, 1",
        "502, 1", "503, 6", "504, 7", "507, 1",
    })
    void eachRefusalHasItsExitCode(int status, int exit) {
        master.answer(_ -> Answer.problem(status, "some_code"));
        for (List<String> command : Stream.concat(Stream.of(List.of("user", "list")), WRITES.stream())
                .toList()) {
            CliRunner.Ended ended = CliRunner.run(directory, command);
            assertThat(ended.exit()).as(command.toString()).isEqualTo(exit);
            assertThat(ended.err()).isEqualTo("covey: That failed. Do it.\n");
            assertThat(ended.out()).isEmpty();
        }
    }

    @Test
    void aWriteWithoutAResponseIsReportedAsPossiblyApplied() {
        master.answer(_ -> Answer.NONE);
        for (List<String> write : WRITES) {
            int before = master.asked().size();
            CliRunner.Ended ended = CliRunner.run(directory, write);
            assertThat(ended.exit()).as(write.toString()).isEqualTo(7);
            assertThat(ended.err()).contains("may have been applied").contains("before you retry");
            assertThat(ended.err().lines()).hasSize(1);
            assertThat(master.asked().stream().skip(before).map(FakeMaster.Asked::requestId))
                    .doesNotContainNull()
                    .containsOnly(master.asked().getLast().requestId());
        }
        assertThat(CliRunner.run(directory, "user", "list").exit()).isEqualTo(6);
    }

    @ParameterizedTest
    @ValueSource(ints = {404, 409, 503})
    void aRefusalAfterALostResponseLeavesTheOutcomeUnknown(int status) {
        master.answer(_ -> master.asked().size() == 1 ? Answer.NONE : Answer.problem(status, "some_code"));
        assertThat(CliRunner.run(directory, "user", "create", "anna").exit()).isEqualTo(7);
    }

    @Test
    void aCommandThatHasWrittenNeverSaysThatNothingWasDone() throws Exception {
        Answer refusal = new Answer(503, "{\"detail\":\"No master. Nothing was done.\"}");
        String rules = Files.writeString(directory.resolve("rules"), "").toString();
        master.answer(_ -> refusal);
        assertThat(CliRunner.run(directory, "firewall", "apply", rules).err()).contains("Nothing was done");

        master.answer(asked -> asked.method().equals("PUT") ? Answer.json("{}") : refusal);
        assertThat(CliRunner.run(directory, "firewall", "apply", rules).err())
                .contains("earlier changes remain")
                .doesNotContain("Nothing was done");
    }

    @ParameterizedTest
    @ValueSource(strings = {"mail show", "syslog show", "user list --cluster other"})
    void whatAnOutdatedAnswerLacksIsNotDenied(String command) {
        assertThat(CliRunner.run(directory, command.split(" ")).exit()).isEqualTo(3);
        master.stale = true;
        assertThat(CliRunner.run(directory, command.split(" ")).exit()).isEqualTo(6);
    }

    @Test
    void anOutdatedListSaysSo() {
        assertThat(CliRunner.run(directory, "route", "list").err()).doesNotContain("may be outdated");
        master.stale = true;
        assertThat(CliRunner.run(directory, "route", "list").err()).contains("may be outdated");
        assertThat(CliRunner.run(directory, "route", "list", "-o", "json").err())
                .contains("may be outdated");
    }

    @Test
    void aWriteThatWasNeverSentIsNotReportedAsPossiblyApplied() {
        master.close();
        for (List<String> write : WRITES) {
            CliRunner.Ended ended = CliRunner.run(directory, write);
            assertThat(ended.exit()).as(write.toString()).isEqualTo(6);
            assertThat(ended.err()).doesNotContain("may have been applied");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "join-info#{'joinString':'covey1-x','command':'curl'}#covey1-x",
                "token create t --role viewer#{'token':'cvt_x'}#cvt_x",
                "user link anna#{'subscriptionUrl':'https://h/sub/x','links':[]}#https://h/sub/x",
                "admin create maria#{'password':'secret'}#secret",
                "admin reset maria#{'password':'secret'}#secret",
            })
    void aValueForScriptsIsTheOnlyStandardOutput(String row) {
        String[] parts = row.split("#");
        master.answer(_ -> Answer.json(parts[1].replace('\'', '"')));
        CliRunner.Ended ended = CliRunner.run(directory, parts[0].split(" "));
        assertThat(ended.exit()).as(ended.err()).isZero();
        assertThat(ended.out()).isEqualTo(parts[2] + "\n");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "join-info",
                "status",
                "masters",
                "quorum show",
                "user link anna",
                "user qr anna",
                "user create anna",
                "user delete anna --yes",
                "token create t --role admin",
                "node drain n",
                "node remove n --yes",
                "master add n --no-wait",
                "master remove n --yes",
                "inbound delete i --yes",
            })
    void jsonOutputIsOneDocumentOnStandardOutput(String command) {
        master.answer(_ -> Answer.json("{\"id\":\"x\",\"items\":[],\"links\":[]}"));
        CliRunner.Ended ended = CliRunner.run(directory, (command + " -o json").split(" "));
        assertThat(ended.exit()).as(ended.err()).isZero();
        assertThat(ended.err()).isEmpty();
        assertThat(Json.readTree(Json.utf8(ended.out())).isObject()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a#3#true#1##yes (3 of 3 votes#the loss of 1 more vote",
                "a#4#true#2#'z'#yes (4 of 3 votes#2 more votes, but not of zone z",
                "a#2#true#0##yes (2 of 3 votes#no further loss of a vote",
                "#3#false#1##NO (this master knows no leader; 3 have votes#writes are blocked",
            })
    void quorumShowSummarizesTheQuorum(String row) {
        String[] parts = row.split("#");
        String quorum = "{'leader':'%s','items':[],'quorum':{'voters':3,'needed':2,'reached':%s,'ok':%s,"
                        .formatted(parts[0], parts[1], parts[2])
                + "'mayLose':%s,'fatalZones':[%s]}}".formatted(parts[3], parts[4]);
        master.answer(_ -> Answer.json(quorum.replace('\'', '"')));
        CliRunner.Ended ended = CliRunner.run(directory, "quorum", "show");
        assertThat(ended.exit()).as(ended.err()).isZero();
        assertThat(ended.out()).contains(parts[5], parts[6]);
        assertThat(ended.err().contains("covey quorum recover")).isEqualTo(parts[0].isEmpty());
    }

    @Test
    void aNodesLinksAreSentAsGiven() {
        CliRunner.Ended ended =
                CliRunner.run(directory, "node readdress n --link1 10.0.0.7,priority=20 --link0 h.example".split(" "));
        assertThat(ended.exit()).as(ended.err()).isZero();
        FakeMaster.Asked asked = master.asked().getLast();
        assertThat(asked.method()).isEqualTo("PATCH");
        assertThat(asked.target()).isEqualTo("/v1/clusters/self/nodes/n");
        assertThat(asked.body().replaceAll("\\s", "")).isEqualTo("""
                        {"links":[{"number":0,"address":"h.example","priority":0},\
                        {"number":1,"address":"10.0.0.7","priority":20}]}\
                        """);
        assertThat(CliRunner.run(directory, "node", "readdress", "n", "--link0", "a,b")
                        .exit())
                .isEqualTo(2);
    }

    @Test
    void linksAreShownWithTheMeasurementsOfOtherNodes() {
        master.answer(asked -> Answer.json((asked.target().contains("metrics")
                        ? "{'items':[{'node':'b','links':[{'master':'a',"
                                + "'address':'10.0.0.1','reachable':true,"
                                + "'inUse':false,'roundTripMicros':1250,"
                                + "'late':0.25}]}]}"
                        : "{'items':[{'id':'a','name':'one','links':"
                                + "[{'number':1,'address':'10.0.0.1',"
                                + "'priority':5}]},{'id':'b','name':'two'}]}")
                .replace('\'', '"')));
        assertThat(CliRunner.run(directory, "links").out())
                .containsPattern("one +1 +10.0.0.1 +5 +1 of 1 +0 of 1 +1.3 ms +25 %");
        assertThat(CliRunner.run(directory, "links", "-o", "json").out()).contains("\"seenBy\"", "\"node\":\"two\"");
    }

    @Test
    void anUnknownHostKeyIsShownAndExitsWithCode4() throws Exception {
        String key = "SHA256:" + "A".repeat(43);
        String problem = "{'code':'host_key_unconfirmed','detail':'no','hostKey':'%s'}".formatted(key);
        master.answer(_ -> new Answer(409, problem.replace('\'', '"')));
        Path file = Files.writeString(directory.resolve("key"), "-----BEGIN PRIVATE KEY-----\n");
        CliRunner.Ended ended = CliRunner.run(directory, "node", "connect", "root@192.0.2.7", "--key", file.toString());
        assertThat(ended.exit()).isEqualTo(4);
        assertThat(ended.err()).contains("--host-key " + key).contains("ssh-keygen");
    }

    @Test
    void aFailedOperationIsRetriedWithCredentialsForTheSameServer() throws Exception {
        String operation = "{'id':'op','parameters':{'host':'192.0.2.7','port':'2222','user':'adm','hostKey':'k'},"
                + "'status':{'state':'Running'}}";
        master.answer(_ -> Answer.json(operation.replace('\'', '"')));
        Path file = Files.writeString(directory.resolve("key"), "-----BEGIN PRIVATE KEY-----\n");
        CliRunner.Ended ended =
                CliRunner.run(directory, "operation", "retry", "op", "--key", file.toString(), "--no-wait");
        assertThat(ended.exit()).as(ended.err()).isZero();
        var sent = Json.readTree(Json.utf8(master.asked().getLast().body())).path("server");
        assertThat(sent.path("host").asString()).isEqualTo("192.0.2.7");
        assertThat(sent.path("port").asInt()).isEqualTo(2222);
        assertThat(sent.path("user").asString()).isEqualTo("adm");
        assertThat(sent.path("privateKey").asString()).contains("PRIVATE KEY");
    }

    private static String operation(int attempt, String state, List<String> log) {
        return """
        {'id':'op','attempt':2,'status':{'attempt':%d,'state':'%s','result':'%s',
         'stages':[{'name':'Check','state':'%s'},{'name':'Upload','state':'Pending'}],
         'log':%s}}
        """.replace('\'', '"')
                .replace("\n", "")
                .formatted(attempt, state, state.equals("Failed") ? log.getLast() : "", state, Json.text(log));
    }

    private void answerRetry(String started, String... states) {
        Iterator<String> later = List.of(states).iterator();
        master.answer(asked -> Answer.json(asked.method().equals("GET") ? later.next() : started));
    }

    @Test
    void aRetriedOperationPrintsOnlyNewLinesAndEndsWithItsError() {
        String before = operation(1, "Failed", List.of("Debian 11", "Too old."));
        answerRetry(
                before,
                before,
                operation(2, "Running", List.of("Debian 11", "Too old.", "Debian 12")),
                operation(2, "Failed", List.of("Debian 11", "Too old.", "Debian 12", "Too new.")));
        CliRunner.Ended ended = CliRunner.run(directory, "operation", "retry", "op");
        assertThat(ended.exit()).isEqualTo(1);
        assertThat(ended.err()).isEqualTo("""
                        Check
                          Debian 12
                        covey: Failed: Too new. To try again, run 'covey operation retry op'.
                        """);
    }

    @Test
    void aLongOperationLogPrintsEachLineOnce() {
        List<String> log = IntStream.range(0, 450).mapToObj(i -> "line " + i).toList();
        answerRetry(
                operation(2, "Running", List.of()),
                operation(2, "Running", log.subList(0, 200)),
                operation(2, "Running", log.subList(0, 200)),
                operation(2, "Running", log.subList(150, 350)),
                operation(2, "Succeeded", log.subList(250, 450)));
        CliRunner.Ended ended = CliRunner.run(directory, "operation", "retry", "op");
        assertThat(ended.exit()).as(ended.err()).isZero();
        assertThat(ended.err().lines().filter(l -> l.startsWith("  ")).map(String::strip))
                .isEqualTo(log);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "null", "[]", "7", "{", "{\"items\":7}", "<html>", "\u0000"})
    void aMalformedResponseCausesNoInternalError(String body) {
        master.answer(_ -> Answer.json(body));
        for (String command : List.of("user list", "user show x", "status", "masters", "quorum show", "nodes")) {
            CliRunner.Ended ended = CliRunner.run(directory, command.split(" "));
            assertThat(ended.err()).doesNotContain("Exception").doesNotContain("Internal error");
            assertThat(ended.exit()).isLessThan(8);
        }
    }
}
