package dev.covey.master.wiring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.covey.cli.CliFactory;
import dev.covey.cli.apply.ManifestApplier;
import dev.covey.cli.apply.ManifestReader;
import dev.covey.cli.client.ApiClient;
import dev.covey.cli.client.ApiTarget;
import dev.covey.cli.client.CliException;
import dev.covey.cli.output.OutputFormat;
import dev.covey.cli.output.OutputPrinter;
import dev.covey.master.cluster.addresses.HostAddresses;
import dev.covey.master.cluster.administrators.QuotaPeriod;
import dev.covey.master.cluster.membership.NodeTrafficMonth;
import dev.covey.master.cluster.membership.ObservedNode;
import dev.covey.master.elastic.openstack.CloudStub;
import dev.covey.master.platform.server.EmbeddedHttpServer;
import dev.covey.master.platform.server.HttpLimits;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.OperationStatus;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.storage.ImageSpec;
import dev.covey.model.guests.storage.PoolSpec;
import dev.covey.model.json.Json;
import dev.covey.runtime.resource.ResourceSeeder;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.wire.v1.NodeReply;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Runs {@code covey apply} and {@code covey export} against the API of an in-memory cluster. */
@Timeout(120)
final class ApplyCommandTest {

    private static final String SECRET = "hush-hush-hush-hush";

    /** In reverse order of dependency. */
    private static final String EVERYTHING = """
            - {kind: repository, name: vault, to: /srv/backups, node: master-1, passphrase: {fromFile: secret},
               everyHours: 24, instances: [blog]}
            - {kind: domain, name: shop.example.org, cluster: shop, agree: true}
            - {kind: cluster, name: shop, image: web, flavor: small, port: 80, minSize: 2, maxSize: 0,
               trustedProxies: [192.0.2.0/24],
               labels: {team: sales}, rollout: {maxSurge: 2}, environment: {KEY: {fromFile: secret}}}
            - {kind: cluster, name: relay, image: web, flavor: small, vpnRoute: europe, masquerade: www.example.org}
            - {kind: instance, name: blog, image: web, flavor: small, memoryBytes: 2GiB, backendNetwork: back,
               keypair: ops, command: [serve, -v], environment: {PORT: 8080, KEY: {fromFile: secret}},
               ports: [{outside: 8080, inside: 80}], volumes: [{volume: data, path: /data}], labels: {a: b}}
            - {kind: instance, name: box, image: debian, flavor: small, node: master-1, userData: {fromFile: secret}}
            - {kind: volume, name: data, bytes: 1GB, node: master-1}
            - {kind: network, name: back}
            - {kind: keypair, name: ops, publicKey: {fromFile: key.pub}}
            - {kind: flavor, name: small, memoryBytes: 512MiB}
            - {kind: user, name: "no", routes: [europe, asia], expiresAt: 2040-01-31, dataLimitBytes: 50GB,
               note: "a: b # c 💥"}
            - {kind: inbound, name: front, node: master-1, route: europe, masquerade: www.example.org, port: 4443}
            - {kind: route, name: europe, labels: {tier: "1"}}
            - {kind: route, name: asia, algorithm: roundRobin}
            - {kind: admin, name: olga, role: viewer, password: {fromFile: secret}}
            - {kind: node, name: master-1, zone: berlin, coefficientMilli: 2000}
            - {kind: settings, profileTitle: Village, nodeTimeoutMillis: 20000}
            """;

    record Ended(int exit, String out, String err) {

        String succeeded() {
            assertThat(exit).as(out + err).isZero();
            return out + err;
        }
    }

    /** A cluster with two images, whose API listens on the socket of a data directory. */
    static final class LocalCluster implements AutoCloseable {

        final ApiFixture fixture = new ApiFixture();
        final ResourceSeeder seed = new ResourceSeeder(fixture.store);
        final Path data;
        final MasterApi api;

        LocalCluster(Path data) throws IOException {
            this(data, HostAddresses.FIXED);
        }

