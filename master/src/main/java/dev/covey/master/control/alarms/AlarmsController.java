package dev.covey.master.control.alarms;

import dev.covey.master.mail.MailEffect;
import dev.covey.model.ClusterStatus;
import dev.covey.model.EventSpec;
import dev.covey.model.EventSpec.Severity;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.NoStatus;
import dev.covey.model.OwnClusterSpec;
import dev.covey.model.Resource;
import dev.covey.model.Type;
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
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Emails alarms to the administrators. Alarms raised before mail was configured are skipped. Uses a
 * single key.
 */
public final class AlarmsController implements Controller {
    /** Delay after the first alarm, so that related alarms share an email. */
    static final Duration GATHERED = Duration.ofSeconds(10);

    /** Minimum event age; newer events may still be committed out of order. */
    private static final Duration SETTLED = Duration.ofSeconds(2);

    /** Read limit, larger than the number of retained events. */
    private static final int MOST_EVENTS = 4_000;

    /** Minimum interval between emails. */
    static final Duration REST = Duration.ofMinutes(15);

    static final Duration AGAIN_AFTER_FAILURE = Duration.ofMinutes(5);

    private static final String ROW = "e/alarms";
    private static final String EVENTS = Key.specPrefix(Kind.EVENT);

    @Override
    public String name() {
        return "alarms";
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
        Optional<Resource<OwnClusterSpec, ClusterStatus>> cluster =
                new Resources(situation.glance())
                        .ownCluster()
                        .filter(c -> c.spec().mail().isPresent());
        if (cluster.isEmpty()) {
            return row.isEmpty()
                    ? Plan.NOTHING
                    : Plan.of(situation.draft().delete(ROW), "alarms are mailed no longer");
        }
        return row.map(r -> Json.read(r.value(), Round.class))
                .map(round -> plan(round, cluster.get(), situation))
                .orElseGet(() -> write(begun(situation), situation, "alarms are mailed"));
    }

    /** Returns a cursor positioned at the newest event. */
    private static Round begun(Situation situation) {
        List<Row> events = situation.glance().list(EVENTS);
        String newest = events.isEmpty() ? EVENTS : events.getLast().key();
        return new Round(newest, "", "", situation.time(), false);
    }

    private static Plan plan(
            Round round, Resource<OwnClusterSpec, ClusterStatus> cluster, Situation situation) {
        if (round.isUnderWay()) {
            return goOn(round, cluster, situation);
        }
        List<Resource<EventSpec, NoStatus>> alarms = alarms(round, situation);
        if (alarms.isEmpty()) {
            return Plan.NOTHING;
        }
        Instant due = alarms.getFirst().meta().createdAt().plus(GATHERED);
        Instant from = due.isAfter(round.restsUntil()) ? due : round.restsUntil();
        if (situation.time().isBefore(from)) {
            return Plan.later(Duration.between(situation.time(), from).plusMillis(1));
        }
        Instant settled = situation.time().minus(SETTLED);
        String last =
                alarms.stream()
                        .filter(alarm -> !alarm.meta().createdAt().isAfter(settled))
                        .map(alarm -> alarm.key().specRow())
                        .max(Comparator.naturalOrder())
                        .orElseThrow();
        Round next = round.sending(last, situation.epoch());
        return write(next, situation, alarms.size() + " alarms are to be mailed")
                .with(letter(next, cluster, situation));
    }

    private static Plan goOn(
            Round round, Resource<OwnClusterSpec, ClusterStatus> cluster, Situation situation) {
        for (News news : situation.news()) {
            if (news instanceof News.Done) {
                return write(
                        round.sent(situation.time().plus(REST)), situation, "alarms were mailed");
            }
            if (news instanceof News.Failed(var _, var problem)) {
                return failed(round, problem.message(), situation);
            }
        }
        MailEffect letter = letter(round, cluster, situation);
        return round.epoch().equals(situation.epoch())
                ? Plan.NOTHING.with(letter)
                : write(
                                round.sending(round.sending(), situation.epoch()),
                                situation,
                                "alarms are mailed again: whether they were is not known")
                        .with(letter);
    }

    /** Records a failure. Consecutive failures emit one event. */
    private static Plan failed(Round round, String why, Situation situation) {
        Draft draft = situation.draft();
        draft.put(ROW, Json.bytes(round.failed(situation.time().plus(AGAIN_AFTER_FAILURE))));
        if (!round.failing()) {
            String text = "Alarms cannot be mailed. " + why;
            situation.event(draft, new EventSpec(Severity.WARNING, "mail_failed", "", text));
        }
        return Plan.of(draft, "alarms could not be mailed").lookingAgain(AGAIN_AFTER_FAILURE);
    }

    private static Plan write(Round round, Situation situation, String why) {
        return Plan.of(situation.draft().put(ROW, Json.bytes(round)), why);
    }

    /** Returns unsent alarms, oldest first; while an email is in flight, only those in it. */
    private static List<Resource<EventSpec, NoStatus>> alarms(Round round, Situation situation) {
        Resources resources = new Resources(situation.glance());
        return situation.glance().list(EVENTS, round.mailed(), MOST_EVENTS).stream()
                .filter(row -> !round.isUnderWay() || row.key().compareTo(round.sending()) <= 0)
                .flatMap(row -> resources.get(Type.EVENT, row.id()).stream())
                .filter(event -> event.spec().severity() == Severity.ALARM)
                .toList();
    }

    private static MailEffect letter(
            Round round, Resource<OwnClusterSpec, ClusterStatus> cluster, Situation situation) {
        return new MailEffect(ROW, Digest.of(alarms(round, situation), cluster));
    }
}
