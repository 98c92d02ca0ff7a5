package dev.covey.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.cli.FakeMaster.Answer;
import dev.covey.model.cluster.OperationSpec;
import dev.covey.model.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Linked clusters, and how they are asked through the one that shows them. */
final class FleetCommandsTest {

    private static final String CLUSTERS =
            "{'items':[{'id':'a','name':'own','self':true},{'id':'b','name':'b c','self':false}]}";

    @TempDir
    Path directory;

    private FakeMaster master;

    @BeforeEach
    void start() {
        master = new FakeMaster(directory);
        master.answer(asked ->
                Answer.json(asked.target().equals("/v1/clusters") ? CLUSTERS.replace('\'', '"') : "{\"items\":[]}"));
    }

    @AfterEach
    void stop() {
        master.close();
    }

    @Test
    void theClusterOptionSendsRequestsToTheLinkedCluster() {
        for (String name : new String[] {"b", "b c"}) {
            CliRunner.Ended ended = CliRunner.run(directory, "user", "show", "ann", "--cluster", name);
            assertThat(ended.exit()).as(ended.err()).isZero();
            assertThat(last()).isEqualTo("/v1/clusters/linked/b/users/ann");
        }
        assertThat(CliRunner.run(directory, "user", "show", "ann", "--cluster", "own")
                        .exit())
                .isZero();
        assertThat(last()).isEqualTo("/v1/clusters/self/users/ann");
        assertThat(CliRunner.run(directory, "nodes", "--cluster", "nobody").exit())
                .isEqualTo(3);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ,"deletion":{"restoreCommand":"covey backup restore /final"} | 0 | covey backup restore /final
            ,"description":"only unlinked"                               | 4 | That failed.
            """)
    void aDeletionSucceedsIfTheClusterIsArchivedBeforeItsEndIsRead(String fields, int exit, String text) {
        master.answer(asked -> {
            if (asked.target().equals("/v1/clusters")) {
                return Answer.json("{\"items\":[{\"id\":\"b\",\"name\":\"b\"%s}]}".formatted(fields));
            }
            return asked.method().equals("GET")
                    ? Answer.problem(409, "cluster_archived")
                    : Answer.json("{\"id\":\"x\",\"type\":\"%s\"}".formatted(OperationSpec.CLUSTER_DELETE));
        });

        CliRunner.Ended ended = CliRunner.run(directory, "operation", "confirm", "x", "12345678", "--cluster", "b");

        assertThat(ended.exit()).as(ended.err()).isEqualTo(exit);
        assertThat(ended.err()).contains(text);
    }

    @Test
    void tokensOfALinkedClusterCannotBeListedWithTheClusterOption() {
        CliRunner.Ended ended = CliRunner.run(directory, "token", "list", "--cluster", "b");
        assertThat(ended.exit()).isEqualTo(2);
        assertThat(ended.err()).contains("Use --server");
    }

    @Test
    void theClusterOptionMayPrecedeTheCommand() {
        assertThat(CliFactory.ordered("--cluster", "b", "user", "show", "ann"))
                .containsExactly("user", "show", "ann", "--cluster", "b");
        assertThat(CliFactory.ordered("user", "list")).containsExactly("user", "list");
        assertThat(CliFactory.ordered("--cluster", "b")).containsExactly("--cluster", "b");
    }

    @Test
    void theLinkTokenIsReadFromAFile() throws IOException {
        Path file = Files.writeString(directory.resolve("token"), "covey_x\n");
        String digest = "sha256:" + "ab".repeat(32);
        String[] command = {"cluster", "link", "https://h:8443", "https://i", "--ca-digest", digest, "--no-wait"};
        assertThat(CliRunner.run(directory, command).exit()).isEqualTo(2);
        String[] fullCommand = java.util.Arrays.copyOf(command, command.length + 2);
        fullCommand[command.length] = "--token-file";
        fullCommand[command.length + 1] = file.toString();
        CliRunner.Ended ended = CliRunner.run(directory, fullCommand);
        assertThat(ended.exit()).as(ended.err()).isZero();
        var link = Json.readTree(Json.utf8(master.asked().getLast().body())).path("link");
        assertThat(link.path("address").asString()).isEqualTo("https://h:8443");
        assertThat(link.path("otherAddresses").get(0).asString()).isEqualTo("https://i");
        assertThat(link.path("token").asString()).isEqualTo("covey_x");
    }

    private String last() {
        return master.asked().getLast().target();
    }
}
