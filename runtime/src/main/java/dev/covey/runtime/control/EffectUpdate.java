package dev.covey.runtime.control;

import dev.covey.model.Problem;

/**
 * The progress or result of an effect, delivered to the controller that requested it. It is redelivered until a plan
 * that handles it is committed.
 */
public sealed interface EffectUpdate {
    /** Returns the effect that sent this update. */
    Effect effect();

    /** A progress line. The oldest lines may be dropped in a burst. */
    record Progress(Effect effect, String stage, String line) implements EffectUpdate {}

    /** The effect succeeded. */
    record Done(Effect effect, String result) implements EffectUpdate {}

    /** The effect failed, possibly after doing part of its work. */
    record Failed(Effect effect, Problem problem) implements EffectUpdate {}
}
