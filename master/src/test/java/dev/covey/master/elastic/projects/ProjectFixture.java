package dev.covey.master.elastic.projects;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.compose.PastedProject;
import dev.covey.master.cluster.membership.ObservedNode;
import dev.covey.master.elastic.control.ClusterVersion;
import dev.covey.master.elastic.control.ProjectVersion;
import dev.covey.master.elastic.control.ProjectVersion.DeployPhase;
import dev.covey.master.guests.groups.ElasticState;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.command.CommandActor;
import dev.covey.master.platform.command.CommandRunner;
import dev.covey.master.platform.command.IdempotencyKey;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.operations.OperationParameters;
import dev.covey.master.wiring.ApiFixture;
import dev.covey.master.wiring.TestApiClient;
import dev.covey.master.wiring.TestApiClient.Answer;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.ResourceMeta;
import dev.covey.model.SealedSecret;
import dev.covey.model.Sha256Digests;
import dev.covey.model.Type;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.OperationStatus;
import dev.covey.model.cluster.access.AccessRole;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.elastic.ProjectDefinition;
import dev.covey.model.elastic.ProjectSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.storage.ImageBlob;
import dev.covey.model.guests.storage.ImageSpec;
import dev.covey.model.guests.storage.PulledImage;
import dev.covey.model.json.Json;
import dev.covey.model.json.StoredJson;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.resource.ResourceCache;
import dev.covey.runtime.resource.ResourceSeeder;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * A master's API over an in-memory cluster with one worker. No job and no controller runs, so the fixture takes the
 * steps of each deploy itself, as if every service became healthy at once.
 */
final class ProjectFixture implements AutoCloseable {
    static final String SOURCE = "laptop:/home/anna/shop/compose.yaml";

    final ApiFixture api = new ApiFixture();
    final ResourceSeeder seed = new ResourceSeeder(api.store);
    final TestApiClient root = api.start().root();

    /** The names of the services of the last deploy, in the order in which they were written. */
    final List<String> written = new ArrayList<>();

    private final IdGenerator ids = IdGenerator.secure();
    private final CommandRunner commands = new CommandRunner(api.store, api.time, ids, new ResourceCache());
    private final StoreSealer seals = new StoreSealer() {
        private int count;

        // As in a real cluster, no two boxes are equal. The number replaces the prefix that opening drops.
        @Override
        public SealedSecret seal(String row, String secret) {
            return new SealedSecret("%06d:%s".formatted(++count, secret));
        }

        @Override
        public String open(String row, SealedSecret sealed) {
            return ResourceSeeder.open(sealed);
        }
    };

    ProjectFixture() {
        var room = new ObservedNode.Capacity(
                64_000, 1L << 36, 1L << 40, true, true, true, "", Optional.empty(), Optional.empty(), Optional.empty());
        seed.commit(transaction()
                        .put(
                                ObservedNode.row(ApiFixture.NODE),
                                Json.bytes(new ObservedNode("1", List.of(), Optional.of(room)))))
                .status(
                        CoreKinds.NODE,
                        ApiFixture.NODE,
                        new NodeStatus(NodeStatus.State.READY, api.time.instant(), "", "1", List.of()));
    }

    Resources resources() {
        return new Resources(api.store.view());
    }

    TransactionBuilder transaction() {
        return new TransactionBuilder(api.store.view());
    }

    /** Translates a Compose file that needs no other files. */
    static ProjectDefinition definition(String yaml) {
        var project = new PastedProject(yaml, "", Map.of()).translate("any");
        assertThat(project.errors()).isEmpty();
        return project.definition();
    }

    /** Sends a definition to a path such as {@code shop:plan}. */
    static Answer send(TestApiClient client, String path, ProjectDefinition definition, String source) {
        return client.post(
                ApiEndpoint.SELF + "/projects/" + path, Json.text(Map.of("definition", definition, "source", source)));
    }

    /** The same for a deploy that agrees to take over what is another's. */
    static Answer takeOver(TestApiClient client, String project, ProjectDefinition definition, String source) {
        return client.post(
                ApiEndpoint.SELF + "/projects/" + project + ":deploy",
                Json.text(Map.of("definition", definition, "source", source, "takeOver", true)));
    }

    /** Asks for a deploy as root, and does not carry it out. */
    Answer ask(String project, String yaml) {
        return send(root, project + ":deploy", definition(yaml), SOURCE);
    }

    void deploy(String project, String yaml) {
        carryOut(ask(project, yaml));
    }

    static JsonNode succeeded(Answer answer) {
        assertThat(answer.status()).as(answer.text()).isBetween(200, 202);
        return answer.json();
    }

    /** Sends a request as root, which must succeed, and returns the id in its answer. */
    String write(String request) {
        return succeeded(root.send(request)).path("id").asString("");
    }

