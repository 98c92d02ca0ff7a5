package dev.covey.master.cluster.files;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.cluster.recovery.LostChange;
import dev.covey.master.wiring.ApiFixture;
import dev.covey.master.wiring.TestApiClient;
import dev.covey.model.Sha256Digests;
import dev.covey.model.files.ConfigEntry;
import dev.covey.model.files.ConfigProtocol;
import dev.covey.model.json.Json;
import dev.covey.runtime.keyspace.KeyRange;
import dev.covey.runtime.store.StoreRow;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

final class ConfigEndpointsTest {
    private static final String FILES = "/v1/clusters/self/config-files";
    private static final String RULES = "/v1/clusters/self/config-rules";

    private final ApiFixture fixture = new ApiFixture();
    private final TestApiClient nobody = fixture.start();
    private final TestApiClient root = nobody.root();

    @AfterEach
    void stop() {
        fixture.close();
    }

    @Test
    void readingWritesNothingToTheStore() {
        assertThat(root.get(FILES).json().path("items")).isEmpty();
        assertThat(root.get(RULES).status()).isEqualTo(200);
        assertThat(fixture.store.view().list("files/")).isEmpty();
        assertThat(tree().revisionFor(ApiFixture.NODE)).isZero();
    }

    @Test
    void aDeletedFileKeepsItsHistoryAndCanBeRestored() {
        put("a/b", "one");
        put("a/b", "two");
        assertThat(write(change("delete", "a"))).isEqualTo("directory_not_empty");
        write(change("delete", "a/b"));
        write(change("delete", "a"));
        assertThat(root.get(FILES + "/content?path=a/b").status()).isEqualTo(404);
        write(change("revert", "a/b"));
        assertThat(read("a/b")).isEqualTo("two");
        write(change("revert", "a/b").put("version", 1));
        assertThat(read("a/b")).isEqualTo("one");
        assertThat(tree().history("a/b")).extracting(ConfigEntry::version).containsExactly(6L, 5L, 3L, 2L, 1L);
        assertThat(tree().require("a/b").author().source()).isEqualTo(ApiFixture.NODE);
    }

    @Test
    void aStaleWriteIsRefusedButARepeatedRequestIsNot() {
        put("a", "one");
        ObjectNode change = content("a", "two").put("expectedDigest", Sha256Digests.hex("one"));
        for (int i = 0; i < 2; i++) {
            assertThat(root.with("Request-Id", "same")
                            .post(FILES + ":write", change.toString())
                            .status())
                    .isEqualTo(204);
        }
        assertThat(write(change)).isEqualTo("file_changed");
        assertThat(tree().history("a")).hasSize(2);
    }

    @Test
    void aForcedRecoveryCanListLostFiles() {
        long before = fixture.store.view().revision();
        put("a", "one");
        write(change("delete", "a"));
        assertThat(LostChange.of(fixture.store.view().keys().commitsAfter(before, KeyRange.all(), Integer.MAX_VALUE)))
                .map(lost -> lost.what() + " " + lost.name())
                .containsExactly("created a", "deleted a");
    }

    @Test
    void contentsAreEncryptedInTheStore() {
        put("private/key", "a well-known secret");
        assertThat(fixture.store.view().list(""))
                .isNotEmpty()
                .noneMatch(row -> new String(row.value(), StandardCharsets.ISO_8859_1).contains("well-known"));
        assertThat(tree().require("private/key").attributes().mode()).isEqualTo(0600);
    }

    @Test
    void historyIsBoundedByVersionsAndByBytes() {
        for (int i = 0; i < 40; i++) {
            put("small", "v" + i);
        }
        assertThat(tree().history("small")).hasSize(ConfigTransaction.MAX_VERSIONS + 1);
        assertThat(fixture.store.view().list(ConfigTree.CONTENTS)).hasSize(ConfigTransaction.MAX_VERSIONS + 1);
        for (char c = 'a'; c < 's'; c++) {
            put("large", String.valueOf(c).repeat(1 << 20));
        }
        assertThat(tree().head().historyBytes()).isEqualTo(ConfigTransaction.MAX_HISTORY_BYTES);
        assertThat(fixture.store.view().list(ConfigTree.CONTENTS)).hasSize(16 + 2);
        assertThat(read("small")).isEqualTo("v39");
        assertThat(write(content("large", "x".repeat((1 << 20) + 1)))).isEqualTo("too_large");
    }

