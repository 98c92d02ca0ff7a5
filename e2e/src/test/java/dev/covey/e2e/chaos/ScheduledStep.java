package dev.covey.e2e.chaos;

/**
 * A step in a round, written as {@code NAME[:TARGET][@SECONDS]}.
 *
 * @param target empty if the step needs none
 * @param delaySeconds how long after the start of its round it begins
 */
record ScheduledStep(ChaosStep step, String target, int delaySeconds) {

    @Override
    public String toString() {
        return step.name() + (target.isEmpty() ? "" : ":" + target) + (delaySeconds == 0 ? "" : "@" + delaySeconds);
    }
}