    /** Takes the steps of the operation that a request has started. */
    void carryOut(Answer started) {
        var operation = resources()
                .require(CoreKinds.OPERATION, succeeded(started).path("id").asString());
        SealedSecret sealed = OperationParameters.of(operation.spec(), ProjectDeployJob.Parameters.class)
                .sealed();
        DeployOrder order = StoredJson.read(Json.utf8(ResourceSeeder.open(sealed)), DeployOrder.class);
        Map<String, String> images = new TreeMap<>(order.images());
        order.pulls().forEach((service, pull) -> images.put(service, pulled(pull.name())));
        List<ProjectTarget> begun = new ArrayList<>();
        commit(order.id(), changes -> begun.add(order.begin(changes, operation.id(), images, seals)));
        ProjectTarget target = begun.getLast();
        var steps = new DeploySteps(target, seals);
        written.clear();
        written.addAll(new ServiceOrder(target, resources()).waits(true).keySet());
        written.forEach(name -> commit(
                order.id(),
                changes ->
                        steps.write(changes, target.definition().service(name).orElseThrow())));
        target.owned(resources()).services().values().forEach(this::prove);
        commit(order.id(), steps::cleanUp);
        ProjectVersion version =
                ProjectVersion.list(api.store.view(), order.id()).getFirst();
        seed.commit(transaction().put(version.row(order.id()), version.withPhase(DeployPhase.DEPLOYED)))
                .status(
                        CoreKinds.OPERATION,
                        operation.id(),
                        new OperationStatus(OperationStatus.State.SUCCEEDED, 1, List.of(), List.of(), ""));
    }

    /** Takes the step that moves a project to the trash. */
    void delete(String name, boolean volumes) {
        String id = resources().find(ElasticKinds.PROJECT, name).id();
        commit(
                id,
                changes -> changes.add(ProjectDeleteJob.trashing(new ProjectDeleteJob.Parameters(name, id, volumes))));
    }

    private void commit(String project, Consumer<ChangeSequence> work) {
        String key = ids.id();
        var _ = commands.run(
                        new CommandActor("test", AccessRole.ADMIN),
                        new IdempotencyKey(key, Json.utf8(key)),
                        ProjectPlan.command("deploy", project, "", work))
                .toCompletableFuture()
                .join();
    }

    /** Returns the id of the image that a pull of this reference leaves. */
    String pulled(String reference) {
        return resources().named(GuestKinds.IMAGE, reference).map(Resource::id).orElseGet(() -> {
            String id = ids.id();
            var pulled = new PulledImage(reference, reference, "", true, List.of(new ImageBlob("1".repeat(64), 1)));
            seed.commit(transaction()
                    .create(
                            ResourceMeta.first(id, reference, api.time.instant()),
                            new ImageSpec(
                                    Sha256Digests.hex(reference),
                                    1,
                                    ImageSpec.Layout.LAYERS,
                                    true,
                                    Optional.empty(),
                                    Optional.of(pulled))));
            return id;
        });
    }

    /** Records the present version of the service with this id as healthy, as its controller would. */
    private void prove(String id) {
        ElasticSpec spec = service(id);
        var version = new ClusterVersion(
                spec.version(),
                api.time.instant(),
                spec.member(),
                Map.of(),
                0,
                0,
                Optional.empty(),
                List.of(),
                Optional.empty(),
                true,
                Optional.empty());
        var state =
                ElasticState.first(0).withProven(Optional.of(new ElasticState.Version(spec.version(), spec.member())));
        seed.commit(transaction()
                .put(ClusterVersion.PREFIX + id + "/" + spec.version(), version)
                .put(ElasticState.PREFIX + id, state));
    }

    ProjectSpec project(String name) {
        return resources().find(ElasticKinds.PROJECT, name).spec();
    }

    /** Returns the service with this name in the cluster. */
    ElasticSpec service(String name) {
        return resources().find(ElasticKinds.ELASTIC_CLUSTER, name).spec().definition();
    }

    List<String> names(Type<?, ?> type) {
        return resources().list(type).stream().map(Resource::name).sorted().toList();
    }

    /** Returns the revision of each row that describes a project or one of its parts. */
    Map<String, Long> revisions() {
        Map<String, Long> rows = new TreeMap<>(api.rowRevisions());
        rows.keySet()
                .removeIf(row -> Stream.<Kind>of(
                                ElasticKinds.PROJECT,
                                CoreKinds.CLUSTER,
                                ElasticKinds.DOMAIN,
                                GuestKinds.VOLUME,
                                GuestKinds.SECRET,
                                GuestKinds.NETWORK)
                        .noneMatch(kind -> row.startsWith(Key.specPrefix(kind))));
        return rows;
    }

    @Override
    public void close() {
        api.close();
    }
}
