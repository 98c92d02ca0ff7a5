package dev.covey.master.platform.kinds;

import static dev.covey.master.platform.api.ApiEndpoint.SELF;
import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.cluster.operations.OperationsController;
import dev.covey.master.platform.api.ActiveMasterForwarder;
import dev.covey.master.platform.command.CommandRunner;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.operations.JobCommandRunner;
import dev.covey.master.platform.operations.JobRegistry;
import dev.covey.master.vpn.limits.UserOwnership;
import dev.covey.master.vpn.users.UserKind;
import dev.covey.master.wiring.ApiFixture;
import dev.covey.master.wiring.TestApiClient;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.access.AccessRole;
import dev.covey.model.cluster.access.AdminSpec;
import dev.covey.runtime.control.EngineFixture;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.resource.ResourceCache;
import dev.covey.runtime.resource.ResourceSeeder;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.Store;
import dev.covey.runtime.store.memory.MemoryStore;
import dev.covey.runtime.time.FakeClock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;

/** The API, the operations' controller and the job together. The test says when the job runs, and what it meets. */
@Timeout(120)
final class BulkOperationTest {

    private static final String USERS = SELF + "/users";
    private static final String BULK = USERS + ":bulk?background=true";
    private static final String ADD_DATA = "{'action':'add-data','filter':'name~u','body':{'bytes':5}}";

    private final EngineFixture engine = new EngineFixture(
            new OperationsController(
                    new JobRegistry(List.of(job(MemoryStore.single("unused"), new FakeClock(), _ -> {})))),
            new BulkQueueController());
    private final ApiFixture fixture =
            new ApiFixture(engine.store, ApiFixture.NODE, _ -> ActiveMasterForwarder.NONE).found();
    private final TestApiClient nobody = fixture.start();
    private final TestApiClient root = nobody.root();

    @AfterEach
    void stop() {
        fixture.close();
    }

    /** The job's own declaration of users runs {@code beforeWrite} whenever it plans the write to one. */
    private static BulkJob job(Store store, FakeClock clock, Consumer<String> beforeWrite) {
        StoreSealer seals = ApiFixture.seals();
        var users = UserKind.declare(seals).guardedBy((command, request, context) -> {
            beforeWrite.accept(request.target());
            return UserOwnership.guard(command, request, context);
        });
        var steps = new JobCommandRunner(new CommandRunner(store, clock, IdGenerator.secure(), new ResourceCache()));
        return new BulkJob(users, steps, seals, clock, clock::advance);
    }

    /** Runs the newest attempt until it ends or is stopped. */
    private void run(Consumer<String> beforeWrite) {
        EngineFixture.Started started = engine.settle().started.getLast();
        var _ = new JobRegistry(List.of(job(engine.store, fixture.time, beforeWrite)))
                .effector(Runnable::run, engine.store)
                .start(started.effect(), started.scope())
                .whenComplete((result, failure) -> {
                    var _ = failure == null
                            ? started.end().complete(result)
                            : started.end().completeExceptionally(failure);
                });
        engine.pass(Duration.ofSeconds(2));
    }

    private static String json(String text) {
        return text.replace('\'', '"');
    }

    private static String csv(int from, int to) {
        return IntStream.range(from, to)
                .mapToObj("u%03d,10\\n"::formatted)
                .collect(Collectors.joining("", "name,dataLimitBytes\\n", ""));
    }

    private static String start(TestApiClient caller, String body) {
        TestApiClient.Answer answer = caller.post(BULK, json(body));
        assertThat(answer.status()).as(answer::text).isEqualTo(202);
        return answer.json().at("/operation/id").asString();
    }

    private void create(TestApiClient caller, int from, int to) {
        caller.post(USERS + ":bulk", json("{'action':'csv','csv':'%s'}".formatted(csv(from, to))));
    }

    private JsonNode results(String operation) {
        return root.get(SELF + "/operations/" + operation + "/results").json();
    }

    private long count(String filter) {
        return root.get(SELF + "/user-counts?filter=" + filter)
                .json()
                .path("total")
                .asLong();
    }

    @Test
    void aCancelledChangeStopsAndItsRetryGoesOnWithTheRest() {
        create(root, 0, 350);
        String id = start(root, ADD_DATA);
        AtomicBoolean cancelled = new AtomicBoolean();

        run(user -> {
            if (user.equals("u250") && !cancelled.getAndSet(true)) {
                assertThat(root.post(SELF + "/operations/" + id + ":cancel", "{}")
                                .status())
                        .isEqualTo(200);
            }
        });

        assertThat(results(id).at("/operation/state").asString()).isEqualTo("Cancelled");
        assertThat(results(id).path("waiting").asInt()).isEqualTo(150);
        assertThat(count("dataLimitBytes=15")).isEqualTo(200);
        root.patch(USERS + "/u300", json("{'note':'written while the change waits'}"));

        root.post(SELF + "/operations/" + id + ":retry", "{}");
        run(_ -> {});

        assertThat(results(id).at("/operation/result").asString()).isEqualTo("350 changed, 0 unchanged, 0 refused");
        assertThat(count("dataLimitBytes=15")).isEqualTo(350);
    }

