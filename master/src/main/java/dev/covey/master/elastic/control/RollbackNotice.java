package dev.covey.master.elastic.control;

import dev.covey.master.elastic.balancers.FailedChecks;
import dev.covey.master.guests.groups.ElasticState;
import dev.covey.master.guests.groups.JobRun;
import dev.covey.model.Resource;
import dev.covey.model.ShellWords;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceExit;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.SecretBinding;
import dev.covey.runtime.resource.Resources;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Describes a version that has failed, for its operation, its event and the cluster status. */
public final class RollbackNotice {

    private static final Duration SHOWN_FOR = Duration.ofDays(1);

    private RollbackNotice() {}

    /**
     * Names the refused image, the restored one, and an instance whose logs show the cause.
     *
     * @param restored empty if no version has been healthy yet
     * @param cause a clause such as "an instance crashed 3 times"
     */
    static String message(
            Resources resources,
            ElasticSpec refused,
            Optional<InstanceSpec> restored,
            String cause,
            Resource<InstanceSpec, InstanceStatus> instance) {
        String image = image(resources, refused.member());
        String example = example(resources, instance);
        String noun = refused.shape().noun();
        if (restored.isEmpty()) {
            boolean ended = instance.status()
                    .filter(status ->
                            status.staysStopped(instance.spec(), instance.meta().generation()))
                    .isPresent();
            return "The %s does not work with image '%s': %s.%s%s"
                    .formatted(
                            noun,
                            image,
                            cause,
                            ended ? "" : " It keeps trying until you change or delete it.",
                            example);
        }
        if (SecretBinding.isRotated(restored.get(), refused.member())) {
            return ("The update with image '%s' and a secret's new value was rolled back: %s."
                            + " The %s keeps image '%s' and the old value until its next roll-out.%s")
                    .formatted(image, cause, noun, image(resources, restored.get()), example);
        }
        return "The update with image '%s' was rolled back: %s. The %s keeps %s.%s"
                .formatted(image, cause, noun, kept(resources, refused, restored.get()), example);
    }

    /** Describes a version whose release command has failed. */
    static String message(Resources resources, ElasticSpec refused, Optional<InstanceSpec> restored, JobRun run) {
        if (restored.isEmpty()) {
            return run.message() + ReleasePlanner.retryAdvice(refused);
        }
        String logs = run.node().isEmpty()
                ? ""
                : " See 'covey instance logs %s'.".formatted(ShellWords.lastArgument(run.name()));
        return "%s The update with image '%s' was rolled back, and the %s keeps %s.%s"
                .formatted(
                        run.message(),
                        image(resources, refused.member()),
                        refused.shape().noun(),
                        kept(resources, refused, restored.get()),
                        logs);
    }

    /** The message, while it is recent enough to be a warning. */
    public static Optional<String> warning(Optional<ElasticState.Refusal> refusal, Instant now) {
        return refusal.filter(r -> now.isBefore(r.at().plus(SHOWN_FOR))).map(ElasticState.Refusal::message);
    }

    private static String kept(Resources resources, ElasticSpec refused, InstanceSpec restored) {
        return refused.member().image().equals(restored.image())
                ? "its previous environment, command and other settings of instances"
                : "image '%s'".formatted(image(resources, restored));
    }

    private static String example(Resources resources, Resource<InstanceSpec, InstanceStatus> instance) {
        String why = instance.status()
                .flatMap(InstanceStatus::lastExit)
                .filter(InstanceExit::isCausedByInstance)
                .filter(exit ->
                        instance.spec().updatedAt().filter(exit.at()::isBefore).isEmpty())
                .map(InstanceExit::message)
                .orElseGet(() -> FailedChecks.why(resources, instance));
        String cause = why.isEmpty() ? "" : " %s: %s".formatted(instance.name(), why);
        // After a rollback in place, the instance has the log of the restored version.
        return instance.spec().runsInCloud() || instance.spec().updatesInPlace()
                ? cause
                : cause + " See 'covey instance logs %s'.".formatted(ShellWords.lastArgument(instance.name()));
    }

    private static String image(Resources resources, InstanceSpec member) {
        return member.runsInCloud()
                ? member.image()
                : resources
                        .get(GuestKinds.IMAGE, member.image())
                        .map(Resource::name)
                        .orElse(member.image());
    }
}
