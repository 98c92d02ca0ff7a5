package dev.covey.master.platform.health;

import dev.covey.model.DisplayNames;
import dev.covey.model.cluster.EventSpec;
import dev.covey.model.cluster.HealthCondition;
import dev.covey.model.cluster.HealthCondition.Impact;
import dev.covey.runtime.resource.Resources;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Turns findings into conditions, and decides what is announced. It remembers only what is not worth a write: a new
 * active master begins the delays again. For one thread.
 */
public final class ConditionTracker {
    /** A condition that returns within this time has not ended. */
    private static final Duration CALM = Duration.ofSeconds(10);

    /** The same for one that keeps coming and going. */
    private static final Duration CALM_IF_FLAPPING = Duration.ofMinutes(5);

    private static final Duration FLAPPING_WINDOW = Duration.ofMinutes(15);
    private static final int FLAPPING_FROM = 3;

    /** A condition shares an alarm that began this close to it, and delays the end of that alarm by no more. */
    private static final Duration SAME_INCIDENT = Duration.ofMinutes(2);

    /** Workloads that fail for the same cause within this time share an alarm. */
    private static final Duration SIMULTANEOUS = Duration.ofSeconds(15);

    private static final int MAX_TEXT = 600;

    private record Announcement(String row, String cause, Instant at) {}

    private final FindingStreaks found = new FindingStreaks();
    private final FindingStreaks unplanned = new FindingStreaks();
    private final List<Announcement> announcements = new ArrayList<>();

    /**
     * The result of one pass.
     *
     * @param rows all conditions by their rows, each after those that can explain it
     * @param events what the change of a row announces, by that row
     * @param waiting whether time alone may change the result soon
     */
    public record Outcome(Map<String, StoredCondition> rows, Map<String, EventSpec> events, boolean waiting) {
        /** Returns the present conditions, worst first. */
        public List<HealthCondition> conditions() {
            return StoredCondition.present(rows.values());
        }
    }

    /** Returns the next conditions, given the stored ones. A finding must come after those that can explain it. */
    public Outcome track(Resources resources, List<HealthFinding> findings, Instant now) {
        found.expire(now);
        unplanned.expire(now);
        announcements.removeIf(each -> isApart(each.at(), now, FLAPPING_WINDOW));
        return new Pass(StoredCondition.read(resources, StoredCondition.PREFIX), now).run(findings);
    }

    /** An administrator can set cluster time back. */
    private static boolean isApart(Instant one, Instant other, Duration time) {
        return Duration.between(one, other).abs().compareTo(time) >= 0;
    }

    private final class Pass {
        private final Map<String, StoredCondition> before;
        private final Instant now;
        private final Map<String, StoredCondition> rows = new LinkedHashMap<>();
        private final Map<String, EventSpec> events = new HashMap<>();

        /** The rows of the conditions that have an alarm of their own, by their type and cause. */
        private final Map<List<String>, List<String>> alarmsByCause = new HashMap<>();

        private boolean waiting;

        Pass(Map<String, StoredCondition> before, Instant now) {
            this.before = before;
            this.now = now;
        }

        Outcome run(List<HealthFinding> findings) {
            findings.stream()
                    .filter(finding -> !rows.containsKey(finding.row()))
                    .forEach(this::admit);
            Map<String, List<HealthCondition>> followers = rows.entrySet().stream()
                    .filter(each -> !each.getValue().announcer().equals(each.getKey()))
                    .collect(Collectors.groupingBy(
                            each -> each.getValue().announcer(),
                            Collectors.mapping(each -> each.getValue().condition(), Collectors.toList())));
            Map<String, Impact> worst = rows.values().stream()
                    .map(StoredCondition::condition)
                    .collect(Collectors.toMap(
                            HealthCondition::subject,
                            HealthCondition::impact,
                            BinaryOperator.maxBy(Comparator.naturalOrder())));
            rows.forEach((row, each) -> {
                if (each.announcer().equals(row) && !wasAnnounced(row)) {
                    announce(row, each.condition(), followers.getOrDefault(row, List.of()));
                }
            });
            before.forEach((row, old) -> {
                // A warning that has turned into something worse is not over.
                boolean superseded = old.condition().impact() == Impact.WARNING
                        && worst.getOrDefault(old.condition().subject(), Impact.ADVICE)
                                        .compareTo(Impact.WARNING)
                                > 0;
                if (!rows.containsKey(row) && wasAnnounced(row) && !superseded) {
                    end(row, old, followers.containsKey(row));
                }
            });
            return new Outcome(rows, events, waiting);
        }

        private boolean wasAnnounced(String row) {
            return before.containsKey(row) && before.get(row).announcer().equals(row);
        }

