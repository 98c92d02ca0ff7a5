package dev.covey.master.cluster.notifications;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.SealedSecret;
import dev.covey.model.cluster.ClusterStatus;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.MailSettings;
import dev.covey.model.cluster.OwnClusterSpec;
import dev.covey.runtime.resource.ResourceSeeder;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.memory.MemoryStore;
import dev.covey.runtime.task.TaskRunner;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class EmailSenderTest {

    private final TaskRunner tasks = new TaskRunner("post");
    private final MemoryStore store = MemoryStore.single("m1");
    private final FakeMailServer server = new FakeMailServer("127.0.0.1");

    @AfterEach
    void stop() {
        tasks.close();
        server.close();
    }

    private Resource<OwnClusterSpec, ClusterStatus> cluster() {
        MailSettings settings = new MailSettings(
                "127.0.0.1",
                server.port(),
                MailSettings.Security.NONE,
                "covey",
                Optional.of(ResourceSeeder.sealed("correct horse")),
                "covey@example.org",
                List.of("ops@example.org"),
                Optional.empty());
        new ResourceSeeder(store)
                .cluster("c")
                .change(CoreKinds.OWN_CLUSTER, "c", spec -> spec.with(Optional.of(settings)));
        return new Resources(store.view()).require(CoreKinds.OWN_CLUSTER, "c");
    }

    private String send(Duration bound) throws InterruptedException {
        SealedSecret code = ResourceSeeder.sealed("12345678");
        EmailMessage message =
                new EmailMessage("x", Instant.EPOCH, "x", "The code:", Optional.of(new EmailMessage.Code("row", code)));
        return new EmailSender((_, secret) -> ResourceSeeder.open(secret), tasks, bound).send(cluster(), message);
    }

    @Test
    void aSealedCodeIsDecryptedIntoTheEmail() throws InterruptedException {
        server.answers.put("EHLO", "250 AUTH PLAIN");
        assertThat(send(Duration.ofSeconds(30))).contains("queued");
        assertThat(server.taken.take()).contains("The code:\n\n    12345678\n");
    }

    @Test
    void anUnresponsiveServerTimesOut() {
        server.answers.put("", "");
        ProblemException late = catchThrowableOfType(ProblemException.class, () -> send(Duration.ofSeconds(1)));
        assertThat(late.problem().message()).contains("within 1 s", "has not answered");
    }
}
