package dev.covey.master.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.elastic.openstack.CloudStub;
import dev.covey.master.wiring.ApplyCommandTest.Ended;
import dev.covey.master.wiring.ApplyCommandTest.LocalCluster;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.elastic.ElasticClusterSpec;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.runtime.resource.ResourceSeeder;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Manages secrets through the command line and the API of an in-memory cluster. */
@Timeout(120)
final class SecretCommandsTest {

    private static final String INSTANCE = "instance create %s --no-wait --image web --secret %s";
    private static final String CLUSTER = "cluster create shop --no-wait --image web --flavor small --port 80";

    @TempDir
    Path directory;

    private LocalCluster cluster;

    @BeforeEach
    void start() throws IOException {
        cluster = new LocalCluster(directory);
        covey("flavor create small --memory 64M");
        covey("secret create db --from-file " + file("hush-one\n"));
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private Path file(String text) throws IOException {
        return Files.writeString(directory.resolve("value"), text);
    }

    private String covey(String command) {
        String output = cluster.covey(command.split(" ", -1)).succeeded();
        assertThat(output).as(command).doesNotContain("hush");
        return output;
    }

    private String refused(String command) {
        long before = cluster.revision();
        Ended ended = cluster.covey(command.split(" ", -1));
        assertThat(ended.exit()).as(command).isNotZero();
        assertThat(cluster.revision()).as(command).isEqualTo(before);
        assertThat(ended.err()).doesNotContain("hush");
        return ended.err();
    }

    private String apply(String yaml) throws IOException {
        return covey("apply -f " + Files.writeString(directory.resolve("all.yaml"), yaml));
    }

    private Resources resources() {
        return new Resources(cluster.fixture.store.view());
    }

    private ElasticSpec shop() {
        return ElasticSpec.of(resources().find(CoreKinds.CLUSTER, "shop").spec())
                .orElseThrow();
    }

    private static List<String> values(InstanceSpec spec) {
        return spec.setting().secrets().stream()
                .map(each -> each.target() + "=" + ResourceSeeder.open(each.value()))
                .toList();
    }

    private List<String> values(String instance) {
        return values(resources().find(GuestKinds.INSTANCE, instance).spec());
    }

    @Test
    void aNewValueReachesAllUsersAndTheSameValueChangesNothing() throws IOException {
        covey(INSTANCE.formatted("pg", "POSTGRES_PASSWORD=db --secret /run/secrets/db=db"));
        covey(CLUSTER + " --secret DB_PASSWORD=db");
        assertThat(covey("secret list")).contains("service shop", "instance pg");
        assertThat(values("pg")).containsExactly("/run/secrets/db=hush-one", "POSTGRES_PASSWORD=hush-one");

        String update = "secret update db --from-file " + file("hush-two");
        assertThat(covey(update + " --plan")).contains("instance 'pg'", "cluster 'shop'");
        assertThat(covey(update)).contains("Instance 'pg' restarts", "The service 'shop' rolls it out");
        assertThat(values("pg")).containsExactly("/run/secrets/db=hush-two", "POSTGRES_PASSWORD=hush-two");
        assertThat(values(shop().member())).containsExactly("DB_PASSWORD=hush-two");
        assertThat(shop().version()).isEqualTo(2);
        assertThat(resources().list(CoreKinds.OPERATION)).hasSize(2);

        var before = cluster.fixture.rowRevisions();
        assertThat(covey(update)).contains("already has this value");
        assertThat(cluster.fixture.rowRevisions()).isEqualTo(before);
        covey("secret update db --name database");
        assertThat(shop().version()).isEqualTo(2);
        assertThat(covey("cluster show shop")).contains("DB_PASSWORD", "database");

        covey("secret rotate database --yes");
        assertThat(values(shop().member()).getFirst()).matches("DB_PASSWORD=[A-Za-z0-9]{43}");
        for (String path : List.of("secrets", "instances", "operations", "events")) {
            assertThat(cluster.get(path).toString()).doesNotContain("hush", "box");
        }
        assertThat(covey("audit -o json")).contains("secret.rotate");
    }

    @Test
    void aRolledBackClusterKeepsTheOldValueUntilItsNextRollout() throws IOException {
        covey(CLUSTER + " --secret DB_PASSWORD=db");
        ElasticSpec proven = shop();
        covey("secret update db --from-file " + file("hush-two"));
        cluster.seed.commit(new TransactionBuilder(cluster.fixture.store.view())
                .update(resources().find(CoreKinds.CLUSTER, "shop"), new ElasticClusterSpec(proven)));

        covey("cluster update shop --max 2");
        assertThat(values(shop().member())).containsExactly("DB_PASSWORD=hush-one");
        assertThat(covey("secret show db")).contains("service shop (old value)");

        covey("cluster rollout shop --no-wait");
        assertThat(values(shop().member())).containsExactly("DB_PASSWORD=hush-two");
    }

    @Test
    void aVariableMakesANewVersionOnlyWhenItChanges() {
        covey(CLUSTER + " --env COLOUR=red");
        covey("cluster update shop --env COLOUR=red");
        assertThat(shop().version()).isEqualTo(1);
        assertThat(covey("cluster show shop")).contains("COLOUR");

        covey("cluster update shop --env COLOUR=blue");
        assertThat(shop().version()).isEqualTo(2);
        covey("cluster update shop --unset-env COLOUR");
        assertThat(covey("cluster show shop")).doesNotContain("COLOUR");
    }

    @Test
    void aSecretInUseCannotBeDeleted() {
        covey(INSTANCE.formatted("pg", "A=db"));
        covey(CLUSTER + " --secret B=db");
        assertThat(refused("secret delete db --yes")).contains("in use by 'pg' and 1 more");

        covey("instance update pg --no-wait --secret A-");
        assertThat(refused("secret delete db --yes")).contains("in use by 'shop'");
        covey("cluster update shop --secret B-");
        covey("secret delete db --yes");
    }

    @Test
    void badInputIsRefusedWithoutQuotingAValue() throws IOException {
        assertThat(refused("secret create none")).contains("--generate or --from-file");
        assertThat(refused("secret create empty --from-file " + file(""))).contains("--from-file must be text");
        assertThat(refused("secret create nul --from-file " + file("hush\0"))).contains("without NUL");
        assertThat(refused("secret create big --from-file " + file("hush".repeat(9000))))
                .contains("32 KiB");
        assertThat(refused(INSTANCE.formatted("a", "A=hush-one"))).contains("--secret must name an existing secret");
        for (String target : List.of("1A", "etc/key", "/", "/a/../b", "/a:/b", "/a,b", "/proc/1", "/a/")) {
            assertThat(refused(INSTANCE.formatted("a", target + "=db"))).contains("must name variables");
        }
        assertThat(refused(INSTANCE.formatted("a", "/a=db --secret /a/b=db"))).contains("a file and a directory");
        assertThat(refused(INSTANCE.formatted("a", "A=db --env A=1"))).contains("the environment also sets");
        assertThat(refused("instance create vm --image debian --secret A=db")).contains("virtual machine");
        covey("secret create large --from-file " + file("hush".repeat(8000)));
        assertThat(refused(INSTANCE.formatted("a", "A=large --secret B=large --secret C=large")))
                .contains("48 KiB");
    }

    @Test
    void aClusterInACloudIsRefusedSecrets() throws IOException {
        try (CloudStub stub = new CloudStub()) {
            file("right");
            apply("""
                    {kind: cloud, name: north, authUrl: "%s", user: "%s", domain: Default, project: demo,
                     secret: {fromFile: value}, network: backend}
                    """.formatted(stub.login().authUrl(), stub.login().user()));
            assertThat(refused(
                            "cluster create far --cloud north --image app-v1 --flavor small --port 80 --secret A=db"))
                    .contains("--secret cannot be set in a cloud");
        }
    }

    @Test
    void aPullRefersToItsLogin() throws IOException {
        String pull = "image pull shop registry.test/shop:7 --no-wait --login ";
        assertThat(refused(pull + "hush")).contains("--login must name an existing secret");
        assertThat(refused(pull + "db")).contains("with a user name");

        covey("secret create registry --user ci --from-file " + file("hush"));
        covey(pull + "registry");
        assertThat(cluster.get("operations").toString())
                .contains(cluster.get("secrets/registry").path("id").asString())
                .doesNotContain("hush");
    }

    @Test
    void applyGeneratesOnceNoticesANewValueAndExportsNone() throws IOException {
        String yaml = """
                - {kind: instance, name: pg, image: web, secrets: {PASSWORD: db, /run/key: key}}
                - {kind: cluster, name: shop, image: web, flavor: small, port: 80, maxSize: %d, secrets: {A: db}}
                - {kind: secret, name: key, generate: true}
                - {kind: secret, name: db, value: {fromFile: value}}
                """;
        assertThat(apply(yaml.formatted(2))).contains("3 created, 0 updated");
        long before = cluster.revision();
        assertThat(apply(yaml.formatted(2))).contains("4 unchanged").doesNotContain("not compared");
        String exported = covey("export");
        assertThat(exported).contains("generate: true", "fromEnv: COVEY_SECRET_DB", "PASSWORD: db");
        assertThat(apply(exported)).contains("0 created, 0 updated");
        assertThat(cluster.revision()).isEqualTo(before);

        file("hush-two");
        assertThat(apply(yaml.formatted(3))).contains("secret 'db' updated", "cluster 'shop' updated");
        assertThat(values("pg")).contains("PASSWORD=hush-two");
        assertThat(values(shop().member())).containsExactly("A=hush-two");

        apply("{kind: instance, name: pg, secrets: {PASSWORD: db}}");
        assertThat(values("pg")).containsExactly("PASSWORD=hush-two");
        Path plain = Files.writeString(directory.resolve("plain.yaml"), "{kind: secret, name: db, value: hush}");
        assertThat(refused("apply -f " + plain)).contains("{fromEnv: NAME}");
    }
}
