/**
 * Controllers, and the engine that runs them on the active master.
 *
 * <p>A {@link dev.covey.runtime.control.Controller} reconciles desired and observed state. It is a pure function of a
 * store view, the time and updates from its own effects, so a simulation can replay every decision. Controllers
 * communicate only through the store. Each row has one writing controller, which the engine checks at registration and
 * for every plan.
 *
 * <p>Controllers are level-triggered: they get a key, not a change. Spurious wake-ups, missed changes and unknown
 * commit outcomes are therefore harmless. Every read becomes a precondition, so at most one of two plans based on the
 * same state commits.
 *
 * <p>Work outside the store is described by an {@link dev.covey.runtime.control.Effect}. An
 * {@link dev.covey.runtime.control.EffectExecutor} runs it only after its row was written in this leader term, and each
 * {@link dev.covey.runtime.control.EffectUpdate} goes back to the requesting controller.
 *
 * <p>Each {@link dev.covey.runtime.control.ControllerEngine} serves one leader term: it is created when this master's
 * claim is applied, puts that epoch in each transaction, and stops permanently when another master takes over.
 */
@NullMarked
package dev.covey.runtime.control;

import org.jspecify.annotations.NullMarked;