        LocalCluster(Path data, HostAddresses host) throws IOException {
            this.data = data;
            Path run = Files.createDirectories(data.resolve("run"));
            Files.writeString(
                    run.resolve("local.json"),
                    Json.text(Map.of("server", "https://127.0.0.1:1", "token", ApiFixture.ROOT)));
            seed.create("web", new ImageSpec("a".repeat(64), 1, ImageSpec.Layout.ROOT, true));
            seed.create("debian", new ImageSpec("b".repeat(64), 1, ImageSpec.Layout.QCOW2, true));
            var room = new ObservedNode.Capacity(
                    8000,
                    1L << 35,
                    1L << 40,
                    true,
                    true,
                    true,
                    "",
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty());
            var observed = new ObservedNode("1", List.of(), Optional.of(room));
            seed.commit(new TransactionBuilder(fixture.store.view())
                    .put(ObservedNode.row(ApiFixture.NODE), Json.bytes(observed)));
            var ready = new NodeStatus(NodeStatus.State.READY, fixture.time.instant(), "", "1", List.of());
            seed.status(CoreKinds.NODE, ApiFixture.NODE, ready);
            fixture.host = host;
            fixture.worker.says = _ -> List.of(NodeReply.newBuilder().setExitCode(0));
            var listen = new EmbeddedHttpServer.Listen("127.0.0.1", 0, Optional.empty(), HttpLimits.PUBLIC);
            api = new MasterApi(fixture.dependencies(), listen, Optional.of(run.resolve("api.sock")));
        }

        Ended covey(String... words) {
            return covey(this::placeBlog, words);
        }

        /** The fixture has no scheduler, so the instance gets its worker when a command starts to wait for that. */
        private Instant placeBlog() {
            var placed = new InstanceStatus(InstanceStatus.State.RUNNING, ApiFixture.NODE, "");
            new Resources(fixture.store.view())
                    .named(GuestKinds.INSTANCE, "blog")
                    .filter(blog -> blog.status().isEmpty())
                    .ifPresent(blog -> seed.status(GuestKinds.INSTANCE, blog.id(), placed));
            return fixture.time.instant();
        }

        Ended covey(InstantSource clock, String... words) {
            List<String> all = new ArrayList<>(List.of(words));
            all.add(all.contains("--") ? all.indexOf("--") : all.size(), "--data-dir=" + data);
            if (all.getFirst().equals("apply")) {
                all.add("--no-wait"); // no controller runs here
            }
            StringWriter out = new StringWriter();
            StringWriter err = new StringWriter();
            int exit = CliFactory.commandLine("test", CliFactory.commands(clock, words), words)
                    .setOut(new PrintWriter(out, true))
                    .setErr(new PrintWriter(err, true))
                    .execute(all.toArray(String[]::new));
            return new Ended(exit, out.toString(), err.toString());
        }

        ApiClient client() {
            return new ApiClient(ApiTarget.local(data).orElseThrow());
        }

        JsonNode get(String path) {
            return client().get("/v1/clusters/self/" + path).json();
        }

        long revision() {
            return fixture.store.view().revision();
        }

        @Override
        public void close() {
            api.close();
            fixture.close();
        }
    }

    @TempDir
    Path directory;

    private LocalCluster cluster;

