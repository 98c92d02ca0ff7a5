package dev.covey.e2e.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ChaosScheduleTest {
    private static final List<ChaosStep> STEPS = ChaosStep.all();

    private static List<List<ScheduledStep>> draw(long seed, int rounds) {
        return Stream.generate(new ChaosSchedule(STEPS, seed)::next)
                .limit(rounds)
                .toList();
    }

    @Test
    void aSeedAlwaysDrawsTheSameRounds() {
        assertThat(draw(7, 50)).isEqualTo(draw(7, 50)).isNotEqualTo(draw(8, 50));
    }

    @Test
    void everyStepLeadsARoundBeforeAnyLeadsASecond() {
        assertThat(draw(1, STEPS.size()))
                .extracting(round -> round.getFirst().step())
                .containsExactlyInAnyOrderElementsOf(STEPS);
    }

    @Test
    void stepsOverlapButNeverTwoKindsOfMaintenance() {
        List<List<StepKind>> pairs = draw(1, 20_000).stream()
                .filter(round -> round.size() == 2)
                .map(round -> round.stream().map(each -> each.step().kind()).toList())
                .toList();

        assertThat(pairs)
                .contains(
                        List.of(StepKind.MAINTENANCE, StepKind.POWER_CUT),
                        List.of(StepKind.PARTITION, StepKind.AGENT_FAULT))
                .allMatch(
                        pair -> pair.contains(StepKind.CHANGE) || pair.stream().anyMatch(StepKind::isFault))
                .noneMatch(pair -> pair.contains(StepKind.RESTORE));
    }

    @Test
    void thePrintedStepsRepeatARunUnderAnySeed() {
        List<List<ScheduledStep>> rounds = draw(3, 100);

        assertThat(new ChaosSchedule(STEPS, 4).parse(ChaosSchedule.format(rounds)))
                .isEqualTo(rounds);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "explode", "kill,", "kill:nobody", "rollout:w1", "kill@soon"})
    void aWrongStepIsRefusedWithTheChoices(String text) {
        assertThatThrownBy(() -> new ChaosSchedule(STEPS, 1).parse(text)).hasMessageContaining("Choose from");
    }
}
