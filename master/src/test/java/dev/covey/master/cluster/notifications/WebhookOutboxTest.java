package dev.covey.master.cluster.notifications;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.EventSpec;
import dev.covey.runtime.control.EngineFixture;
import dev.covey.runtime.resource.TransactionBuilder;
import java.io.IOException;
import java.time.Instant;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class WebhookOutboxTest {

    private final EngineFixture bench = new EngineFixture(new OutboxController());

    @Test
    void aBacklogIsBoundedAndEndsWithTheWebhook() {
        bench.seed.cluster("c").create("shop", AlarmReceiver.webhook("{'users': true}"));
        bench.seed.create("bot", AlarmReceiver.webhook("{'users': true, 'types': ['user_limited']}"));
        var event = new EventSpec(EventSpec.Severity.NOTICE, "user_expired", "", "Expired.");
        for (int first = 0; first <= OutboxController.MAX_MESSAGES; first += 500) {
            TransactionBuilder builder = new TransactionBuilder(bench.store.view());
            IntStream.range(first, first + 500)
                    .forEach(n -> WebhookOutbox.add(
                            builder, bench.resources(), new WebhookMessage("%05d".formatted(n), Instant.EPOCH, event)));
            bench.seed.commit(builder);
        }
        bench.settle().newTerm();

        assertThat(bench.started)
                .extracting(each -> each.effect().id())
                .containsExactly("webhook shop 00500", "webhook shop 00500");
        assertThat(bench.resources().list(CoreKinds.EVENT))
                .extracting(each -> each.spec().reason())
                .containsExactly("user_events_dropped");

        bench.seed.commit(new TransactionBuilder(bench.store.view())
                .delete(bench.resources().require(CoreKinds.WEBHOOK, "shop")));
        bench.started.getLast().end().completeExceptionally(new IOException("refused"));
        assertThat(bench.settle().store.view().list(WebhookOutbox.PREFIX)).isEmpty();
        assertThat(bench.store.view().list(OutboxController.CURSORS)).isEmpty();
    }
}
