package dev.covey.master.elastic.autoscaler;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.model.elastic.ScalingPolicy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;

/** Each case is judged every ten seconds, as a cluster is. */
final class AutoscalerTest {

    private static final Duration STEP = Duration.ofSeconds(10);
    private static final Duration LONG_AGO = Duration.ofDays(1);
    private static final ScalingPolicy USUAL = new ScalingPolicy(1, 10, 0.7, 0.2);

    /** What instances do if there is so much work; none can do more than all of its own. */
    private static List<LoadSample> steady(double work, int size) {
        List<LoadSample> history = new ArrayList<>();
        for (Duration ago = Autoscaler.WINDOW; !ago.isNegative(); ago = ago.minus(STEP)) {
            history.add(new LoadSample(ago, Math.min(work, size), size, 0));
        }
        return history;
    }

    private static int decide(ScalingPolicy policy, int size, List<LoadSample> history) {
        return new Autoscaler(policy).decide(size, history, LONG_AGO).size();
    }

    @RepeatedTest(200)
    void atConstantLoadTheSizeConvergesWithoutOscillating(RepetitionInfo info) {
        Random random = new Random(info.getCurrentRepetition());
        double grow = 0.05 + random.nextDouble() * 0.95;
        int least = 1 + random.nextInt(10);
        ScalingPolicy policy =
                new ScalingPolicy(least, least + random.nextInt(50), grow, random.nextDouble() * grow * 0.99);
        double work = random.nextDouble() * policy.maxSize();
        int size = policy.clamp(1 + random.nextInt(60));
        int turned = 0;
        int way = 0;
        for (int step = 0; step < 200; step++) {
            int next = decide(policy, size, steady(work, size));
            assertThat(next).isBetween(policy.minSize(), policy.maxSize());
            turned += way * (next - size) < 0 ? 1 : 0;
            way = next == size ? way : next - size;
            size = next;
        }
        assertThat(turned).as("turns with %s and %f of work", policy, work).isZero();
        assertThat(decide(policy, size, steady(work, size))).isEqualTo(size);
    }

    @RepeatedTest(50)
    void moreLoadNeverMeansFewerInstances(RepetitionInfo info) {
        Random random = new Random(info.getCurrentRepetition());
        int size = 1 + random.nextInt(10);
        double work = random.nextDouble() * size;
        int with = decide(USUAL, size, steady(work, size));
        assertThat(decide(USUAL, size, steady(work + random.nextDouble(), size)))
                .isGreaterThanOrEqualTo(with);
    }

    @Test
    void aScaleOutReachesTheSizeThatTheLoadNeeds() {
        assertThat(decide(USUAL, 2, steady(1.8, 2))).isEqualTo(4);
    }

    @Test
    void thirtySecondsOfHighLoadTriggerAScaleOut() {
        List<LoadSample> rising = steady(0.2, 2).subList(0, 28);
        rising.add(new LoadSample(Duration.ofSeconds(20), 1.9, 2, 0));
        rising.add(new LoadSample(Duration.ofSeconds(10), 1.9, 2, 0));
        rising.add(new LoadSample(Duration.ZERO, 1.9, 2, 0));
        assertThat(decide(USUAL, 2, rising)).isGreaterThan(2);
    }

    @Test
    void saturationTriggersAnImmediateScaleOut() {
        List<LoadSample> rush = steady(0.2, 2).subList(0, 30);
        rush.add(new LoadSample(Duration.ZERO, 2, 2, 0));
        assertThat(decide(USUAL, 2, rush)).isEqualTo(4);
        rush.set(30, new LoadSample(Duration.ZERO, 1.6, 2, 0));
        assertThat(decide(USUAL, 2, rush)).isEqualTo(2);
    }

    @Test
    void aPeakWithinFiveMinutesKeepsInstances() {
        List<LoadSample> history = new ArrayList<>(steady(0.3, 6));
        history.set(10, new LoadSample(history.get(10).ago(), 3, 6, 0));
        assertThat(decide(USUAL, 6, history)).isEqualTo(6);
    }

    @Test
    void instancesWithoutMetricsNeverTriggerAScaleIn() {
        List<LoadSample> history = steady(0.1, 4).stream()
                .map(l -> new LoadSample(l.ago(), l.work(), 2, 2))
                .toList();
        assertThat(decide(new ScalingPolicy(2, 10, 0.7, 0.2), 3, history)).isEqualTo(3);
        assertThat(decide(USUAL, 4, List.of())).isEqualTo(4);
    }

    @Test
    void aScaleInIsGradualAndHappensAtMostOnceAMinute() {
        Autoscaler autoscaler = new Autoscaler(USUAL);
        assertThat(autoscaler.decide(10, steady(0.5, 10), LONG_AGO).size()).isEqualTo(8);
        assertThat(autoscaler.decide(8, steady(0.5, 8), Duration.ofSeconds(50)).size())
                .isEqualTo(8);
    }

    @Test
    void changedBoundsApplyAtOnce() {
        assertThat(decide(new ScalingPolicy(5, 9, 0.7, 0.2), 2, List.of())).isEqualTo(5);
        assertThat(decide(new ScalingPolicy(1, 1, 0.7, 0.2), 2, List.of())).isEqualTo(1);
    }
}