    @Test
    void randomChangesNeitherLoseNorLeakContents() {
        Random random = new Random(1);
        List<String> paths = List.of("a", "b", "d", "e", "d/a", "e/a");
        for (int i = 0; i < 600; i++) {
            String path = paths.get(random.nextInt(paths.size()));
            ObjectNode change = switch (random.nextInt(5)) {
                case 0 -> change("delete", path);
                case 1 -> change("revert", path);
                case 2 -> change("rename", path).put("target", paths.get(random.nextInt(paths.size())));
                default -> content(path, "v" + random.nextInt(100));
            };
            assertThat(root.post(FILES + ":write", change.toString()).status()).isLessThan(500);
        }
        ConfigTree tree = tree();
        Set<String> referenced = tree.pathsChangedAfter(0)
                .flatMap(path -> tree.history(path).stream())
                .filter(ConfigEntry::hasContent)
                .map(ConfigEntry::digest)
                .collect(Collectors.toSet());
        assertThat(tree.view().list(ConfigTree.CONTENTS))
                .extracting(StoreRow::id)
                .isNotEmpty()
                .hasSameElementsAs(referenced);
        assertThat(tree.head().usedBytes())
                .isEqualTo(tree.entries("").mapToLong(ConfigEntry::sizeBytes).sum());
        assertThat(tree.paths()).hasSize(tree.head().entries());
    }

    @Test
    void noKindOfWriteBypassesAPathsCheck() {
        put("app/a.cfg", "bad");
        write(change("rename", "app").put("target", "old"));
        root.post(RULES, "{\"path\":\"app\",\"suffix\":\".cfg\",\"check\":\"grep good $FILE\"}");
        assertThat(List.of(
                        change("rename", "old").put("target", "app"),
                        change("rename", "old/a.cfg").put("target", "app/b.cfg"),
                        change("revert", "app/a.cfg"),
                        content("app/a.cfg", "bad")))
                .map(this::write)
                .containsOnly("check_failed");
        put("app/notes", "bad");
        put("app/$(exit) -x.cfg", "good");
    }

    @Test
    void aNewRuleChecksTheFilesThatExistBeforeItsCommandCanRun() {
        put("app/planted.cfg", "bad");
        put("app/notes", "bad");
        put("apple.cfg", "bad");
        String rule = "POST config-rules {'path':'app','suffix':'.cfg','check':'grep good $FILE','onChange':'true'}";

        assertThat(root.send(rule).text()).contains("check_failed", "app/planted.cfg");
        assertThat(tree().policy().rules()).isEmpty();

        put("app/planted.cfg", "good");
        assertThat(root.send(rule).status()).isEqualTo(204);
    }

    @Test
    void badRequestsChangeNothing() {
        String unknownNode = "{\"path\":\"a\",\"onChange\":\"true\",\"nodes\":[\"typo\"]}";
        assertThat(List.of("", "/a", "a/", "a//b", "../a", "a/./b", "a\nb"))
                .map(path -> write(content(path, "")))
                .containsOnly("invalid");
        assertThat(write(content("a".repeat(256), ""))).isEqualTo("path_too_long");
        assertThat(write(content("a", "").put("mode", 04755))).isEqualTo("invalid");
        assertThat(write(content("a", "").put("owner", "daemon"))).isEqualTo("invalid");
        assertThat(write(change("put", "a").put("content", "?"))).isEqualTo("malformed_content");
        assertThat(root.post(RULES, "{\"path\":\"private\",\"readers\":\"all\"}")
                        .code())
                .isEqualTo("invalid");
        assertThat(root.post(RULES, unknownNode).code()).isEqualTo("not_found");
        assertThat(fixture.store.view().list("files/")).isEmpty();
    }

    @Test
    void onlyAdministratorsHaveAccess() {
        String token = root.post("/v1/tokens", "{\"name\":\"v\",\"role\":\"viewer\"}")
                .json()
                .path("token")
                .asString();
        TestApiClient viewer = nobody.with("Authorization", "Bearer " + token);
        assertThat(List.of(
                        viewer.get(FILES + "/content?path=a"),
                        viewer.get(RULES),
                        viewer.post(RULES, "{}"),
                        viewer.post(FILES + ":write", "{}")))
                .map(TestApiClient.Answer::code)
                .containsOnly("viewer");
        assertThat(viewer.post(ConfigProtocol.SYNC, "{}").code()).isEqualTo("not_a_member");
    }

    private ConfigTree tree() {
        return new ConfigTree(fixture.store.view());
    }

    private static ObjectNode change(String action, String path) {
        return Json.object().put("action", action).put("path", path);
    }

    private static ObjectNode content(String path, String text) {
        return change("put", path).put("content", Base64.getEncoder().encodeToString(Json.utf8(text)));
    }

    /** Returns the problem code, or an empty string on success. */
    private String write(ObjectNode change) {
        var answer = root.post(FILES + ":write", change.toString());
        return answer.status() == 204 ? "" : answer.code();
    }

    private void put(String path, String text) {
        assertThat(write(content(path, text))).isEmpty();
    }

    private String read(String path) {
        return new String(
                Base64.getDecoder()
                        .decode(root.get(FILES + "/content?path=" + path)
                                .json()
                                .path("content")
                                .asString()),
                StandardCharsets.UTF_8);
    }
}
