package dev.covey.master.control.webhook;

import dev.covey.master.webhook.Message;
import dev.covey.master.webhook.WebhookEffect;
import dev.covey.model.EventSpec;
import dev.covey.model.EventSpec.Severity;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.model.Type;
import dev.covey.model.WebhookSettings;
import dev.covey.model.json.Json;
import dev.covey.runtime.control.Controller;
import dev.covey.runtime.control.News;
import dev.covey.runtime.control.Output;
import dev.covey.runtime.control.Plan;
import dev.covey.runtime.control.Situation;
import dev.covey.runtime.resource.Draft;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.Row;
import dev.covey.runtime.store.RowChange;
import dev.covey.runtime.store.View;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Delivers events to the cluster's webhook. Its one key stands for all of them. What happened
 * before it was set up is not told.
 */
public final class WebhookController implements Controller {

    /** Minimum event age; newer events may still be committed out of order. */
    static final Duration SETTLED = Duration.ofSeconds(2);

    /** Read limit, larger than the number of retained events. */
    private static final int MOST_EVENTS = 4_000;

    /** Events with this reason are never delivered, to avoid a feedback loop. */
    private static final String FAILED = "webhook_failed";

    private static final String ROW = "e/webhook";
    private static final String EVENTS = Key.specPrefix(Kind.EVENT);

    @Override
    public String name() {
        return "webhook";
    }

    @Override
    public Set<String> inputs() {
        return Set.of(EVENTS, Key.specPrefix(Kind.CLUSTER));
    }

    @Override
    public Set<Output> outputs() {
        return Set.of(Output.rows(ROW));
    }

    @Override
    public Collection<String> keys(View view) {
        return List.of(ROW);
    }

    @Override
    public Collection<String> touched(RowChange change, View view) {
        return List.of(ROW);
    }

    @Override
    public Plan reconcile(String key, Situation situation) {
        Optional<Row> row = situation.view().get(ROW);
        Optional<WebhookSettings> settings =
                new Resources(situation.glance()).ownCluster().flatMap(c -> c.spec().webhook());
        if (settings.isEmpty()) {
            return row.isEmpty()
                    ? Plan.NOTHING
                    : Plan.of(situation.draft().delete(ROW), "the webhook is disabled");
        }
        return row.map(r -> Json.read(r.value(), Progress.class))
                .map(
                        progress ->
                                progress.isUnderWay()
                                        ? goOn(progress, situation)
                                        : next(progress, settings.get().severity(), situation))
                .orElseGet(() -> write(begun(situation), situation, "the webhook is enabled"));
    }

    /** Returns a cursor positioned at the newest event. */
    private static Progress begun(Situation situation) {
        List<Row> events = situation.glance().list(EVENTS);
        String newest = events.isEmpty() ? EVENTS : events.getLast().key();
        return new Progress(newest, "", "", 0, situation.time());
    }

    private static Plan next(Progress progress, Severity least, Situation situation) {
        Resources resources = new Resources(situation.glance());
        Optional<Resource<EventSpec, NoStatus>> event =
                situation.glance().list(EVENTS, progress.told(), MOST_EVENTS).stream()
                        .flatMap(row -> resources.get(Type.EVENT, row.id()).stream())
                        .filter(e -> e.spec().severity().compareTo(least) >= 0)
                        .filter(e -> !e.spec().reason().equals(FAILED))
                        .findFirst();
        if (event.isEmpty()) {
            return Plan.NOTHING;
        }
        Instant settled = event.get().meta().createdAt().plus(SETTLED);
        Instant due = settled.isAfter(progress.notBefore()) ? settled : progress.notBefore();
        if (situation.time().isBefore(due)) {
            return Plan.later(Duration.between(situation.time(), due).plusMillis(1));
        }
        Progress telling = progress.telling(event.get().key().specRow(), situation.epoch());
        return write(telling, situation, "delivering an event")
                .with(new WebhookEffect(ROW, Message.of(event.get())));
    }

    private static Plan goOn(Progress progress, Situation situation) {
        for (News news : situation.news()) {
            if (news instanceof News.Done) {
                return passed(progress, situation, "an event was delivered");
            }
            if (news instanceof News.Failed(var _, var problem)) {
                return failed(progress, problem.message(), situation);
            }
        }
        Optional<WebhookEffect> message =
                situation
                        .glance()
                        .get(progress.telling())
                        .flatMap(row -> new Resources(situation.glance()).get(Type.EVENT, row.id()))
                        .map(event -> new WebhookEffect(ROW, Message.of(event)));
        if (message.isEmpty()) {
            return passed(progress, situation, "an event was pruned before delivery");
        }
        return progress.epoch().equals(situation.epoch())
                ? Plan.NOTHING.with(message.get())
                : write(
                                progress.telling(progress.telling(), situation.epoch()),
                                situation,
                                "redelivering an event with an unknown outcome")
                        .with(message.get());
    }

    /** Advances the cursor and checks for more events immediately. */
    private static Plan passed(Progress progress, Situation situation, String why) {
        return write(progress.taken(situation.time()), situation, why)
                .lookingAgain(Duration.ofMillis(1));
    }

    /** Records a failure. Consecutive failures emit one event. */
    private static Plan failed(Progress progress, String why, Situation situation) {
        Progress next = progress.failed(situation.time());
        Draft draft = situation.draft();
        draft.put(ROW, Json.bytes(next));
        if (progress.failures() == 0) {
            String text = "Cannot deliver an event to the webhook. " + why;
            situation.event(draft, new EventSpec(Severity.WARNING, FAILED, "", text));
        }
        return Plan.of(draft, "an event could not be delivered")
                .lookingAgain(Duration.between(situation.time(), next.notBefore()));
    }

    private static Plan write(Progress progress, Situation situation, String why) {
        return Plan.of(situation.draft().put(ROW, Json.bytes(progress)), why);
    }
}
