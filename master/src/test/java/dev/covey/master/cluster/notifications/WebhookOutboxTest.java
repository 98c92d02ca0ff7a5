package dev.covey.master.cluster.notifications;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.model.SealedSecret;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.EventSpec;
import dev.covey.model.cluster.OwnClusterSpec;
import dev.covey.model.cluster.WebhookSettings;
import dev.covey.runtime.control.EngineFixture;
import dev.covey.runtime.resource.TransactionBuilder;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class WebhookOutboxTest {

    private final EngineFixture bench = new EngineFixture(new OutboxController());

    @Test
    void aBacklogIsBoundedAndEndsWithTheWebhook() {
        var webhook = new WebhookSettings(
                "example.org", new SealedSecret("x"), EventSpec.Severity.ALARM, false, Optional.of(true));
        bench.seed.create("c", OwnClusterSpec.initial("").withWebhook(Optional.of(webhook)));
        var event = new EventSpec(EventSpec.Severity.NOTICE, "user_expired", "", "Expired.");
        for (int first = 0; first <= OutboxController.MAX_MESSAGES; first += 500) {
            TransactionBuilder builder = new TransactionBuilder(bench.store.view());
            IntStream.range(first, first + 500)
                    .forEach(n ->
                            WebhookOutbox.add(builder, new WebhookMessage("%05d".formatted(n), Instant.EPOCH, event)));
            bench.seed.commit(builder);
        }
        bench.settle().newTerm();

        assertThat(bench.started)
                .extracting(each -> each.effect().id())
                .containsExactly("webhook 00500", "webhook 00500");
        assertThat(bench.resources().list(CoreKinds.EVENT))
                .extracting(each -> each.spec().reason())
                .containsExactly("user_events_dropped");

        bench.seed.change(CoreKinds.OWN_CLUSTER, "c", spec -> spec.withWebhook(Optional.empty()));
        bench.started.getLast().end().completeExceptionally(new IOException("refused"));
        assertThat(bench.settle().store.view().list(WebhookOutbox.PREFIX)).isEmpty();
    }
}
