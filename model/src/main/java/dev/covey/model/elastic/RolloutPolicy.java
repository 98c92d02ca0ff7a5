package dev.covey.model.elastic;

import dev.covey.model.Copyable;
import dev.covey.model.FieldChecks;
import dev.covey.model.Setting;

/**
 * How an elastic cluster's instances are replaced after a change of their image, flavor, command or environment.
 *
 * @param mode Whether an update keeps the running instances (lazy) or replaces them (rolling).
 * @param maxSurge How many extra instances may run during an update.
 * @param minReady For how many seconds a new instance must be healthy before an old one stops.
 * @param canary How many instances are replaced before the update pauses; 0 for all.
 * @param maxUnavailable How many instances may be missing during a rolling update. It must be at least 1 if the surge
 *     is 0.
 */
@Copyable
public record RolloutPolicy(
        @Setting(byDefault = "\"lazy\"", option = "--rollout-mode", label = "lazy|rolling")
        Mode mode,

        @Setting(byDefault = "1", min = 0, max = ScalingPolicy.MAX_MEMBERS, option = "--surge")
        int maxSurge,

        @Setting(byDefault = "10", min = 0, max = 3600, label = "SECONDS")
        int minReady,

        @Setting(byDefault = "0", min = 0, max = ScalingPolicy.MAX_MEMBERS, option = Setting.NO_OPTION)
        int canary,

        @Setting(byDefault = "0", min = 0, max = ScalingPolicy.MAX_MEMBERS)
        int maxUnavailable)
        implements RolloutPolicyBuilder.With {
    /** The default policy, which never replaces running instances. */
    public static final RolloutPolicy LAZY = new RolloutPolicy(Mode.LAZY, 1, 10, 0);

    /** When existing instances are replaced. */
    public enum Mode {
        /** Never: only newly created instances use the new template. */
        LAZY,
        /** Immediately, one after another. */
        ROLLING
    }

    /** Creates a policy that keeps full capacity. */
    public RolloutPolicy(Mode mode, int maxSurge, int minReady, int canary) {
        this(mode, maxSurge, minReady, canary, 0);
    }

    public RolloutPolicy {
        FieldChecks.range("rollout.maxSurge", maxSurge, 0, ScalingPolicy.MAX_MEMBERS);
        FieldChecks.range("rollout.maxUnavailable", maxUnavailable, 0, ScalingPolicy.MAX_MEMBERS);
        FieldChecks.require(
                maxSurge > 0 || maxUnavailable > 0,
                "rollout.maxUnavailable",
                "must be at least 1 when the maximum surge is 0.");
        FieldChecks.range("rollout.minReady", minReady, 0, 3600);
        FieldChecks.range("rollout.canary", canary, 0, ScalingPolicy.MAX_MEMBERS);
        FieldChecks.require(
                canary == 0 || mode == Mode.ROLLING,
                "rollout.canary",
                "must be 0 with mode lazy, which replaces no instances.");
    }

    /** Returns a copy that replaces no instance for being outdated. */
    public RolloutPolicy paused() {
        return withCanary(0).withMode(Mode.LAZY);
    }
}