        private void admit(HealthFinding finding) {
            String row = finding.row();
            Optional<StoredCondition> old = Optional.ofNullable(before.get(row));
            Instant first = found.extend(row, now);
            Instant since = old.map(each -> each.condition().since()).orElse(first);
            boolean expected = !isApart(since, now, finding.expectation().limit);
            Duration delay = finding.type().delay();
            boolean confirmed = old.filter(each -> !each.condition().planned()).isPresent()
                    || (!expected && isApart(unplanned.extend(row, now), now, delay));
            waiting |= !confirmed && !expected;
            boolean shownAsPlanned = expected
                    && finding.expectation() != HealthFinding.Expectation.FIRST_START
                    && isApart(since, now, delay);
            if (confirmed || shownAsPlanned || old.isPresent()) {
                HealthCondition condition = condition(finding, since, !confirmed);
                String announcer = confirmed ? announcer(finding, condition) : "";
                rows.put(
                        row,
                        new StoredCondition(condition, announcer, finding.type().endCode(), Optional.empty()));
                if (announcer.equals(row) && sharesAlarms(finding)) {
                    alarmsByCause
                            .computeIfAbsent(List.of(condition.type(), condition.cause()), _ -> new ArrayList<>())
                            .add(row);
                }
            }
        }

        private static HealthCondition condition(HealthFinding finding, Instant since, boolean planned) {
            return new HealthCondition(
                    finding.type().code(),
                    finding.type().impact(),
                    finding.subject().toString(),
                    finding.name(),
                    since,
                    DisplayNames.abbreviated(finding.message(), MAX_TEXT),
                    DisplayNames.abbreviated(finding.cause(), MAX_TEXT),
                    finding.remedy(),
                    planned);
        }

        /** Nothing explains the failure of a node, so each has an alarm of its own. */
        private static boolean sharesAlarms(HealthFinding finding) {
            return !finding.explanations().isEmpty();
        }

        private String announcer(HealthFinding finding, HealthCondition condition) {
            String row = finding.row();
            if (condition.impact().severity().isEmpty()) {
                return "";
            }
            String old = before.containsKey(row) ? before.get(row).announcer() : "";
            if (wasAnnounced(old)) {
                return old;
            }
            Stream<String> explaining = finding.explanations().stream()
                    .flatMap(other -> Stream.ofNullable(rows.getOrDefault(other, before.get(other))))
                    .filter(other -> !other.announcer().isEmpty()
                            && (rows.containsKey(other.announcer()) || wasAnnounced(other.announcer()))
                            && !isApart(other.condition().since(), condition.since(), SAME_INCIDENT)
                            && other.endedAt()
                                    .filter(condition.since()::isAfter)
                                    .isEmpty())
                    .map(StoredCondition::announcer);
            Stream<String> alike =
                    alarmsByCause.getOrDefault(List.of(condition.type(), condition.cause()), List.of()).stream()
                            .filter(other -> !isApart(
                                    Objects.requireNonNull(rows.get(other))
                                            .condition()
                                            .since(),
                                    condition.since(),
                                    SIMULTANEOUS));
            // What has outlasted the alarm that it shared needs one of its own.
            return Stream.concat(explaining.filter(_ -> old.isEmpty()), alike)
                    .findFirst()
                    .orElse(row);
        }

        private void announce(String row, HealthCondition condition, List<HealthCondition> followers) {
            announcements.add(new Announcement(row, condition.cause(), now));
            List<String> names = followers.stream()
                    .map(HealthCondition::name)
                    .filter(name -> !name.equals(condition.name()))
                    .distinct()
                    .toList();
            String others = names.isEmpty()
                    ? ""
                    : " It also affects '%s'%s."
                            .formatted(
                                    names.getFirst(),
                                    names.size() > 1 ? " and %d more".formatted(names.size() - 1) : "");
            events.put(
                    row,
                    new EventSpec(
                            condition.impact().severity().orElseThrow(),
                            condition.type(),
                            condition.subject(),
                            condition.text() + others));
        }

        private void end(String row, StoredCondition old, boolean hasFollowers) {
            HealthCondition condition = old.condition();
            Instant endedAt = old.endedAt().orElse(now);
            boolean flapping = isFlapping(row);
            boolean held = hasFollowers && !isApart(endedAt, now, SAME_INCIDENT);
            if (held || !isApart(endedAt, now, flapping ? CALM_IF_FLAPPING : CALM)) {
                rows.put(row, old.withEndedAt(Optional.of(endedAt)));
                waiting |= !flapping;
                return;
            }
            Duration lasted = Duration.between(condition.since(), endedAt).abs();
            events.put(
                    row,
                    new EventSpec(
                            EventSpec.Severity.NOTICE,
                            old.endCode(),
                            condition.subject(),
                            "Resolved after %s: %s".formatted(shown(lasted), condition.message()),
                            condition
                                    .impact()
                                    .severity()
                                    .map(severity -> new EventSpec.Resolved(severity, condition.type()))));
        }

        private boolean isFlapping(String row) {
            return announcements.stream()
                    .filter(each -> each.row().equals(row))
                    .collect(Collectors.groupingBy(Announcement::cause, Collectors.counting()))
                    .values()
                    .stream()
                    .anyMatch(times -> times >= FLAPPING_FROM);
        }

        private static String shown(Duration time) {
            if (time.toMinutes() < 2) {
                return time.toSeconds() + " s";
            }
            return time.toHours() < 2 ? time.toMinutes() + " min" : time.toHours() + " h";
        }
    }
}
