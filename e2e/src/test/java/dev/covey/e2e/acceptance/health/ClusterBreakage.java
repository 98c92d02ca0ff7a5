package dev.covey.e2e.acceptance.health;

import java.util.function.BooleanSupplier;

/**
 * One way to break a cluster.
 *
 * @param subject the name that every report about it must have
 * @param cause a regular expression for the cause that the alarm must name
 * @param works a probe from outside
 */
record ClusterBreakage(
        String name, String subject, String cause, Runnable damage, Runnable repair, BooleanSupplier works) {
    boolean isNamedIn(String text) {
        return text.contains("'" + subject + "'");
    }
}
