/**
 * Threads, timers and retry delays. No other production package creates threads.
 *
 * <p>Logic lives in state machines without threads, each driven by a {@link dev.covey.runtime.task.StepLoop}. Blocking
 * work (HTTP handlers, drivers, effects) runs on virtual threads from {@link dev.covey.runtime.task.TaskRunner}.
 */
@NullMarked
package dev.covey.runtime.task;

import org.jspecify.annotations.NullMarked;