    @Test
    void anotherTermGoesOnAndARepeatedRequestStartsNothing() {
        create(root, 0, 350);
        TestApiClient once = root.with("Request-Id", "once");
        String id = start(once, ADD_DATA);
        AtomicBoolean elected = new AtomicBoolean();

        run(user -> {
            if (user.equals("u150") && !elected.getAndSet(true)) {
                engine.newTerm();
            }
        });
        assertThat(results(id).path("waiting").asInt()).isBetween(1, 250);
        assertThat(start(once, ADD_DATA)).isEqualTo(id);
        run(_ -> {});

        assertThat(results(id).at("/operation/state").asString()).isEqualTo("Succeeded");
        assertThat(count("dataLimitBytes=15")).isEqualTo(350);
    }

    @Test
    void aUserWhoWasWrittenAfterThePreviewIsRefusedAndNamed() {
        create(root, 0, 1100);
        JsonNode preview = root.post(BULK + "&plan=true", json(ADD_DATA)).json();
        root.patch(USERS + "/u007", json("{'note':'meanwhile'}"));

        String id = start(root, ADD_DATA.replace("'body'", "'revision':%s,'body'".formatted(preview.path("revision"))));
        run(_ -> {});

        assertThat(preview.path("changed").asInt()).isEqualTo(1000);
        assertThat(preview.path("waiting").asInt()).isEqualTo(100);
        assertThat(results(id).path("changed").asInt()).isEqualTo(1099);
        assertThat(results(id).path("items").findValuesAsString("name")).containsExactly("u007");
        assertThat(results(id).at("/items/0/problem/code").asString()).isEqualTo("revision_mismatch");
    }

    @Test
    void aFileInPartsIsImportedOnlyIfAllOfItArrivesAndRepeatsNoName() {
        String part = "{'action':'csv','csv':'%s',%s}";
        String lost = start(root, part.formatted(csv(0, 3), "'more':true"));
        run(_ -> {});
        String repeating = start(root, part.formatted(csv(0, 3), "'more':true"));
        start(root, part.formatted(csv(2, 5), "'operation':'" + repeating + "'"));
        run(_ -> {});

        assertThat(results(lost).at("/operation/result").asString()).contains("never arrived");
        assertThat(results(repeating).at("/operation/result").asString()).contains("has the name 'u002' twice");
        assertThat(root.post(BULK, json(part.formatted(csv(3, 5), "'operation':'" + lost + "'")))
                        .code())
                .isEqualTo("ended");
        assertThat(count("name~u")).isZero();

        String complete = start(root, part.formatted(csv(0, 3), "'more':true"));
        start(root, part.formatted(csv(3, 5), "'operation':'" + complete + "'"));
        run(_ -> {});

        assertThat(count("name~u")).isEqualTo(5);
    }

    @Test
    void aResellersOperationHasTheirRightsAndOnlyTheySeeIt() {
        TestApiClient rita = reseller("rita");
        TestApiClient rob = reseller("rob");
        create(rob, 0, 1);
        String id =
                start(rita, "{'action':'csv','csv':'%s'}".formatted(csv(0, 120).replace(",10", ",20")));
        String path = SELF + "/operations/" + id;

        assertThat(rob.get(SELF + "/operations").json().path("items")).isEmpty();
        assertThat(List.of(
                        rob.get(path + "/results"), rob.post(path + ":cancel", "{}"), rob.post(path + ":retry", "{}")))
                .allMatch(answer -> answer.status() == 404);
        assertThat(rita.post(path + ":cancel", "{}").status()).isEqualTo(200);
        engine.settle();
        assertThat(rita.post(path + ":retry", "{}").status()).isEqualTo(200);
        run(_ -> {});

        assertThat(rita.get(path + "/results").json().path("items").findValuesAsString("name"))
                .containsExactly("u000");
        assertThat(count("ownerName=rita,dataLimitBytes=20")).isEqualTo(119);
        assertThat(count("ownerName=rob,dataLimitBytes=10")).isEqualTo(1);
    }

    private TestApiClient reseller(String name) {
        new ResourceSeeder(fixture.store).create(name, new AdminSpec(AccessRole.RESELLER, "", false));
        var made = root.post("/v1/tokens", json("{'name':'%s','owner':'%1$s','role':'reseller'}".formatted(name)));
        return nobody.with(
                "Authorization", "Bearer " + made.json().path("token").asString());
    }

    @Test
    void aSmallChangeNeedsNoOperationAndADeletedOperationLeavesNoRows() {
        create(root, 0, 150);
        assertThat(root.post(BULK, json(ADD_DATA.replace("name~u", "name~u00")))
                        .json()
                        .path("changed")
                        .asInt())
                .isEqualTo(10);
        assertThat(engine.resources().list(CoreKinds.OPERATION)).isEmpty();
        String id = start(root, ADD_DATA);
        engine.settle();

        engine.seed.commit(new TransactionBuilder(engine.store.view())
                .delete(engine.resources().require(CoreKinds.OPERATION, id)));
        engine.pass(Duration.ofSeconds(2));

        assertThat(engine.store.view().list(BulkQueue.PREFIX)).isEmpty();
    }
}
