package dev.covey.master.cluster.notifications;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.wiring.CurrentFindings;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.cluster.EventSpec;
import dev.covey.model.cluster.EventSpec.Severity;
import dev.covey.runtime.control.EngineFixture;
import dev.covey.runtime.resource.TransactionBuilder;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class AlarmsControllerTest {
    private static final NotificationChannel.Pacing PACING = NotificationChannel.MAIL.pacing();

    private final EngineFixture bench = new EngineFixture(NotificationController.mail());
    private int events;

    private void happens(Severity severity, String text) {
        String id = "%012x-%04x".formatted(bench.time.now().toEpochMilli(), events++);
        bench.seed.commit(new TransactionBuilder(bench.store.view())
                .event(id, bench.time.now(), new EventSpec(severity, "test", "", text)));
        bench.settle();
    }

    private void mailIsSetUp() {
        bench.seed.cluster("c").mail("c", "ops@example.org");
        bench.settle();
    }

    private EmailMessage last() {
        return ((MailEffect) bench.started.getLast().effect()).letter();
    }

    private void sent() {
        bench.started.getLast().end().complete("250 queued");
        bench.settle();
    }

    private void failed() {
        bench.started
                .getLast()
                .end()
                .completeExceptionally(new ProblemException(new Problem.Failed("mail_failed", "no route")));
        bench.settle();
    }

    private List<String> findings() {
        return CurrentFindings.of(bench, "mail_failed");
    }

    @Test
    void aBurstOfAlarmsIsOneEmailAndTheNextWaitsForTheMinimumInterval() {
        happens(Severity.ALARM, "before mail was set up");
        mailIsSetUp();
        happens(Severity.WARNING, "a warning");
        bench.pass(PACING.batchDelay().plusSeconds(1));
        assertThat(bench.started).isEmpty();

        for (int i = 0; i < 70; i++) {
            happens(Severity.ALARM, "node %d is lost".formatted(i));
        }
        bench.pass(PACING.batchDelay().plusSeconds(1));
        assertThat(bench.started).hasSize(1);
        assertThat(last().subject()).contains("70 alarms");
        assertThat(last().text())
                .contains("node 0 is lost", "node 49 is lost", "and 20 more")
                .doesNotContain("before", "warning", "node 50 ");
        happens(Severity.ALARM, "while it was under way");
        sent();

        happens(Severity.ALARM, "soon after");
        bench.pass(PACING.minInterval().minusSeconds(5));
        assertThat(bench.started).hasSize(1);
        bench.pass(Duration.ofSeconds(6));
        assertThat(bench.started).hasSize(2);
        assertThat(last().text()).contains("under way", "soon after").doesNotContain("node 0");
        sent();
        bench.pass(PACING.minInterval().multipliedBy(2));
        assertThat(bench.started).hasSize(2);
    }

    @Test
    void theNextLeaderResendsAnEmailWithAnUnknownOutcome() {
        mailIsSetUp();
        happens(Severity.ALARM, "node x is lost");
        bench.pass(PACING.batchDelay().plusSeconds(1));
        EmailMessage first = last();
        assertThat(first.subject()).isEqualTo("Covey 'c': node x is lost");
        happens(Severity.ALARM, "another");
        bench.newTerm();
        assertThat(bench.started).hasSize(2);
        assertThat(last()).isEqualTo(first);
        sent();
        bench.newTerm();
        assertThat(bench.started).hasSize(2);
    }

    @Test
    void correctedMailSettingsEndTheBackoff() {
        mailIsSetUp();
        happens(Severity.ALARM, "node x is lost");
        bench.pass(PACING.batchDelay().plusSeconds(1));
        failed();
        assertThat(bench.started).hasSize(1);

        bench.seed.mail("c", "pager@example.org");
        bench.settle();

        assertThat(bench.started).hasSize(2);
    }

    @Test
    void aFailedEmailIsRetriedAndReportedOnce() {
        mailIsSetUp();
        happens(Severity.ALARM, "node x is lost");
        bench.pass(PACING.batchDelay().plusSeconds(1));
        for (int i = 1; i <= 3; i++) {
            assertThat(bench.started).hasSize(i);
            failed();
            bench.pass(PACING.retryDelays().getFirst().plusSeconds(1));
        }
        assertThat(findings()).containsExactly("mail_failed: Alarms cannot be mailed. no route.");
        assertThat(last().text()).contains("node x is lost");
        sent();
    }
}
