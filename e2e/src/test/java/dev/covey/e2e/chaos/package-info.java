/**
 * The chaos test: one real cluster runs every kind of workload while a seeded schedule applies operations and faults.
 *
 * <p>A {@link dev.covey.e2e.chaos.ChaosStep} acts, and the {@link dev.covey.e2e.chaos.ChaosTimeline} records that. Each
 * {@link dev.covey.e2e.chaos.ChaosWorkload} records what it experiences. A checker, which is a pure function, reports
 * every loss and interruption for which the timeline has no excuse. {@code docs/reliability.md} explains how to run the
 * test and how to extend it.
 */
@NullMarked
package dev.covey.e2e.chaos;

import org.jspecify.annotations.NullMarked;
