package dev.covey.master.cluster.upgrade;

import java.util.List;

/**
 * What an upgrade would do.
 *
 * @param steps The nodes that change, in order.
 * @param obstacles Why it cannot start; empty if it can.
 * @param notes What to know before it starts.
 */
record UpgradePlanView(String version, List<UpgradeStep> steps, List<String> obstacles, List<String> notes) {
    /** One node that restarts, with the version that it runs now. */
    record UpgradeStep(String node, String name, UpgradeRole role, String version) {}
}
