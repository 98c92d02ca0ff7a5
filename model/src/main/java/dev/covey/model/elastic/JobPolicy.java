package dev.covey.model.elastic;

import dev.covey.model.FieldChecks;
import dev.covey.model.Setting;

/**
 * When an elastic cluster runs its command to the end, instead of keeping instances running.
 *
 * @param job Whether the cluster has no lasting instances, and runs only on request or on its schedule.
 * @param cron When the command runs, such as '30 2 * * *', in the cluster's time zone; empty for never. Only a job has
 *     a schedule.
 * @param runTimeoutSeconds How long a run may take, including the download of its image.
 */
public record JobPolicy(
        @Setting(byDefault = "false") boolean job,
        @Setting(byDefault = "\"\"", label = "SCHEDULE") String cron,

        @Setting(byDefault = "21600", min = MIN_SECONDS, max = MAX_SECONDS, option = "--run-timeout", label = "SECONDS")
        int runTimeoutSeconds) {

    /** The policy of a cluster that is no job. */
    public static final JobPolicy NONE = new JobPolicy(false, "", 21_600);

    private static final int MIN_SECONDS = 5;
    private static final int MAX_SECONDS = 7 * 86_400;

    public JobPolicy {
        cron = cron.strip();
        FieldChecks.text("cron", cron, 0, 200);
        job |= !cron.isEmpty();
        FieldChecks.range("runTimeoutSeconds", runTimeoutSeconds, MIN_SECONDS, MAX_SECONDS);
    }
}
