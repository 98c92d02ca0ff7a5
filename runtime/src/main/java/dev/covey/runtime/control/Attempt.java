package dev.covey.runtime.control;

import java.time.Instant;
import java.util.List;

/**
 * A controller's plan that is waiting to be committed.
 *
 * @param news the effect updates that it handles
 * @param time cluster time when it was planned
 */
record Attempt(Work work, Plan plan, List<News> news, Instant time) {}
