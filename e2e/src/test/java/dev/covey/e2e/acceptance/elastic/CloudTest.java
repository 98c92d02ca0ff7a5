package dev.covey.e2e.acceptance.elastic;

import static dev.covey.e2e.acceptance.VpnTestCluster.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.covey.e2e.lab.LocalTestNode;
import dev.covey.model.json.Json;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** An elastic cluster in a real Heat, from the cloud's variables to nothing left there. */
@Tag("acceptance")
@Tag("heat")
final class CloudTest {

    @Test
    void anElasticClusterRunsInACloudAndLeavesNothingBehind(@TempDir Path folder) {
        assumeThat(System.getenv("OS_AUTH_URL")).as("a cloud's variables").isNotNull();
        try (LocalTestNode covey = new LocalTestNode(folder)) {
            covey.start("create lab --no-worker");
            covey.run("cloud add north --network backend --public-network public");
            covey.run("cluster create shop --cloud north --image app-v1 --flavor m1.tiny --min 2"
                    + " --port 80 --instance-port 8080 --keypair lab --drain 3");
            assertThat(images(covey)).containsExactly("app-v1", "app-v1");
            assertThat(shop(covey).at("/balancers/0/address").asString("")).isNotEmpty();

            covey.run("cluster rollout shop --image app-v2 --min-ready 1");
            assertThat(images(covey)).containsExactly("app-v2", "app-v2");
            covey.run("instance snapshot " + anInstance(covey) + " app-v3");
            covey.run("cluster rollout shop --image app-v3 --min-ready 1");
            assertThat(images(covey)).containsExactly("app-v3", "app-v3");
            assertThat(covey.tried("instance snapshot " + anInstance(covey) + " app-v3"))
                    .contains("has an image 'app-v3' already");
            covey.run("cluster update shop --min 3 --max 3");
            until("it has grown", () -> shop(covey).path("healthy").asInt(0) == 3);
            covey.run("cluster rollout shop --image app-bad --no-wait");
            until("it says what the cloud refuses", () -> shop(covey).toString().contains("No valid host was found"));
            assertThat(shop(covey).path("healthy").asInt(0)).isEqualTo(3);

            covey.run("cluster delete shop --yes");
            assertThat(covey.tried("cloud delete north --yes")).contains("still being removed");
            until(
                    "nothing is left",
                    () -> covey.tried("cloud delete north --yes").contains("is removed"));
        }
    }

    @Test
    void cloudServersOfAVpnJoinAsWorkersAutomatically(@TempDir Path master, @TempDir Path worker) {
        assumeThat(System.getenv("OS_AUTH_URL")).as("a cloud's variables").isNotNull();
        try (LocalTestNode covey = new LocalTestNode(master);
                LocalTestNode server = new LocalTestNode(worker)) {
            covey.start("create lab --no-worker");
            covey.run("cloud add north --network backend --public-network public");
            covey.run("route create pool");
            covey.run("cluster create crowd --cloud north --image app-v1 --flavor m1.tiny --min 1"
                    + " --drain 1 --vpn-route pool --masquerade www.example.com --no-wait");
            until("Nova has a server", () -> !userData("crowd-1").isEmpty());
            String script = userData("crowd-1");
            assertThat(script).contains("COVEY_HOST='203.0.113.", "--node-name=crowd-1 ");
            // What the server would do when it boots, on this machine.
            server.start("join --node-name crowd-1 " + joinString(script));
            until("it serves", () -> covey.run("route list -o json").contains("\"live\":1"));
            covey.run("cluster delete crowd --yes");
            until("it is forgotten", () -> !covey.run("node list -o json").contains("crowd-1"));
            until(
                    "nothing is left",
                    () -> covey.tried("cloud delete north --yes").contains("is removed"));
        }
    }

    @Test
    void deletingTheClusterDeletesItsCloudServers(@TempDir Path folder, @TempDir Path backups) throws IOException {
        assumeThat(System.getenv("OS_AUTH_URL")).as("a cloud's variables").isNotNull();
        Path passphrase = Files.writeString(backups.resolve("passphrase"), "an iron, often");
        try (LocalTestNode covey = new LocalTestNode(folder)) {
            covey.start("create lab --no-worker");
            covey.run("cloud add north --network backend --public-network public");
            covey.run("cluster create doomed --cloud north --image app-v1 --flavor m1.tiny --min 1" + " --port 80");
            covey.run("backup schedule --to %s --passphrase-file %s".formatted(backups, passphrase));
            assertThat(all()).contains("doomed");
            assertThat(covey.run("cluster delete lab --plan")).contains("OpenStack (1)");
            String id = Json.readTree(Json.utf8(covey.run("cluster delete lab --yes -o json")))
                    .path("id")
                    .asString();
            covey.run("operation confirm %s %s"
                    .formatted(id, covey.run("operation show --code " + id).strip()));
            assertThat(all()).doesNotContain("doomed");
        }
    }

    private static String joinString(String script) {
        return Pattern.compile("covey1-[\\w-]+")
                .matcher(script)
                .results()
                .map(MatchResult::group)
                .findFirst()
                .orElseThrow();
    }

    /** What the lab's Nova was told to give a server; empty while there is none. */
    private static String userData(String name) {
        return Json.readTree(Json.utf8(all()))
                .path("servers")
                .valueStream()
                .filter(server -> server.path("name").asString("").equals(name))
                .map(server ->
                        Base64.getDecoder().decode(server.path("user_data").asString("")))
                .map(text -> new String(text, StandardCharsets.UTF_8))
                .findFirst()
                .orElse("");
    }

    private static String all() {
        URI dump = URI.create(System.getenv("COVEY_HEAT_CLOUD") + "/_dump");
        try (HttpClient client = HttpClient.newHttpClient()) {
            return client.send(HttpRequest.newBuilder(dump).build(), HttpResponse.BodyHandlers.ofString())
                    .body();
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private static JsonNode shop(LocalTestNode covey) {
        return Json.readTree(Json.utf8(covey.run("cluster show shop -o json"))).path("elastic");
    }

    private static String anInstance(LocalTestNode covey) {
        return shop(covey).at("/instances/0/name").asString("");
    }

    private static List<String> images(LocalTestNode covey) {
        return shop(covey)
                .path("instances")
                .valueStream()
                .filter(instance -> !instance.path("leaving").asBoolean(false))
                .map(instance -> instance.path("imageName").asString(""))
                .toList();
    }
}
