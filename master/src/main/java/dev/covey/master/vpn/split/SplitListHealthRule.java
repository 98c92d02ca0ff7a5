package dev.covey.master.vpn.split;

import dev.covey.master.platform.health.ConditionType;
import dev.covey.master.platform.health.HealthRule;
import dev.covey.model.cluster.HealthCondition.Impact;
import dev.covey.model.vpn.VpnKinds;

/** Finds the split lists whose last download has failed. Users keep the entries from before. */
public final class SplitListHealthRule {
    private static final ConditionType FAILED = ConditionType.of("split_list_failed", Impact.WARNING);

    /** The rule for split lists. */
    public static final HealthRule RULE = HealthRule.forEach(
            VpnKinds.SPLIT_LIST,
            (list, _) -> list.status().stream()
                    .filter(status -> !status.error().isEmpty())
                    .map(status -> FAILED.on(list, "Split list '%s' could not be refreshed.".formatted(list.name()))
                            .because(status.error())));

    private SplitListHealthRule() {}
}
