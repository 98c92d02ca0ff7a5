package dev.covey.master.guests.instances.tasks;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.covey.master.guests.instances.InstanceFailure;
import dev.covey.master.wiring.ApiFixture;
import dev.covey.master.wiring.TestApiClient;
import dev.covey.model.Key;
import dev.covey.model.ResourceMeta;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceClass;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.LaunchSettings;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.model.json.Json;
import dev.covey.runtime.resource.ResourceSeeder;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.wire.v1.NodeReply;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class InstanceConsoleTest {

    private static final String BLOG = "/v1/clusters/self/instances/blog";

    private final ApiFixture fixture = new ApiFixture();
    private final TestApiClient root = fixture.start().root();

    @BeforeEach
    void place() {
        InstanceSpec spec = new WorkerInstanceSpec(
                "i",
                "f",
                true,
                List.of(),
                Map.of(),
                List.of(),
                InstanceSpec.Placement.NONE,
                InstanceClass.KEEP,
                LaunchSettings.NONE);
        TransactionBuilder builder = new TransactionBuilder(fixture.store.view());
        builder.create(ResourceMeta.first("b1", "blog", fixture.time.instant()), spec);
        builder.create(ResourceMeta.first("b2", "nowhere", fixture.time.instant()), spec);
        builder.status(new Key(GuestKinds.INSTANCE, "b1"), new InstanceStatus(InstanceStatus.State.RUNNING, "w1", ""));
        new ResourceSeeder(fixture.store).commit(builder);
    }

    @AfterEach
    void stop() {
        fixture.close();
    }

    private static NodeReply.Builder output(String text) {
        return NodeReply.newBuilder().setOutput(ByteString.copyFromUtf8(text));
    }

    @Test
    void aLogIsStreamedToItsEnd() {
        fixture.worker.says = _ -> List.of(output("hi"), NodeReply.newBuilder().setExitCode(0));
        TestApiClient.Answer log = root.get(BLOG + "/log?lines=5");
        assertThat(log.text()).contains("event: output\ndata: {\"data\":\"aGk=\"}", "event: end");
        assertThat(fixture.worker.asked.getFirst().getReadLog().getLines()).isEqualTo(5);
        assertThat(fixture.worker.asked.getFirst().getInstance()).isEqualTo("b1");
    }

    @Test
    void aWorkersFailureIsReturnedAtOnce() {
        fixture.worker.says = _ -> List.of(NodeReply.newBuilder().setFailure("It is stopped: start it."));
        TestApiClient.Answer restart = root.post(BLOG + ":restart", "{}");
        assertThat(restart.status()).isEqualTo(502);
        assertThat(restart.text()).contains("It is stopped: start it.");
    }

    @Test
    void aLostWorkerConnectionEndsTheLogWithAReason() {
        fixture.worker.says = _ -> List.of(output("hi"));
        assertThat(root.get(BLOG + "/log").text()).contains("event: failure", "connection to its worker was lost");
    }

    @Test
    void aCommandIsRecordedWithoutItsArguments() {
        fixture.worker.says = _ -> List.of(NodeReply.newBuilder().setExitCode(3));
        TestApiClient.Answer run = root.post(BLOG + "/commands", "{\"command\":[\"login\",\"hush\"]}");
        assertThat(run.text()).contains("event: begun", "{\"code\":3}");
        assertThat(root.get("/v1/clusters/self/events").text())
                .contains("runs login in instance 'blog'")
                .doesNotContain("hush");
    }

    @Test
    void aContainerHasNoConsole() {
        assertThat(root.post(BLOG + "/console", "{\"type\":\"serial\"}").code()).isEqualTo("not_a_machine");
        assertThat(root.post(BLOG + "/console", "{\"type\":\"qmp\"}").status()).isEqualTo(400);
        assertThat(fixture.worker.asked).isEmpty();
    }

    @Test
    void badInputIsRefused() {
        for (String bad : List.of(
                "{}",
                "{\"command\":[]}",
                "{\"command\":[\"a\"],\"columns\":0,\"rows\":5}",
                "{\"command\":[\"a\\u0000\"]}",
                "{\"commands\":[]}")) {
            assertThat(root.post(BLOG + "/commands", bad).status()).as(bad).isEqualTo(400);
        }
        assertThat(root.get(BLOG + "/log?lines=many").status()).isEqualTo(400);
        assertThat(root.get(BLOG.replace("blog", "nowhere") + "/log").code()).isEqualTo("not_placed");
        assertThat(root.post(BLOG + "/commands/none", "{\"input\":\"\"}").status())
                .isEqualTo(404);
        assertThat(fixture.worker.asked).isEmpty();
    }

    private void recordFailure(String id, String name) {
        var failure = new InstanceFailure(id, name, "web", "w1", "one", "Code 1.", fixture.time.instant());
        new ResourceSeeder(fixture.store)
                .commit(new TransactionBuilder(fixture.store.view())
                        .put(InstanceFailure.PREFIX + id, Json.bytes(failure)));
    }

    @Test
    void theReasonOfAFailureIsShownEvenWithoutItsLog() {
        recordFailure("g1", "gone");
        fixture.worker.says = _ -> List.of(NodeReply.newBuilder().setFailure("No log."));
        assertThat(root.get("/v1/clusters/self/instance-failures").text()).contains("Code 1.");
        assertThat(root.get(BLOG.replace("blog", "gone") + "/log").text()).contains("Code 1.", "No log.");
        assertThat(root.get(BLOG.replace("blog", "never") + "/log").status()).isEqualTo(404);
    }

    @Test
    void anExistingInstanceHidesAFailedOneOfItsNameUnlessThatIsRequested() {
        assertThat(root.get(BLOG + "/log?failed=true").code()).isEqualTo("not_failed");
        recordFailure("b0", "blog");
        fixture.worker.says = _ -> List.of(output("hi"), NodeReply.newBuilder().setExitCode(0));
        assertThat(root.get(BLOG + "/log").text()).doesNotContain("event: errors");
        assertThat(root.get(BLOG + "/log?failed=true").text()).contains("event: errors", "aGk=");
        assertThat(fixture.worker.asked).extracting(each -> each.getInstance()).containsExactly("b1", "b0");
    }
}
