package dev.covey.runtime.control;

import java.time.Instant;

/**
 * An entry in the controller engine's journal of committed plans.
 *
 * @param time cluster time
 * @param revision the store revision after the commit
 */
public record CommittedPlan(Instant time, long revision, String controller, String key, String why) {}
