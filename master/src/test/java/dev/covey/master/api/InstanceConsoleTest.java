package dev.covey.master.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.covey.master.rows.InstanceFailure;
import dev.covey.model.ContainerSpec;
import dev.covey.model.InstanceClass;
import dev.covey.model.InstanceSpec;
import dev.covey.model.InstanceStatus;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.ResourceMeta;
import dev.covey.model.LaunchSettings;
import dev.covey.model.json.Json;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.resource.ResourceSeeder;
import dev.covey.wire.v1.Said;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class InstanceConsoleTest {

    private static final String BLOG = "/v1/clusters/self/instances/blog";

    private final Rig rig = new Rig();
    private final Caller root = rig.start().root();

    @BeforeEach
    void place() {
        InstanceSpec spec =
                new ContainerSpec(
                        "i",
                        "f",
                        true,
                        List.of(),
                        Map.of(),
                        List.of(),
                        InstanceSpec.Placement.NONE,
                        InstanceClass.KEEP,
                        LaunchSettings.NONE);
        TransactionBuilder builder = new TransactionBuilder(rig.store.view());
        builder.create(ResourceMeta.first("b1", "blog", rig.time.instant()), spec);
        builder.create(ResourceMeta.first("b2", "nowhere", rig.time.instant()), spec);
        builder.status(
                new Key(Kind.INSTANCE, "b1"),
                new InstanceStatus(InstanceStatus.State.RUNNING, "w1", ""));
        new ResourceSeeder(rig.store).commit(builder);
    }

    @AfterEach
    void stop() {
        rig.close();
    }

    private static Said.Builder output(String text) {
        return Said.newBuilder().setOutput(ByteString.copyFromUtf8(text));
    }

    @Test
    void aLogIsPassedOnToItsEnd() {
        rig.worker.says = _ -> List.of(output("hi"), Said.newBuilder().setExitCode(0));
        Caller.Answer log = root.get(BLOG + "/log?lines=5");
        assertThat(log.text()).contains("event: output\ndata: {\"data\":\"aGk=\"}", "event: end");
        assertThat(rig.worker.asked.getFirst().getReadLog().getLines()).isEqualTo(5);
        assertThat(rig.worker.asked.getFirst().getInstance()).isEqualTo("b1");
    }

    @Test
    void whatAWorkerCannotDoIsSaidAtOnce() {
        rig.worker.says = _ -> List.of(Said.newBuilder().setFailure("It is stopped: start it."));
        Caller.Answer restart = root.post(BLOG + ":restart", "{}");
        assertThat(restart.status()).isEqualTo(502);
        assertThat(restart.text()).contains("It is stopped: start it.");
    }

    @Test
    void aWorkerThatFallsSilentEndsTheLogWithAReason() {
        rig.worker.says = _ -> List.of(output("hi"));
        assertThat(root.get(BLOG + "/log").text())
                .contains("event: failure", "connection to its worker was lost");
    }

    @Test
    void aCommandIsNotedWithoutItsArguments() {
        rig.worker.says = _ -> List.of(Said.newBuilder().setExitCode(3));
        Caller.Answer run = root.post(BLOG + "/commands", "{\"command\":[\"login\",\"hush\"]}");
        assertThat(run.text()).contains("event: begun", "{\"code\":3}");
        assertThat(root.get("/v1/clusters/self/events").text())
                .contains("runs login in instance 'blog'")
                .doesNotContain("hush");
    }

    @Test
    void badInputIsRefused() {
        for (String bad :
                List.of(
                        "{}",
                        "{\"command\":[]}",
                        "{\"command\":[\"a\"],\"columns\":0,\"rows\":5}",
                        "{\"command\":[\"a\\u0000\"]}",
                        "{\"commands\":[]}")) {
            assertThat(root.post(BLOG + "/commands", bad).status()).as(bad).isEqualTo(400);
        }
        assertThat(root.get(BLOG + "/log?lines=many").status()).isEqualTo(400);
        assertThat(root.get(BLOG.replace("blog", "nowhere") + "/log").code())
                .isEqualTo("not_placed");
        assertThat(root.post(BLOG + "/commands/none", "{\"input\":\"\"}").status()).isEqualTo(404);
        assertThat(rig.worker.asked).isEmpty();
    }

    private void recordFailure(String id, String name) {
        var failure =
                new InstanceFailure(id, name, "web", "w1", "one", "Code 1.", rig.time.instant());
        new ResourceSeeder(rig.store)
                .commit(
                        new TransactionBuilder(rig.store.view())
                                .put(InstanceFailure.PREFIX + id, Json.bytes(failure)));
    }

    @Test
    void theReasonOfAFailureIsShownEvenWithoutItsLog() {
        recordFailure("g1", "gone");
        rig.worker.says = _ -> List.of(Said.newBuilder().setFailure("No log."));
        assertThat(root.get("/v1/clusters/self/instance-failures").text()).contains("Code 1.");
        assertThat(root.get(BLOG.replace("blog", "gone") + "/log").text())
                .contains("Code 1.", "No log.");
        assertThat(root.get(BLOG.replace("blog", "never") + "/log").status()).isEqualTo(404);
    }

    @Test
    void anExistingInstanceHidesAFailedOneOfItsNameUnlessThatIsRequested() {
        assertThat(root.get(BLOG + "/log?failed=true").code()).isEqualTo("not_failed");
        recordFailure("b0", "blog");
        rig.worker.says = _ -> List.of(output("hi"), Said.newBuilder().setExitCode(0));
        assertThat(root.get(BLOG + "/log").text()).doesNotContain("event: errors");
        assertThat(root.get(BLOG + "/log?failed=true").text()).contains("event: errors", "aGk=");
        assertThat(rig.worker.asked)
                .extracting(each -> each.getInstance())
                .containsExactly("b1", "b0");
    }
}
