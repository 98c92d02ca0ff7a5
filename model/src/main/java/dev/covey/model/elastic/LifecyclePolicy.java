package dev.covey.model.elastic;

import dev.covey.model.FieldChecks;
import dev.covey.model.Setting;
import dev.covey.model.ShellWords;
import dev.covey.model.guests.InstanceSpec;
import java.time.Duration;
import java.util.List;

/**
 * How long the instances of an elastic cluster may take, and what runs before a new version starts.
 *
 * @param startupTimeoutSeconds How long an instance may take from its start to its first passed health check; 0 for the
 *     default of 120 seconds, or 600 in a cloud.
 * @param unhealthyTimeoutSeconds How long an instance that was healthy may fail its checks before it is replaced; 0 for
 *     the default of 120 seconds, or 600 in a cloud.
 * @param releaseCommand A command, such as a migration, that runs once in a container of each new version before its
 *     first instance starts; empty for none.
 * @param releaseTimeoutSeconds How long the release command may take, including the download of its image.
 */
public record LifecyclePolicy(
        @Setting(byDefault = "0", option = "--startup-timeout", label = "SECONDS")
        int startupTimeoutSeconds,

        @Setting(byDefault = "0", option = "--unhealthy-timeout", label = "SECONDS")
        int unhealthyTimeoutSeconds,

        @Setting(byDefault = "\"\"", label = "COMMAND") String releaseCommand,

        @Setting(
                byDefault = "600",
                min = MIN_SECONDS,
                max = MAX_SECONDS,
                option = "--release-timeout",
                label = "SECONDS")
        int releaseTimeoutSeconds) {

    /** The default policy, before it is {@link #resolved}. */
    public static final LifecyclePolicy DEFAULT = new LifecyclePolicy(0, 0, "", 600);

    private static final int MIN_SECONDS = 5;
    private static final int MAX_SECONDS = 86_400;

    public LifecyclePolicy {
        if (startupTimeoutSeconds != 0) {
            FieldChecks.range("startupTimeoutSeconds", startupTimeoutSeconds, MIN_SECONDS, MAX_SECONDS);
        }
        if (unhealthyTimeoutSeconds != 0) {
            FieldChecks.range("unhealthyTimeoutSeconds", unhealthyTimeoutSeconds, MIN_SECONDS, MAX_SECONDS);
        }
        FieldChecks.range("releaseTimeoutSeconds", releaseTimeoutSeconds, MIN_SECONDS, MAX_SECONDS);
        releaseCommand = releaseCommand.strip();
        FieldChecks.require(
                InstanceSpec.isText(releaseCommand),
                "releaseCommand",
                "must have at most 4096 characters, without NUL.");
    }

    /** Returns a copy with the default in place of each timeout of 0. Cloud servers get longer, because they boot. */
    public LifecyclePolicy resolved(boolean inCloud) {
        int usual = inCloud ? 600 : 120;
        return new LifecyclePolicy(
                startupTimeoutSeconds == 0 ? usual : startupTimeoutSeconds,
                unhealthyTimeoutSeconds == 0 ? usual : unhealthyTimeoutSeconds,
                releaseCommand,
                releaseTimeoutSeconds);
    }

    /** Returns how long an instance may fail its checks: while it starts, or after it was healthy. */
    public Duration timeout(boolean starting) {
        return Duration.ofSeconds(starting ? startupTimeoutSeconds : unhealthyTimeoutSeconds);
    }

    /** Returns the release command as a program and arguments. */
    public List<String> releaseArguments() {
        return ShellWords.arguments(releaseCommand);
    }
}
