package dev.covey.master.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.elastic.openstack.CloudStub;
import dev.covey.master.vpn.inbounds.SiteProbe;
import dev.covey.master.wiring.ApplyCommandTest.Ended;
import dev.covey.master.wiring.ApplyCommandTest.LocalCluster;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.model.guests.storage.PoolSpec;
import dev.covey.model.json.Json;
import dev.covey.runtime.resource.ResourceSeeder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Runs the commands that are derived from the kinds' declarations against the API of an in-memory cluster. */
@Timeout(120)
final class DerivedCommandsTest {

    private static final int USAGE = 2;
    private static final String INBOUND = "inbound create front --node master-1 --masquerade www.example.org";

    @TempDir
    Path directory;

    private LocalCluster cluster;

    @BeforeEach
    void start() throws IOException {
        cluster = new LocalCluster(directory);
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private Ended tried(String command) {
        return cluster.covey(command.split(" ", -1));
    }

    private String covey(String command) {
        return tried(command).succeeded();
    }

    /** Returns the lines of the output, with single spaces between the columns. */
    private List<String> lines(String command) {
        return covey(command).lines().map(line -> line.replaceAll(" +", " ")).toList();
    }

    private List<String> names(String command) {
        return lines(command).stream()
                .skip(1)
                .map(line -> line.split(" ", 2)[0])
                .toList();
    }

    @Test
    void trafficDatesFlagsAndReferencesAreSetAndCleared() {
        covey("route create europe --algorithm roundRobin");
        assertThat(covey("user create anna --limit 50GB --expires 2040-01-31 --route europe"))
                .contains("User 'anna' created.", "covey user link anna");
        assertThat(cluster.get("users/anna").path("dataLimitBytes").asLong()).isEqualTo(50_000_000_000L);
        assertThat(lines("user show anna"))
                .startsWith("Name anna", "State active")
                .contains("Limit 50 GB", "Expires 2040-01-31T00:00:00Z", "Routes europe", "Enabled yes");

        covey("user update anna --name ann --limit 0 --expires never --no-enabled --route ");
        assertThat(lines("user show ann")).contains("Limit none", "Expires never", "Routes all", "Enabled no");
    }

    @Test
    void coresCapacitiesAndFilesAreConverted() throws IOException {
        covey("flavor create small --cpu 0.5 --memory 512M");
        JsonNode flavor = cluster.get("flavors/small");
        assertThat(flavor.path("cpuMillis").asInt()).isEqualTo(500);
        assertThat(flavor.path("memoryBytes").asLong()).isEqualTo(512L << 20);
        assertThat(lines("flavor list")).containsExactly("NAME CPUS MEMORY DISK", "small 0.5 512 MiB none");

        String key = "ssh-ed25519 " + "A".repeat(68) + " ops";
        Path file = Files.writeString(directory.resolve("key.pub"), key + "\n");
        cluster.covey("keypair", "create", "ops", "--public-key", file.toString())
                .succeeded();
        assertThat(lines("keypair show ops")).contains("Public key " + key);
    }

    @Test
    void labelsAreSetAndRemoved() {
        covey("user create anna --label plan=trial --label team=a");
        covey("user update anna --label team- --label city=oslo");
        assertThat(lines("user show anna")).contains("Labels city=oslo, plan=trial");
        assertThat(tried("user update anna --label plan").exit()).isEqualTo(USAGE);
    }

    @Test
    void aPlanChangesNothing() {
        covey("user create anna");
        covey(INBOUND);
        long revision = cluster.revision();
        assertThat(covey("user create ben --plan")).contains("+ user 'ben'");
        assertThat(covey("user update anna --note paid --plan")).contains("~ user 'anna'", "note: \"\" -> \"paid\"");
        assertThat(covey("user delete anna --plan")).contains("- user 'anna'");
        assertThat(covey("user delete --filter name=anna --plan")).contains("- user 'anna'", "1 would change");
        assertThat(covey("inbound update front --port 4443 --plan")).doesNotContain("refresh");
        assertThat(covey("inbound delete front --plan")).contains("Nothing was changed.");
        assertThat(covey("image delete web --plan")).contains("- image 'web'");
        assertThat(covey("node drain master-1 --plan")).contains("drained");
        assertThat(cluster.revision()).isEqualTo(revision);
    }

    @Test
    void aWriteByFilterNeedsAConfirmationUnlessTheTrashCanUndoIt() {
        covey("user create anna --label plan=trial");
        covey("user create ben --label plan=trial");
        covey("user create carl");
        Ended unconfirmed = tried("user revoke --filter labels.plan=trial");
        assertThat(unconfirmed.exit()).isEqualTo(USAGE);
        assertThat(unconfirmed.err()).contains("--yes", "2 users (anna, ben)");
        assertThat(tried("user delete --all").err()).contains("--yes", "3 users");
        assertThat(tried("user delete carl --filter labels.plan=trial --yes").exit())
                .isEqualTo(USAGE);
        assertThat(names("user list")).containsExactly("anna", "ben", "carl");

        assertThat(covey("user delete --filter labels.plan=trial"))
                .contains("2 users matched; 2 changed.", "covey trash list");
        assertThat(names("user list")).containsExactly("carl");
    }

    @Test
    void aListIsFilteredAndSorted() {
        covey("user create anna --limit 2GB");
        covey("user create ben --limit 10GB");
        covey("user create carl --limit 1GB");
        assertThat(names("user list --sort=-dataLimitBytes")).containsExactly("ben", "anna", "carl");
        assertThat(names("user list --filter dataLimitBytes>1000000000")).containsExactly("anna", "ben");
        assertThat(covey("user list --filter name=nobody")).contains("Nothing matches.");
        assertThat(covey("loadbalancer list")).contains("There are no load balancers.");
    }

    @Test
    void aRefusalNamesTheOption() {
        assertThat(tried("user create anna --note " + "x".repeat(4001)).err()).startsWith("covey: --note ");
        assertThat(tried("flavor create tiny --memory 1K").err()).startsWith("covey: --memory ");
        assertThat(tried("user create anna --limit lots").err()).contains("'lots' must be a size");
        assertThat(tried(INBOUND + " --port 70000").err()).startsWith("covey: --port ");
        assertThat(tried(INBOUND + " --allow-network nonsense").err()).startsWith("covey: --allow-network ");
        assertThat(tried("inbound create front --node master-1").err()).contains("--masquerade");
    }

    @Test
    void anInboundsOptionsComeFromItsSettings() {
        covey("route create europe");
        assertThat(covey(INBOUND + " --route europe --block-torrents --allow-network 10.20.0.0/16,10.30.0.0/16"))
                .contains("on node 'master-1', port 8446.", "can now reach 10.20.0.0/16, 10.30.0.0/16")
                .doesNotContain("refresh");
        assertThat(lines("inbound list").getFirst())
                .isEqualTo("NAME NODE HOPS PORT ROUTE PROTOCOL MASQUERADE STATE ONLINE WHY");
        assertThat(covey("inbound update front --no-probes")).doesNotContain("refresh");
        assertThat(lines("inbound show front")).contains("Route europe", "BitTorrent blocked", "Probes off");

        assertThat(covey("inbound update front --port 4443 --probes --no-block-torrents --route  --allow-network "))
                .contains("refresh their subscription")
                .doesNotContain("Warning");
        assertThat(lines("inbound show front")).contains("Port 4443", "BitTorrent allowed");
        assertThat(covey("inbound show front")).doesNotContain("robes", "Route", "Allowed networks");
        assertThat(tried("inbound update front --node master-1").exit()).isEqualTo(USAGE);
    }

    @Test
    void protocolsAndTransportsAreChosenWithOptions() {
        covey("route create europe");
        covey(INBOUND + " --route europe --no-enabled");
        assertThat(covey("route add-fallback europe")).contains("has a fallback");
        String shared = " --node master-1 --port 8446 --server-name vpn.example.org";
        covey("inbound create troy --protocol trojan --self-signed" + shared);
        covey("inbound create cdn --transport ws" + shared);
        covey("inbound update cdn --advertise cdn.example.org:443 --advertise 192.0.2.7:443?sni=cdn.example.org");
        assertThat(covey("inbound list")).contains("front (grpc)", "Trojan + TLS", "VLESS + WebSocket + TLS");
        assertThat(tried("inbound create x --node master-1 --protocol trojan").err())
                .contains("--server-name is required for TLS");
    }

    @Test
    void hopsKeepTheirOrderAndAreClearedByAnEmptyOption() {
        new ResourceSeeder(cluster.fixture.store).node("b", NodeRole.WORKER).node("c", NodeRole.WORKER);
        assertThat(covey(INBOUND + " --hop c --hop b --connection-log 3d")).contains("ports on c, b");
        assertThat(lines("inbound show front")).contains("Hops c, b");
        assertThat(covey("export inbound")).containsPattern("hops:\\W+c\\W+b");
        assertThat(covey("inbound update front --connection-log 0 --hop ")).doesNotContain("firewall");
        assertThat(covey("inbound show front")).doesNotContain("Hops");
        assertThat(tried("inbound who 203.0.113.9 --node master-1").err()).contains("has a connection log");
    }

    @Test
    void aFlagReachesTheApiForOneResourceAndForSeveral() {
        cluster.fixture.site = SiteProbe.Finding.UNREACHABLE;
        assertThat(tried(INBOUND).err()).contains("not reachable");
        covey(INBOUND + " --force");
        String update = "inbound update --filter name=front --yes --masquerade www.example.com";
        assertThat(tried(update).exit()).isNotZero();
        assertThat(covey(update + " --force")).contains("1 changed");
    }

    @Test
    void onlyADeletionThatLosesDataNeedsAConfirmation() {
        cluster.seed.create("nas", new PoolSpec(PoolSpec.Driver.SHARED, "/mnt/nas", List.of(ApiFixture.NODE)));
        assertThat(lines("pool show nas"))
                .startsWith("Name nas", "Driver shared", "Source /mnt/nas", "Workers master-1");
        assertThat(covey("pool delete nas")).contains("Pool 'nas' deleted.");
        assertThat(tried("image delete web").exit()).isEqualTo(USAGE);
        assertThat(covey("image delete web --yes")).contains("Image 'web' deleted.");
    }

    @Test
    void showStartsWithTheStateAndPrintsNoRawFields() {
        covey("volume create data --size 1G --on master-1 --no-wait");
        covey("instance create blog --image web --cpu 0.5 --memory 256M --port 8080:80 --volume data:/data --no-wait");
        assertThat(lines("instance show blog"))
                .startsWith("Name blog", "Type container")
                .contains("Size 0.5 CPU, 256 MiB", "Ports 8080:80/tcp", "Volumes data at /data (1 GiB)");
        assertThat(lines("volume show data")).contains("Size 1 GiB", "Instance blog at /data");
        assertThat(lines("image show web")).startsWith("Name web", "Format root", "Size 1 B", "State ready");
        assertThat(lines("node show master-1").get(1)).startsWith("State Ready");
        assertThat(lines("cluster show")).anyMatch(line -> line.startsWith("CA digest "));
        for (String command : List.of("instance show blog", "volume show data", "node show master-1", "cluster show")) {
            assertThat(covey(command)).doesNotContain("{", "status.", "generation");
        }
        assertThat(Json.readTree(Json.utf8(covey("instance show blog -o json"))))
                .isEqualTo(cluster.get("instances/blog"));
        assertThat(lines("instance list")).endsWith("blog container Pending web 0.5 CPU, 256 MiB 8080:80/tcp");
    }

    @Test
    void anInstancesDerivedAndHandWrittenOptionsMakeOneRequest() throws IOException {
        Path script = Files.writeString(directory.resolve("first.sh"), "#!/bin/sh\n");
        covey(
                "instance create app --image web --memory 64M --class singleton --restart-policy on-failure --boot-order 2"
                        + " --boot-delay 1m --cap-add NET_RAW,MKNOD --env A=1 --port 8080:80 --no-wait --user-data "
                        + script
                        + " -- serve -v");
        JsonNode made = cluster.get("instances/app");
        assertThat(made.path("class").asString()).isEqualTo("singleton");
        assertThat(made.path("command")).hasToString("[\"serve\",\"-v\"]");
        assertThat(made.at("/guest/restartPolicy").asString()).isEqualTo("onFailure");
        assertThat(made.at("/guest/bootDelaySeconds").asInt()).isEqualTo(60);

        covey("instance update app --name web --env B=2 --unset-env A --port= --label tier=web --no-wait");
        assertThat(lines("instance show web")).contains("Environment B", "Labels tier=web", "Command serve -v");
        assertThat(cluster.get("instances/web").path("ports")).isEmpty();
        assertThat(covey("instance update --filter labels.tier=web --memory 128M --yes"))
                .contains("1 changed");
        assertThat(tried("instance update --filter name=web --restart now --yes")
                        .exit())
                .isEqualTo(USAGE);
        assertThat(tried("instance update web --boot-delay 9d").err()).startsWith("covey: --boot-delay ");
        assertThat(tried("instance update web --port 0:80").err()).startsWith("covey: --port ");

        covey("instance create box --vm --image debian --firmware uefi --disk 64M --bridge vmbr0 --no-wait");
        covey("instance update box --bridge= --no-wait");
        assertThat(covey("instance show box")).doesNotContain("vmbr0");
    }

    @Test
    void volumesNodesAndCloudsHaveTheOptionsOfTheirRequests() throws IOException {
        covey("volume create data --size 1G --on master-1 --no-wait");
        assertThat(covey("volume update data --size 2G --plan")).contains("bytes: 1073741824 -> 2147483648");
        assertThat(tried("volume update data --max-data-loss 90s").err()).contains("--max-data-loss counts in minutes");

        covey("node update master-1 --zone de --coefficient 1.5 --label a=1 --label b=2");
        covey("node update master-1 --label a=");
        assertThat(lines("node show master-1")).contains("Zone de", "Labels b=2");
        assertThat(cluster.get("nodes/master-1").path("coefficientMilli").asInt())
                .isEqualTo(1500);
        assertThat(tried("node update master-1 --stand-in 1s").err()).startsWith("covey: --stand-in ");

        try (CloudStub stub = new CloudStub()) {
            Path secret = Files.writeString(directory.resolve("secret"), "right");
            assertThat(covey("cloud add north --network backend --project demo --auth-url %s --user %s --secret-file %s"
                            .formatted(stub.login().authUrl(), stub.login().user(), secret)))
                    .contains("covey cloud show north");
        }
    }

    @Test
    void anElasticClusterAndItsOperationAreSummarized() {
        covey("flavor create small --memory 256M");
        JsonNode operation = Json.readTree(
                Json.utf8(tried("cluster create shop --image web --flavor small --port 80 --min 2 --no-wait -o json")
                        .out()));
        assertThat(lines("cluster show shop"))
                .startsWith("Name shop")
                .contains("Image web", "Runs in your workers")
                .anyMatch(line -> line.startsWith("Size 0 healthy of "));
        assertThat(covey("cluster update shop --drain 2m --label team=web --plan"))
                .contains("elastic.drainSeconds: 60 -> 120", "labels.team: null -> \"web\"");
        assertThat(covey("cluster update shop --drain 5 --plan")).contains("elastic.drainSeconds: 60 -> 5");
        assertThat(tried("instance create box --image web --cpu 0.001 --no-wait")
                        .err())
                .contains("--cpu must be a number from 0.01 to 1024");
        assertThat(lines("operation show " + operation.path("id").asString()))
                .contains("State Pending", "STAGE STATE MESSAGE");
    }
}
