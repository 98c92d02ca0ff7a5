package dev.covey.model.guests;

import dev.covey.model.FieldChecks;
import dev.covey.model.Setting;
import dev.covey.model.ShellWords;
import java.util.List;

/**
 * A health check that runs inside each instance of an elastic cluster, like an image's HEALTHCHECK.
 *
 * @param healthCommand A command that exits with 0 while an instance is healthy. If it is empty, a service without a
 *     port uses the HEALTHCHECK of a pulled image; 'none' turns that off.
 * @param healthCommandIntervalSeconds The time between its runs in a healthy instance.
 * @param healthCommandTimeoutSeconds How long the health command may take.
 * @param healthCommandRetries How many failures in a row make an instance unhealthy.
 */
public record HealthCommand(
        @Setting(byDefault = "\"\"", label = "COMMAND") String healthCommand,

        @Setting(byDefault = "10", min = 1, max = MAX_SECONDS, option = "--health-command-interval", label = "SECONDS")
        int healthCommandIntervalSeconds,

        @Setting(byDefault = "30", min = 1, max = MAX_SECONDS, option = "--health-command-timeout", label = "SECONDS")
        int healthCommandTimeoutSeconds,

        @Setting(byDefault = "3", min = 1, max = MAX_RETRIES)
        int healthCommandRetries) {

    /** No command of its own. */
    public static final HealthCommand DEFAULT = new HealthCommand("", 10, 30, 3);

    /** The command that turns the image's check off. */
    public static final String NONE = "none";

    private static final int MAX_SECONDS = 3600;
    private static final int MAX_RETRIES = 1000;

    public HealthCommand {
        healthCommand = healthCommand.strip();
        FieldChecks.require(
                InstanceSpec.isText(healthCommand), "healthCommand", "must have at most 4096 characters, without NUL.");
        FieldChecks.range("healthCommandIntervalSeconds", healthCommandIntervalSeconds, 1, MAX_SECONDS);
        FieldChecks.range("healthCommandTimeoutSeconds", healthCommandTimeoutSeconds, 1, MAX_SECONDS);
        FieldChecks.range("healthCommandRetries", healthCommandRetries, 1, MAX_RETRIES);
    }

    /** Returns the program and its arguments, given those that hold by default; empty for no check. */
    public List<String> arguments(List<String> byDefault) {
        return switch (healthCommand) {
            case "" -> byDefault;
            case NONE -> List.of();
            default -> ShellWords.arguments(healthCommand);
        };
    }
}
