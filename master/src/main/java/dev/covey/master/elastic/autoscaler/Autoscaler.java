package dev.covey.master.elastic.autoscaler;

import dev.covey.model.PluralForms;
import dev.covey.model.elastic.ScalingPolicy;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/**
 * Computes the desired size of an elastic cluster from its load. Pure: the same history gives the same answer.
 *
 * <p>A cluster's scale-in and scale-out thresholds form a band. The autoscaler chooses a size that puts the utilization
 * in the middle of the band, so that a change does not trigger either threshold. At constant load it therefore does not
 * oscillate.
 *
 * <p>Scale-in follows the Horizontal Pod Autoscaler of Kubernetes: the highest size that was needed within the last
 * five minutes counts. As in Azure's scale sets, the remaining instances must be able to carry the load.
 */
public record Autoscaler(ScalingPolicy scale) {

    /** The stabilization window: how much load history is considered. */
    public static final Duration WINDOW = Duration.ofMinutes(5);

    private static final Duration RECENT = Duration.ofSeconds(30);
    private static final int MIN_POINTS = 2;

    /** Utilization at which scaling skips averaging, like Knative's panic mode. */
    private static final double PANIC_THRESHOLD = 0.95;

    private static final Duration BETWEEN_REMOVALS = Duration.ofMinutes(1);
    private static final int AT_LEAST_MORE = 4;
    private static final int REMOVED_AT_ONCE = 5;

    /** Up to this size, only the scale-in threshold triggers a scale-in. */
    private static final int FEW = 3;

    private static final double CLEARLY = 0.95;

    /**
     * A scaling decision.
     *
     * @param size desired number of instances
     * @param why one sentence, also when nothing changes
     */
    public record Decision(int size, String why) {}

    /** Returns the target utilization, between the two thresholds. */
    double targetUtilization() {
        double low = Math.max(scale.scaleInThreshold(), scale.scaleOutThreshold() / 2);
        return (scale.scaleOutThreshold() + low) / 2;
    }

    /**
     * Computes the desired size.
     *
     * @param size current desired size
     * @param history the last five minutes, oldest first
     * @param sinceShrunk time since the last scale-in
     */
    public Decision decide(int size, List<LoadSample> history, Duration sinceShrunk) {
        int within = scale.clamp(size);
        if (within != size) {
            return new Decision(
                    within, "Its size must be between %d and %d.".formatted(scale.minSize(), scale.maxSize()));
        }
        List<LoadSample> recent = recent(history);
        double heard = recent.stream().mapToInt(LoadSample::heard).sum();
        double silent = recent.stream().mapToInt(LoadSample::silent).sum();
        if (recent.isEmpty() || heard < silent) {
            return new Decision(size, "There are not enough load metrics yet.");
        }
        double share = recent.stream().mapToDouble(LoadSample::work).sum() / heard;
        return share > scale.scaleOutThreshold()
                ? scaleOut(size, share, recent)
                : scaleIn(size, share, history, sinceShrunk);
    }

    /** Returns the last 30 seconds of samples, or only the latest during a spike. */
    private List<LoadSample> recent(List<LoadSample> history) {
        List<LoadSample> recent =
                history.stream().filter(l -> l.ago().compareTo(RECENT) <= 0).toList();
        boolean spike = !recent.isEmpty()
                && recent.getLast().heard() > recent.getLast().silent()
                && recent.getLast().share() >= Math.min(PANIC_THRESHOLD, 2 * targetUtilization());
        if (spike) {
            return List.of(recent.getLast());
        }
        return recent.size() < MIN_POINTS ? List.of() : recent;
    }

    private Decision scaleOut(int size, double share, List<LoadSample> recent) {
        double work = recent.stream().mapToDouble(LoadSample::work).average().orElse(0);
        int most = size + Math.max(AT_LEAST_MORE, size);
        int wanted = scale.clamp(Math.clamp(needed(work), size, most));
        String busy =
                "Its instances are %s busy, more than %s".formatted(percent(share), percent(scale.scaleOutThreshold()));
        return wanted > size
                ? new Decision(wanted, busy + ".")
                : new Decision(
                        size,
                        size == scale.maxSize()
                                ? busy + "; it is at its maximum size."
                                : busy + "; more are starting.");
    }

    private Decision scaleIn(int size, double share, List<LoadSample> history, Duration sinceShrunk) {
        if (history.stream().anyMatch(load -> load.waiting() > 0 && load.ago().compareTo(BETWEEN_REMOVALS) <= 0)) {
            return new Decision(size, "Requests are waiting in its instances.");
        }
        int needed =
                scale.clamp(history.stream().mapToInt(this::neededThen).max().orElse(size));
        double work = history.getLast().work() + history.getLast().silent() * targetUtilization();
        boolean spare = size > FEW && work / (size - 1) < targetUtilization() * CLEARLY;
        if (needed >= size || !(share < scale.scaleInThreshold() || spare)) {
            return new Decision(size, "Its instances are %s busy.".formatted(percent(share)));
        }
        if (history.getFirst().ago().compareTo(WINDOW.minus(RECENT)) < 0
                || sinceShrunk.compareTo(BETWEEN_REMOVALS) < 0) {
            return new Decision(
                    size, "Its instances are %s busy; it will scale in if that lasts.".formatted(percent(share)));
        }
        int next = Math.max(needed, size - Math.max(1, size / REMOVED_AT_ONCE));
        return new Decision(
                next, "For five minutes, %s would have been enough.".formatted(PluralForms.count(needed, "instance")));
    }

    /** Counts instances without metrics at target utilization, so they never trigger a scale-in. */
    private int neededThen(LoadSample load) {
        return needed(load.work() + load.silent() * targetUtilization());
    }

    private int needed(double work) {
        return (int) Math.ceil(work / targetUtilization() - 1e-9);
    }

    private static String percent(double share) {
        return String.format(Locale.ROOT, "%.0f %%", share * 100);
    }
}
