package dev.covey.master.platform.kinds;

import static dev.covey.master.platform.api.ApiEndpoint.SELF;
import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.platform.command.CommandActor;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.wiring.ApiFixture;
import dev.covey.master.wiring.MasterApi;
import dev.covey.master.wiring.TestApiClient;
import dev.covey.model.Kind;
import dev.covey.model.cluster.access.AccessRole;
import dev.covey.model.guests.FlavorSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.KeypairSpec;
import dev.covey.model.guests.NetworkSpec;
import dev.covey.model.guests.storage.ImageSpec;
import dev.covey.model.guests.storage.PoolSpec;
import dev.covey.model.json.Json;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.resource.ResourceSeeder;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.CommitCondition;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

final class KindReferencesTest {

    private static final String KEY =
            "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIOMqqnkVzrm0SdG6UOoqKLsabgH5C9okWi0dh2l9GKJl";
    private static final String USES_ALL = """
            "image": "web", "flavor": "small", "keypair": "mine", "backendNetwork": "back"\
            """;
    private static final List<String> USED = List.of("images/web", "flavors/small", "keypairs/mine", "networks/back");

    private final ApiFixture fixture = new ApiFixture();
    private final TestApiClient root = fixture.start().root();
    private final ResourceSeeder seed = new ResourceSeeder(fixture.store);

    @BeforeEach
    void createTargets() {
        seed.create("web", new ImageSpec("a".repeat(64), 1, ImageSpec.Layout.ROOT, true));
        seed.create("small", new FlavorSpec(1000, 1L << 30, 0));
        seed.create("mine", new KeypairSpec(KEY));
        seed.create("back", new NetworkSpec("10.200.0.0/16"));
    }

    @AfterEach
    void stop() {
        fixture.close();
    }

    @Test
    void whatAnInstanceUsesCannotBeDeletedAloneOrInBulk() {
        root.post(SELF + "/instances", "{\"name\": \"front\", %s}".formatted(USES_ALL));
        USED.forEach(path -> assertInUse(path, "front"));
        assertThat(root.post(SELF + "/flavors:bulk", "{\"action\": \"delete\", \"filter\": \"name=small\"}")
                        .json()
                        .at("/items/0/problem/code")
                        .asString())
                .isEqualTo("in_use");

        root.delete(SELF + "/instances/front?destroyData=true");
        assertThat(USED).allMatch(path -> root.delete(SELF + "/" + path).status() == 204);
    }

    @Test
    void whatAClustersTemplateOrBastionUsesCannotBeDeleted() {
        seed.create("ssh", new ImageSpec("b".repeat(64), 1, ImageSpec.Layout.ROOT, true));
        root.post("/v1/clusters", """
                {"name": "shop", "port": 80, "createBastion": true, "bastionImage": "ssh", %s}""".formatted(USES_ALL));
        USED.forEach(path -> assertInUse(path, "shop"));
        assertInUse("images/ssh", "shop");
    }

    @Test
    void aNewVolumeKeepsItsPoolAndItsImage() {
        seed.create("disk", new ImageSpec("b".repeat(64), 1, ImageSpec.Layout.RAW, true));
        seed.create("fast", new PoolSpec(PoolSpec.Driver.DIRECTORY, "/srv", List.of(ApiFixture.NODE)));
        root.post(SELF + "/volumes", """
                {"name": "data", "bytes": 8388608, "pool": "fast", "image": "disk"}""");
        assertInUse("images/disk", "data");
        assertInUse("pools/fast", "data");
    }

    @Test
    void aWriteAndTheDeletionOfItsTargetCannotBothBeCommitted() {
        ObjectNode body = Json.object().put("name", "front").put("image", "web").put("flavor", "small");
        CommandPlan create = plan(GuestKinds.INSTANCE, "create", WriteRequest.of("", body));
        CommandPlan delete = plan(GuestKinds.FLAVOR, "delete", WriteRequest.of("small", Json.object()));

        assertThat(create.builder().conditions())
                .filteredOn(CommitCondition.RowAt.class::isInstance)
                .extracting(row -> ((CommitCondition.RowAt) row).key())
                .contains("r/image/web", "r/flavor/small");
        assertThat(delete.builder().conditions())
                .filteredOn(CommitCondition.PrefixUnchanged.class::isInstance)
                .extracting(range -> ((CommitCondition.PrefixUnchanged) range).prefix())
                .containsExactlyInAnyOrder("r/instance/", "r/cluster/");
    }

    private CommandPlan plan(Kind kind, String verb, WriteRequest request) {
        var context = new CommandContext(
                new Resources(fixture.store.view()),
                fixture.time.instant(),
                IdGenerator.secure(),
                new CommandActor("anna", AccessRole.ADMIN));
        return MasterApi.kinds(fixture.dependencies()).stream()
                .filter(each -> each.kind() == kind)
                .findFirst()
                .orElseThrow()
                .command(verb, request)
                .plan(context);
    }

    private void assertInUse(String path, String user) {
        TestApiClient.Answer refused = root.delete(SELF + "/" + path);
        assertThat(refused.code()).as(path).isEqualTo("in_use");
        assertThat(refused.text()).contains("in use by '%s'. ".formatted(user));
    }
}
