package dev.covey.e2e.acceptance.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.acceptance.VpnTestCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.awaitility.core.ConditionTimeoutException;

/** Applies some breakages at once, repairs them, and compares the probes with the status, the pager and the console. */
final class BreakageRound {
    private static final Duration ALARM_WITHIN = Duration.ofMinutes(1);
    private static final Duration RECOVERY = Duration.ofMinutes(3);
    static final String HEADINGS = row("BREAKAGE", "PROBE", "STATUS", "CONSOLE", "ALARM", "REPAIRED", "MESSAGE");

    private final HealthLab lab;
    private final List<ClusterBreakage> breakages;
    private final List<String> disagreements = new ArrayList<>();

    /** What each side says at one time. */
    private record Views(Set<ClusterBreakage> failing, String status, String console) {}

    BreakageRound(HealthLab lab, List<ClusterBreakage> breakages) {
        this.lab = lab;
        this.breakages = breakages;
    }

    private static String row(Object... cells) {
        return "%-40s %-6s %-9s %-8s %-6s %-9s %s".formatted(cells);
    }

    /** Prints a row for each breakage, and fails if anything disagrees. */
    void run(String screenshot) {
        VpnTestCluster.until("all works", () -> failing().isEmpty() && isActive());
        lab.pager.alarms().forEach(alarm -> disagreements.add("Planned work has raised: " + alarm.text()));
        lab.pager.clear();
        Map<ClusterBreakage, Instant> begun = new LinkedHashMap<>();
        Views broken;
        try {
            for (ClusterBreakage each : breakages) {
                damage(each).ifPresent(at -> begun.put(each, at));
            }
            awaitAtMost(
                    ALARM_WITHIN.plusSeconds(30),
                    () -> begun.keySet().stream()
                            .allMatch(each -> !alarmsOf(each).isEmpty()));
            broken = views(screenshot);
        } finally {
            begun.keySet().forEach(each -> each.repair().run());
        }
        awaitAtMost(
                RECOVERY,
                () -> isActive()
                        && lab.pager.alarms().stream().allMatch(alarm -> endsOf(alarm) > 0)
                        && failing().isEmpty());
        Views repaired = views("repaired");
        begun.forEach((each, at) -> System.out.println(compare(each, at, broken, repaired)));
        lab.pager.alarms().stream()
                .filter(alarm -> breakages.stream().noneMatch(each -> each.isNamedIn(alarm.text())))
                .forEach(alarm -> disagreements.add("Nothing explains the alarm: " + alarm.text()));
        List<WebhookPager.PagerMessage> messages = lab.pager.messages();
        lab.pager.clear();
        assertThat(disagreements)
                .as(
                        "%s%n%s%n%s",
                        broken.status(),
                        repaired.status(),
                        messages.stream().map(Object::toString).collect(Collectors.joining("\n")))
                .isEmpty();
    }

    /** A breakage that cannot be applied fails the round, but does not hide the others' rows. */
    private Optional<Instant> damage(ClusterBreakage breakage) {
        try {
            breakage.damage().run();
            return Optional.of(Instant.now());
        } catch (IllegalStateException e) {
            disagreements.add(breakage.name() + " was not applied: " + e.getMessage());
            System.out.println(disagreements.getLast());
            return Optional.empty();
        }
    }

    private String compare(ClusterBreakage each, Instant at, Views broken, Views repaired) {
        List<WebhookPager.PagerMessage> alarms = alarmsOf(each);
        Optional<WebhookPager.PagerMessage> alarm = alarms.stream().findFirst();
        Optional<Duration> delay = alarm.map(first -> Duration.between(at, first.at()));
        String text = alarm.map(WebhookPager.PagerMessage::text).orElse("");
        require(each, alarms.size() == 1, alarms.size() + " alarms");
        require(each, Pattern.compile(each.cause()).matcher(text).find(), "the alarm does not name the cause");
        require(each, delay.filter(time -> time.compareTo(ALARM_WITHIN) <= 0).isPresent(), "no alarm within a minute");
        boolean over = !repaired.failing().contains(each)
                && !repaired.status().contains("Degraded")
                && !each.isNamedIn(repaired.console())
                && alarm.filter(first -> endsOf(first) == 1).isPresent();
        return row(
                each.name(),
                require(each, broken.failing().contains(each), "the probe passes") ? "fails" : "PASSES",
                require(
                                each,
                                broken.status().contains("Degraded") && each.isNamedIn(broken.status()),
                                "the status is silent")
                        ? "Degraded"
                        : "SILENT",
                require(each, each.isNamedIn(broken.console()), "the console is silent") ? "fault" : "SILENT",
                delay.map(time -> Math.max(0, time.toSeconds()) + " s").orElse("NONE"),
                require(each, over, "it is not over for all") ? "all agree" : "NO",
                text);
    }

    private boolean require(ClusterBreakage breakage, boolean holds, String otherwise) {
        if (!holds) {
            disagreements.add(breakage.name() + ": " + otherwise);
        }
        return holds;
    }

    private List<WebhookPager.PagerMessage> alarmsOf(ClusterBreakage breakage) {
        return lab.pager.alarms().stream()
                .filter(alarm -> breakage.isNamedIn(alarm.text()))
                .toList();
    }

    private long endsOf(WebhookPager.PagerMessage alarm) {
        return lab.pager.messages().stream()
                .filter(message -> message.ends(alarm))
                .count();
    }

    private Set<ClusterBreakage> failing() {
        return breakages.stream()
                .gather(Gatherers.mapConcurrent(
                        breakages.size(),
                        each -> Optional.of(each).filter(_ -> !each.works().getAsBoolean())))
                .flatMap(Optional::stream)
                .collect(Collectors.toSet());
    }

    private boolean isActive() {
        return TestMachines.answer(lab.one, "/v1/clusters/self")
                .at("/status/state")
                .asString()
                .equals("Active");
    }

    private Views views(String screenshot) {
        return new Views(
                failing(),
                lab.machines.tried(lab.one, "status"),
                lab.browse("faults", Map.of("COVEY_SCREENSHOT", screenshot)));
    }

    /** The table says what has not happened in time. */
    private static void awaitAtMost(Duration bound, Callable<Boolean> condition) {
        try {
            VpnTestCluster.until("the round goes on", bound, condition);
        } catch (ConditionTimeoutException _) {
            System.out.println("waited in vain for " + bound);
        }
    }
}
