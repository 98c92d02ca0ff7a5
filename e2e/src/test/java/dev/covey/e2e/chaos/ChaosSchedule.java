package dev.covey.e2e.chaos;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Makes rounds. The steps of a round overlap, and the cluster must recover before the next round begins. */
final class ChaosSchedule {
    private static final Pattern STEP = Pattern.compile("([a-z-]+)(?::([a-z0-9]+))?(?:@([0-9]{1,3}))?");
    private static final int MAX_DELAY_SECONDS = 10;

    private final List<ChaosStep> steps;
    private final Random random;
    private final List<ChaosStep> unused = new ArrayList<>();

    ChaosSchedule(List<ChaosStep> steps, long seed) {
        this.steps = steps;
        this.random = new Random(seed);
    }

    /** Draws a round. Each step leads a round before any leads a second one, and half of the rounds have two steps. */
    List<ScheduledStep> next() {
        if (unused.isEmpty()) {
            unused.addAll(steps);
            Collections.shuffle(unused, random);
        }
        ChaosStep first = unused.removeLast();
        List<ChaosStep> partners = steps.stream()
                .filter(each -> !each.equals(first) && each.kind().mayOverlap(first.kind()))
                .toList();
        ScheduledStep leading = new ScheduledStep(first, target(first), 0);
        if (partners.isEmpty() || random.nextBoolean()) {
            return List.of(leading);
        }
        ChaosStep second = partners.get(random.nextInt(partners.size()));
        return List.of(leading, new ScheduledStep(second, target(second), random.nextInt(MAX_DELAY_SECONDS + 1)));
    }

    /** Reads rounds such as {@code kill:active+rollout@3,reboot}. The seed chooses the targets that are left out. */
    List<List<ScheduledStep>> parse(String text) {
        return Stream.of(text.split(",", -1))
                .map(round ->
                        Stream.of(round.split("\\+", -1)).map(this::parseStep).toList())
                .toList();
    }

    /** Writes rounds as {@link #parse} reads them. */
    static String format(List<List<ScheduledStep>> rounds) {
        return rounds.stream()
                .map(round -> round.stream().map(ScheduledStep::toString).collect(Collectors.joining("+")))
                .collect(Collectors.joining(","));
    }

    private ScheduledStep parseStep(String text) {
        Matcher parts = STEP.matcher(text);
        ChaosStep step = steps.stream()
                .filter(each -> parts.matches() && each.name().equals(parts.group(1)))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("There is no step '%s'. Choose from %s."
                        .formatted(text, steps.stream().map(ChaosStep::name).toList())));
        String target = parts.group(2) == null ? target(step) : parts.group(2);
        if (!target.isEmpty() && !step.targets().contains(target)) {
            throw new IllegalArgumentException(
                    "The step '%s' cannot act on '%s'. Choose from %s.".formatted(step.name(), target, step.targets()));
        }
        return new ScheduledStep(step, target, parts.group(3) == null ? 0 : Integer.parseInt(parts.group(3)));
    }

    private String target(ChaosStep step) {
        return step.targets().isEmpty()
                ? ""
                : step.targets().get(random.nextInt(step.targets().size()));
    }
}
