package dev.covey.master.cluster.notifications;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.wiring.CurrentFindings;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.EventSpec;
import dev.covey.model.cluster.EventSpec.Severity;
import dev.covey.runtime.control.EngineFixture;
import dev.covey.runtime.resource.TransactionBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class WebhookControllerTest {

    private final EngineFixture bench = new EngineFixture(NotificationController.webhook());
    private int events;

    private void happens(Severity severity, String text) {
        String id = "%012x-%04x".formatted(bench.time.now().toEpochMilli(), events++);
        bench.seed.commit(new TransactionBuilder(bench.store.view())
                .event(id, bench.time.now(), new EventSpec(severity, "test", "", text)));
        bench.settle();
    }

    private void isSetUp() {
        bench.seed.cluster("c");
        bench.seed.create("pager", AlarmReceiver.webhook("{}"));
        bench.settle();
    }

    private WebhookMessage last() {
        return ((WebhookEffect) bench.started.getLast().effect()).message();
    }

    private void taken() {
        bench.started.getLast().end().complete("HTTP status 204");
        bench.settle();
    }

    private void failed() {
        bench.started
                .getLast()
                .end()
                .completeExceptionally(new ProblemException(new Problem.Failed("webhook_failed", "no route")));
        bench.settle();
    }

    private List<String> texts() {
        return bench.started.stream()
                .map(s -> ((WebhookEffect) s.effect()).message().event().text())
                .toList();
    }

    @Test
    void eventsAreDeliveredOneByOneInOrder() {
        happens(Severity.ALARM, "before it was set up");
        isSetUp();
        happens(Severity.NOTICE, "a notice");
        happens(Severity.WARNING, "first");
        happens(Severity.ALARM, "second");
        assertThat(bench.started).isEmpty();
        bench.pass(NotificationController.SETTLED.plusSeconds(1));
        assertThat(texts()).containsExactly("first");
        taken();
        bench.pass(Duration.ofSeconds(1));
        assertThat(texts()).containsExactly("first", "second");
        taken();
        bench.pass(Duration.ofHours(1));
        assertThat(bench.started).hasSize(2);
    }

    @Test
    void aFailedDeliveryIsRetriedWithBackoff() {
        isSetUp();
        happens(Severity.ALARM, "node x is lost");
        bench.pass(NotificationController.SETTLED.plusSeconds(1));
        failed();
        bench.pass(Duration.ofSeconds(11));
        assertThat(bench.started).hasSize(2);
        failed();
        bench.pass(Duration.ofSeconds(50));
        assertThat(bench.started).hasSize(2);
        bench.pass(Duration.ofSeconds(11));
        assertThat(bench.started).hasSize(3);
        assertThat(CurrentFindings.types(bench, "webhook_")).containsExactly("webhook_failed");
        taken();
        bench.pass(Duration.ofHours(1));
        assertThat(texts()).containsOnly("node x is lost").hasSize(3);
        assertThat(CurrentFindings.types(bench, "webhook_")).isEmpty();
    }

    @Test
    void aReceiverThatStaysBusyGetsItsPausesAndIsReported() {
        isSetUp();
        happens(Severity.ALARM, "node x is lost");
        bench.pass(NotificationController.SETTLED.plusSeconds(1));
        for (int attempt = 1; attempt <= 2; attempt++) {
            bench.started
                    .getLast()
                    .end()
                    .completeExceptionally(
                            new ProblemException(new Problem.Unavailable("busy", Duration.ofSeconds(90))));
            bench.settle().pass(Duration.ofSeconds(88));
            assertThat(bench.started).hasSize(attempt);
            assertThat(CurrentFindings.types(bench, "webhook_")).hasSize(attempt - 1);
            bench.pass(Duration.ofSeconds(3));
        }
        assertThat(bench.started).hasSize(3);
    }

    @Test
    void aChangeOfTheWebhookEndsTheBackoffOnce() {
        isSetUp();
        happens(Severity.ALARM, "node x is lost");
        bench.pass(NotificationController.SETTLED.plusSeconds(1));
        failed();

        bench.seed.change(CoreKinds.WEBHOOK, "pager", _ -> AlarmReceiver.webhook("{'audit': true}"));
        bench.settle();
        assertThat(bench.started).hasSize(2);

        failed();
        bench.pass(Duration.ofSeconds(50));
        assertThat(bench.started).hasSize(2);
    }

    @Test
    void theNextLeaderRepeatsAnUnconfirmedDelivery() {
        isSetUp();
        happens(Severity.ALARM, "node x is lost");
        bench.pass(NotificationController.SETTLED.plusSeconds(1));
        WebhookMessage first = last();
        bench.newTerm();
        assertThat(bench.started).hasSize(2);
        assertThat(last()).isEqualTo(first);
        taken();
        bench.newTerm();
        assertThat(bench.started).hasSize(2);
    }

    private List<String> sentTo(String webhook) {
        return bench.started.stream()
                .map(started -> (WebhookEffect) started.effect())
                .filter(effect -> effect.webhook().equals(webhook))
                .map(effect -> effect.message().event().reason())
                .toList();
    }

    @Test
    void aWebhookThatFailsHoldsUpNoOtherAndIsReportedToTheOthers() {
        isSetUp();
        bench.seed.create("chat", AlarmReceiver.webhook("{'types': ['webhook_*']}"));
        bench.seed.create("shop", AlarmReceiver.webhook("{'events': false, 'users': true}"));
        bench.settle();
        happens(Severity.ALARM, "node x is lost");
        bench.pass(NotificationController.SETTLED.plusSeconds(1));
        failed();
        assertThat(CurrentFindings.of(bench, "webhook_"))
                .containsExactly("webhook_failed: Cannot deliver an event to webhook 'pager'. no route.");
        bench.seed.commit(new TransactionBuilder(bench.store.view())
                .event("zz", bench.time.now(), new EventSpec(Severity.WARNING, "webhook_failed", "", "It fails.")));
        bench.pass(NotificationController.SETTLED.plusSeconds(1));
        assertThat(sentTo("pager")).containsExactly("test");
        assertThat(sentTo("chat")).containsExactly("webhook_failed");
        assertThat(sentTo("shop")).isEmpty();

        assertThat(NotificationController.failures(bench.resources()))
                .containsOnly(Map.entry(List.of("webhook", "pager"), 1), Map.entry(List.of("webhook", "chat"), 0));

        bench.seed.commit(new TransactionBuilder(bench.store.view())
                .delete(bench.resources().require(CoreKinds.WEBHOOK, "pager")));
        assertThat(NotificationController.failures(bench.settle().resources()))
                .containsOnlyKeys(List.of(List.of("webhook", "chat")));
    }
}
