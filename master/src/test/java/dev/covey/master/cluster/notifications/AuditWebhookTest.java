package dev.covey.master.cluster.notifications;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.model.cluster.AuditSpec;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.EventSpec;
import dev.covey.model.cluster.EventSpec.Severity;
import dev.covey.runtime.control.EngineFixture;
import dev.covey.runtime.resource.TransactionBuilder;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class AuditWebhookTest {
    private final EngineFixture bench = new EngineFixture(NotificationController.audit());

    private void setUp(boolean audit) {
        bench.seed.change(CoreKinds.WEBHOOK, "siem", _ -> AlarmReceiver.webhook("{'audit': %s}".formatted(audit)));
        bench.settle();
    }

    private void audited(String action) {
        Instant now = bench.time.now();
        bench.seed.commit(new TransactionBuilder(bench.store.view())
                .audit(
                        "%012x-0".formatted(now.toEpochMilli()),
                        now,
                        new AuditSpec("admin:anna", action, "user/1", "name ben")));
        bench.pass(Duration.ofSeconds(3));
    }

    @Test
    void entriesAreSentInOrderFromWhenThatIsTurnedOn() {
        bench.seed.cluster("c").create("siem", AlarmReceiver.webhook("{}"));
        setUp(false);
        audited("user.create");
        setUp(true);
        audited("user.update");
        audited("user.delete");
        bench.started.getLast().end().complete("HTTP status 204");
        bench.pass(Duration.ofSeconds(1));

        assertThat(bench.started)
                .extracting(
                        started -> ((WebhookEffect) started.effect()).message().event())
                .containsExactly(
                        new EventSpec(Severity.NOTICE, "audit.user.update", "user/1", "admin:anna: name ben"),
                        new EventSpec(Severity.NOTICE, "audit.user.delete", "user/1", "admin:anna: name ben"));
    }
}