    @BeforeEach
    void start() throws IOException {
        cluster = new LocalCluster(directory.resolve("a"));
        Files.writeString(directory.resolve("secret"), SECRET + "\n");
        Files.writeString(directory.resolve("key.pub"), "ssh-ed25519 " + "A".repeat(68) + " ops\n");
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private String file(String yaml) throws IOException {
        return Files.writeString(directory.resolve("cluster.yaml"), yaml).toString();
    }

    private Ended apply(String yaml, String... options) throws IOException {
        List<String> words = new ArrayList<>(List.of("apply", "-f", file(yaml)));
        words.addAll(List.of(options));
        return cluster.covey(words.toArray(String[]::new));
    }

    /** Applies, expects no write, and returns the outcome. */
    private Ended withoutWrite(String yaml, String... options) throws IOException {
        long before = cluster.revision();
        Ended ended = apply(yaml, options);
        assertThat(cluster.revision()).as(ended.toString()).isEqualTo(before);
        return ended;
    }

    private String refused(int exit, String yaml, String... options) throws IOException {
        Ended ended = withoutWrite(yaml, options);
        assertThat(ended.exit()).as(ended.toString()).isEqualTo(exit);
        return ended.err();
    }

    @Test
    void aWholeSetUpIsCreatedInOrderAndASecondApplyWritesNothing() throws IOException {
        assertThat(withoutWrite(EVERYTHING, "--plan").succeeded())
                .contains("+ route 'europe'", "~ node 'master-1'", "zone: \"zone-a\" -> \"berlin\"")
                .contains("passphrase: (hidden)", "Plan: 15 to create, 2 to update")
                .doesNotContain(SECRET);
        assertThat(withoutWrite(EVERYTHING, "--plan", "-o", "json").succeeded()).doesNotContain(SECRET);
        assertThat(apply(EVERYTHING).succeeded())
                .contains("15 created, 2 updated")
                .doesNotContain(SECRET);
        assertThat(withoutWrite(EVERYTHING).succeeded()).contains("0 created, 0 updated, 0 deleted, 17 unchanged.");
        assertThat(cluster.get("instances/blog").at("/guest/memoryBytes").asLong())
                .isEqualTo(2L << 30);
    }

    @Test
    void anExportChangesNothingAndRebuildsAnEmptyCluster() throws IOException {
        apply(EVERYTHING).succeeded();
        String exported = cluster.covey("export").succeeded();
        assertThat(exported)
                .contains("kind: route\nname: asia\n", "fromEnv: COVEY_REPOSITORY_VAULT_PASSPHRASE")
                .contains("# To create it without ACME", "192.0.2.0/24")
                .doesNotContain(SECRET, "box-root");
        assertThat(withoutWrite(exported, "--prune").succeeded()).contains("0 created, 0 updated, 0 deleted");
        withoutWrite(cluster.covey("export", "-o", "json").succeeded()).succeeded();
        try (LocalCluster empty = new LocalCluster(directory.resolve("b"))) {
            String completed = exported.replaceAll("fromEnv: \\w+", "fromFile: secret")
                    .replace("# To create it without ACME, add certificate and key.", "agree: true");
            empty.covey("apply", "-f", file(completed)).succeeded();
            assertThat(empty.covey("export").succeeded()).isEqualTo(exported);
        }
    }

    @Test
    void anExportNamesTheSecretsOfExits() throws IOException {
        Files.writeString(
                directory.resolve("wg"),
                "PrivateKey=%1$s\nAddress=10.9.0.2/32\nPublicKey=%1$s\nEndpoint=a.example:1"
                        .formatted("S".repeat(42) + "A="));
        apply("""
                - {kind: exit, name: a, allTraffic: true, proxy: "http://a:1", username: u,
                   password: {fromFile: secret}}
                - {kind: exit, name: b, allTraffic: true, nodes: [master-1], wireguard: {fromFile: wg}}
                """).succeeded();
        String exported = cluster.covey("export").succeeded();
        assertThat(exported).contains("fromEnv: COVEY_EXIT_A_PASSWORD", "fromEnv: COVEY_EXIT_B_WIREGUARD");
        withoutWrite(exported).succeeded();
    }

    @Test
    void aSalamanderKeyIsComparedButNeverShown() throws IOException {
        String inbound = """
                {kind: inbound, name: q, node: master-1, protocol: hysteria2, selfSigned: true,
                 serverNames: [a.example], salamander: %s}
                """;
        apply(inbound.formatted(SECRET)).succeeded();

        String exported = cluster.covey("export").succeeded();

        assertThat(exported).contains("fromEnv: COVEY_INBOUND_Q_SALAMANDER");
        assertThat(exported
                        + cluster.covey("inbound", "show", "q", "-o", "json").succeeded()
                        + cluster.covey("audit", "-o", "json").succeeded())
                .doesNotContain(SECRET);
        withoutWrite(exported).succeeded();
        withoutWrite(inbound.formatted(SECRET)).succeeded();
        assertThat(apply(inbound.formatted("another-key")).succeeded())
                .contains("1 updated")
                .doesNotContain("another-key");
    }

    @Test
    void aUsersPlanAndResellerAreDeclaredByName() throws IOException {
        String sold = """
                - {kind: user, name: fern, plan: basic, owner: rita, reset: never, deviceLimit: 0}
                - {kind: plan, name: basic, reset: monthly, durationSeconds: 600, deviceLimit: 2}
                - {kind: admin, name: rita, role: reseller, maxUsers: 5, password: {fromFile: secret}}
                """;
        apply(sold).succeeded();

        assertThat(withoutWrite(sold).succeeded()).contains("0 created, 0 updated");
        assertThat(cluster.covey("export").succeeded()).contains("plan: basic", "owner: rita", "maxUsers: 5");
    }

    @Test
    void anUpdateChangesTheDeclaredFieldsAndKeepsTheOthers() throws IOException {
        apply(EVERYTHING).succeeded();
        String changed = """
                - {kind: user, name: "no", expiresAt: null, labels: {paid: "yes"}}
                - {kind: route, name: europe, labels: {}}
                - {kind: inbound, name: front, port: 4444}
                - {kind: volume, name: data, bytes: 2GiB}
                - {kind: instance, name: blog, environment: {OTHER: x}}
                - {kind: cluster, name: shop, maxSize: 5}
                - {kind: repository, name: vault, keepLast: 9}
                - {kind: admin, name: olga, role: admin}
                - {kind: settings, electionTimeoutMillis: 3000}
                """;
        assertThat(apply(changed).succeeded()).contains("0 created, 9 updated");
        assertThat(withoutWrite(changed).succeeded()).contains("9 unchanged").doesNotContain("not compared");
        assertThat(cluster.get("users/no").has("expiresAt")).isFalse();
        assertThat(cluster.get("users/no").path("routes")).hasSize(2);
        assertThat(cluster.get("instances/blog").path("environment")).hasToString("[\"OTHER\"]");
        long before = cluster.revision();
        apply("{kind: instance, name: blog, environment: {OTHER: y}}").succeeded();
        assertThat(cluster.revision()).isGreaterThan(before);
        cluster.client().delete("/v1/clusters/self/instances/blog?destroyData=true");
        withoutWrite("{kind: repository, name: vault, instances: [blog]}").succeeded();
    }

    @Test
    void theClustersOwnSettingsAreAppliedAndExportedWithoutSecrets() throws IOException {
        Files.writeString(directory.resolve("key"), "whsec_" + "c2VjcmV0".repeat(4));
        String yaml = """
                - {kind: mail, server: smtp.example.org, user: covey, password: {fromFile: secret},
                   from: covey@example.org, to: [ops@example.org]}
                - {kind: webhook, name: pager, url: "https://hooks.example.org/private", secret: {fromFile: key}}
                - {kind: dns-zone, name: lab.example.org, port: 5353}
                - {kind: balancer, address: lb.example.org}
                """;
        assertThat(withoutWrite(yaml, "--plan").succeeded())
                .contains("+ webhook")
                .doesNotContain("private");
        assertThat(apply(yaml).succeeded()).contains("4 created");
        assertThat(withoutWrite(yaml, "--prune").succeeded()).contains("0 deleted, 4 unchanged");
        String exported = cluster.covey("export").succeeded();
        assertThat(exported)
                .contains(
                        "fromEnv: COVEY_WEBHOOK_PAGER_URL",
                        "fromEnv: COVEY_WEBHOOK_PAGER_SECRET",
                        "name: lab.example.org")
                .doesNotContain(SECRET, "c2VjcmV0", "private");
        assertThat(withoutWrite(exported).succeeded()).contains("0 created, 0 updated");

        apply("[{kind: mail, to: [dev@example.org]}, {kind: dns-zone, name: new.example.org}]")
                .succeeded();
        JsonNode self = cluster.client().get("/v1/clusters/self").json();
        assertThat(self.path("mail").toString()).contains("dev@example.org", "\"user\":\"covey\"");
        assertThat(self.at("/address/dnsZone/port").asInt()).isEqualTo(5353);
        assertThat(refused(4, "{kind: virtual-ip, address: 10.0.0.200}")).contains("addresses cannot be changed");
    }

    @Test
    void aTelegramChatAndATrafficQuotaAreAppliedAndExported() throws IOException {
        Files.writeString(directory.resolve("bot"), "4711:" + "token".repeat(7) + "\n");
        apply("""
                - {kind: webhook, name: ops, telegramChat: "-100123", secret: {fromFile: bot}}
                - {kind: node, name: master-1, trafficQuotaBytes: 2TB, trafficResetDay: 15}
                """).succeeded();
        cluster.covey("node", "update", "master-1", "--traffic-direction", "out")
                .succeeded();
        assertThat(cluster.covey("webhook", "create", "b", "--telegram-chat", "-100123")
                        .err())
                .contains("--secret-file is required");
        assertThat(cluster.covey("node", "update", "master-1", "--traffic-reset-day", "32")
                        .err())
                .contains("--traffic-reset-day must be");
        var month = new NodeTrafficMonth(9, 5_000_000_000L, Optional.empty(), Instant.EPOCH, QuotaPeriod.Level.LOW);
        cluster.seed.commit(new TransactionBuilder(cluster.fixture.store.view())
                .put(NodeTrafficMonth.PREFIX + ApiFixture.NODE, month));
        assertThat(cluster.covey("node", "show", "master-1").succeeded()).containsPattern("5.* GB of 2.* TB until");

        String exported = cluster.covey("export").succeeded();
        assertThat(exported)
                .contains("-100123", "trafficResetDay: 15", "trafficDirection: out")
                .doesNotContain("tokentoken");
        assertThat(withoutWrite(exported).succeeded()).contains("0 created, 0 updated");
    }

    @Test
    void anAppliedFirewallWaitsForItsConfirmation() throws IOException {
        String yaml = "kind: firewall\ntext: |\n  [OPTIONS]\n  enable: 1\n  policy_in: ACCEPT\n";
        assertThat(refused(2, "[{kind: route, name: a}, {kind: firewall, text: nonsense}]"))
                .contains("firewall");
        assertThat(apply(yaml).succeeded()).contains("covey firewall confirm");
        assertThat(cluster.covey("export", "firewall").succeeded()).contains("enable: 0");
        cluster.covey("firewall", "confirm", "--force").succeeded();
        assertThat(cluster.covey("export", "firewall").succeeded()).isEqualTo("---\n" + yaml);
        assertThat(withoutWrite(yaml).succeeded()).contains("1 unchanged");
        assertThat(apply(yaml + "  policy_out: ACCEPT\n").succeeded()).contains("1 updated", "confirm");
    }

    @Test
    void aCloudIsAppliedWithoutItsSecretOnceItExists() throws IOException {
        try (CloudStub stub = new CloudStub()) {
            Files.writeString(directory.resolve("secret"), "right");
            apply("""
                    - {kind: cluster, name: shop, cloud: north, image: app-v1, flavor: small, port: 80}
                    - {kind: cloud, name: north, authUrl: "%s", user: "%s", domain: Default, project: demo,
                       secret: {fromFile: secret}, network: backend}
                    """.formatted(stub.login().authUrl(), stub.login().user())).succeeded();
            String exported = cluster.covey("export", "cloud", "cluster").succeeded();
            assertThat(withoutWrite(exported).succeeded()).contains("2 unchanged");
        }
    }

    @Test
    void everyMistakeIsReportedWithItsLineBeforeTheFirstWrite() throws IOException {
        assertThat(refused(2, """
                kind: route
                name: fine
                ---
                kind: rout
                name: a
                ---
                kind: user
                name: ben
                enabeld: true
                dataLimitBytes: much
                note: a
                note: b
                ---
                kind: route
                name: fine
                ---
                kind: admin
                name: olga
                password: %s
                """.formatted(SECRET)))
                .contains("cluster.yaml:4: There is no kind 'rout'. Did you mean 'route'?")
                .contains("cluster.yaml:9: There is no field 'enabeld'. Did you mean 'enabled'?")
                .contains(
                        ":10: 'dataLimitBytes' must be",
                        ":12: 'note' is given twice",
                        ":14: route 'fine' is also declared")
                .contains(":19: 'password' must be {fromEnv", "Found 6 errors.")
                .doesNotContain(SECRET);
        assertThat(refused(2, """
                - {kind: route, name: europe}
                - {kind: user, name: ben, routes: [europa]}
                - {kind: admin, name: olga, password: {fromEnv: COVEY_TEST_UNSET}}
                - {kind: keypair, name: ops, publicKey: {fromFile: secret}}
                - {kind: image, name: app}
                - {kind: node, name: master-2}
                """))
                .contains(":2: There is no route 'europa'. Did you mean 'europe'?", "COVEY_TEST_UNSET")
                .contains(":4: keypair 'ops'", ":5: Give 'reference', or 'url' and 'checksum'")
                .contains(":6: There is no node 'master-2'")
                .doesNotContain(SECRET);
    }

    @Test
    void hostileYamlIsRefused() throws IOException {
        assertThat(refused(2, "[".repeat(100_000))).contains("nesting");
        assertThat(refused(2, "kind: user\nname: a\nroutes: &r [*r]")).contains(":3:");
        assertThat(refused(2, "kind: user\nname: a\nnote: !!java.io.File x")).contains(":3:");
        assertThat(refused(2, "password: \"" + SECRET)).contains("valid YAML").doesNotContain(SECRET);
        assertThat(refused(2, "# nothing\n---\n")).contains("no YAML document");
    }

    @Test
    void aFieldThatCannotBeUpdatedIsRefused() throws IOException {
        apply("{kind: flavor, name: small, memoryBytes: 1GiB}").succeeded();
        assertThat(refused(4, "kind: route\nname: a\n---\nkind: flavor\nname: small\nmemoryBytes: 2GiB"))
                .contains(":6: 'memoryBytes' of flavor 'small' must keep 1073741824");
    }

    @Test
    void pruningNeedsConsentAndSparesOtherKindsAndWhatOthersOwn() throws IOException {
        apply(EVERYTHING).succeeded();
        cluster.seed.node("worker", NodeRole.WORKER).inbound("member", "worker", "");
        cluster.client().patch("/v1/clusters/self/inbounds/member", Map.of("labels", Map.of("instance", "i")));
        String kept = """
                - {kind: node, name: master-1}
                - {kind: inbound, name: front}
                - {kind: volume, name: data}
                - {kind: cluster, name: shop}
                - {kind: user, name: ben}
                """;
        assertThat(refused(2, kept, "--prune"))
                .contains("- cluster 'relay'", "--yes")
                .doesNotContain("user 'no'");
        assertThat(apply(kept, "--prune", "--yes").succeeded())
                .contains("user 'no' deleted", "cluster 'relay' deleted", "1 created, 0 updated, 2 deleted");
        assertThat(refused(4, "{kind: volume, name: box-root}")).contains("root disk");
        assertThat(refused(2, "[{kind: route, name: asia}, {kind: user, name: ben, routes: [europe]}]", "--prune"))
                .contains("which --prune would delete");
        assertThat(refused(2, "{kind: admin, name: olga, role: viewer}", "--prune", "--yes"))
                .contains("must declare an administrator with the role 'admin'");
    }

    @Test
    void aChangeBetweenPlanAndWriteIsNotOverwritten() throws IOException {
        apply("{kind: user, name: ben}").succeeded();
        Path file = Path.of(file("{kind: user, name: ben, note: {fromEnv: NOTE}}"));
        PrintWriter ignored = new PrintWriter(new StringWriter());
        var applier = new ManifestApplier(
                new ManifestReader(List.of(Path.of("-")), List.of(), Files.newInputStream(file)),
                cluster.client(),
                new OutputPrinter(OutputFormat.TABLE, ignored, ignored),
                new ManifestApplier.ApplyOptions(false, false, Map.of("NOTE", "mine")));
        cluster.client().patch("/v1/clusters/self/users/ben", Map.of("note", "theirs"));
        assertThatThrownBy(() ->
                        applier.apply(InstantSource.system(), Duration.ZERO, true, Optional::empty, _ -> {}, List::of))
                .isInstanceOf(CliException.class)
                .hasMessageContaining("Made 0 of 1 changes");
        assertThat(cluster.get("users/ben").path("note").asString()).isEqualTo("theirs");
    }

    @Test
    void allPagesOfAListAreCompared() throws IOException {
        int size = 1001;
        IntStream.rangeClosed(1, size).forEach(number -> cluster.seed.user("u" + number, number));
        assertThat(cluster.get("users").has("continue")).isTrue();
        String all = IntStream.rangeClosed(1, size)
                .mapToObj("- {kind: user, name: u%d}\n"::formatted)
                .collect(Collectors.joining());
        assertThat(withoutWrite(all).succeeded()).contains("1001 unchanged");
    }

    @Test
    void aPoolIsAwaitedBeforeItsVolumeIsCreated() throws IOException {
        Files.writeString(directory.resolve("a.yml"), "{kind: volume, name: data, bytes: 1GiB, pool: fast}");
        file("{kind: pool, name: fast, driver: directory, source: /srv/fast}");
        // The fixture runs no jobs, so the pool's operation ends when the command starts to wait for it.
        InstantSource finishing = () -> {
            Resources resources = new Resources(cluster.fixture.store.view());
            if (resources.list(GuestKinds.POOL).isEmpty()) {
                var done = new OperationStatus(OperationStatus.State.SUCCEEDED, 1, List.of(), List.of(), "");
                cluster.seed
                        .create("fast", new PoolSpec(PoolSpec.Driver.DIRECTORY, "/srv/fast", List.of(ApiFixture.NODE)))
                        .status(
                                CoreKinds.OPERATION,
                                resources.list(CoreKinds.OPERATION).getFirst().id(),
                                done);
            }
            return cluster.fixture.time.instant();
        };
        assertThat(cluster.covey(finishing, "apply", "-f", directory.toString()).succeeded())
                .contains("2 created");
        assertThat(cluster.covey("apply", "-f", directory.toString()).succeeded())
                .contains("2 unchanged");
        Ended late = apply("{kind: image, name: app, reference: docker.io/library/nginx}", "--timeout", "0s");
        assertThat(late.exit()).as(late.err()).isEqualTo(7);
    }

    @ParameterizedTest
    @ValueSource(strings = {"kind: instance", "kind: cluster, port: 80"})
    void theMasterComparesSealedValuesWithoutRevealingThem(String kind) throws IOException {
        String yaml =
                "{%s, name: app, image: web, environment: {A: same, B: old-value}, userData: old-data}".formatted(kind);
        apply(yaml).succeeded();
        assertThat(withoutWrite(yaml).succeeded()).contains("1 unchanged");
        String changed = yaml.replace("old-value", "new-value");
        assertThat(withoutWrite(changed, "--plan").succeeded())
                .contains("environment.B", "1 to update")
                .doesNotContain("environment.A", "userData", "-value");
        assertThat(apply(changed.replace("same", "{fromEnv: COVEY_TEST_UNSET}")).succeeded())
                .contains("1 updated", "not compared: environment.A");
        assertThat(withoutWrite(changed).succeeded()).contains("1 unchanged");
        assertThat(apply(changed.replace("old-data", "new-data")).succeeded()).contains("1 updated");
    }
}
