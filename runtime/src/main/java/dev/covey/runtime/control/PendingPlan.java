package dev.covey.runtime.control;

import java.time.Instant;
import java.util.List;

/**
 * A controller's plan that is waiting to be committed.
 *
 * @param news the effect updates that it handles
 * @param time cluster time when it was planned
 */
record PendingPlan(WorkItem work, ReconcilePlan plan, List<EffectUpdate> news, Instant time) {}
