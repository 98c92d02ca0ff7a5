package dev.covey.model.elastic;

import dev.covey.model.FieldChecks;
import dev.covey.model.guests.InstanceSpec;
import java.time.Duration;
import java.util.List;

/**
 * How long the instances of an elastic cluster may take, and what runs before a new version starts.
 *
 * @param startupTimeoutSeconds How long an instance may take from its start to its first passed health check.
 * @param unhealthyTimeoutSeconds How long an instance that was healthy may fail its checks before it is replaced.
 * @param releaseCommand Runs once in a container of each new version, before its first instance; empty for none.
 * @param releaseTimeoutSeconds How long the release command may take, including the download of its image.
 */
public record LifecyclePolicy(
        int startupTimeoutSeconds, int unhealthyTimeoutSeconds, String releaseCommand, int releaseTimeoutSeconds) {

    /** The defaults for instances on workers. */
    public static final LifecyclePolicy ON_WORKERS = new LifecyclePolicy(120, 120, "", 600);

    /** Cloud servers get longer, because they must boot and initialize first. */
    public static final LifecyclePolicy IN_CLOUD = new LifecyclePolicy(600, 600, "", 600);

    private static final int MIN_SECONDS = 5;
    private static final int MAX_SECONDS = 86_400;
    private static final int MAX_WORDS = 64;

    public LifecyclePolicy {
        FieldChecks.range("startupTimeoutSeconds", startupTimeoutSeconds, MIN_SECONDS, MAX_SECONDS);
        FieldChecks.range("unhealthyTimeoutSeconds", unhealthyTimeoutSeconds, MIN_SECONDS, MAX_SECONDS);
        FieldChecks.range("releaseTimeoutSeconds", releaseTimeoutSeconds, MIN_SECONDS, MAX_SECONDS);
        releaseCommand = releaseCommand.strip();
        FieldChecks.require(
                InstanceSpec.isText(releaseCommand),
                "releaseCommand",
                "must have at most 4096 characters, without NUL.");
    }

    /** Returns the defaults for instances in a cloud or on workers. */
    public static LifecyclePolicy defaults(boolean inCloud) {
        return inCloud ? IN_CLOUD : ON_WORKERS;
    }

    /** Returns how long an instance may fail its checks: while it starts, or after it was healthy. */
    public Duration timeout(boolean starting) {
        return Duration.ofSeconds(starting ? startupTimeoutSeconds : unhealthyTimeoutSeconds);
    }

    /** Returns the release command as a program and arguments. Plain words need no shell, which an image may lack. */
    public List<String> releaseArguments() {
        List<String> words = List.of(releaseCommand.split(" +", -1));
        boolean plain = words.size() <= MAX_WORDS
                && words.stream().allMatch(word -> word.matches("[A-Za-z0-9_./:=,@%+-]+"))
                && !words.getFirst().contains("=");
        return plain ? words : List.of("/bin/sh", "-c", releaseCommand);
    }
}
