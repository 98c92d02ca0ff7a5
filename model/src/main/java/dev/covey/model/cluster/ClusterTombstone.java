package dev.covey.model.cluster;

import dev.covey.model.FieldChecks;
import dev.covey.model.ShellWords;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;

/**
 * Records that a cluster was deleted, and how to restore it.
 *
 * @param at Time of the deletion.
 * @param by Who requested it.
 * @param backup Path or S3 URL of the final backup.
 * @param node Name of the master that wrote the backup. A path refers to that machine.
 * @param endpoint URL of the S3 service; empty for a path.
 * @param region S3 region; empty for a path.
 */
public record ClusterTombstone(Instant at, String by, String backup, String node, String endpoint, String region) {

    /** Validates the fields, which may come from a linked cluster. */
    public ClusterTombstone {
        Objects.requireNonNull(at);
        for (String text : List.of(by, backup, node, endpoint, region)) {
            FieldChecks.text("deletion", text, 0, 2000);
        }
    }

    /** Returns the shell command that restores the cluster. */
    public String restoreCommand() {
        String bucket = endpoint.isEmpty()
                ? ""
                : " --endpoint %s --region %s".formatted(ShellWords.quote(endpoint), ShellWords.quote(region));
        return "covey backup restore %s%s --service".formatted(ShellWords.quote(backup), bucket);
    }

    /** Says when the cluster was deleted and where its backup is. */
    public String summary() {
        return "The cluster was deleted by %s at %s. Its final backup is %s%s."
                .formatted(
                        by, at.truncatedTo(ChronoUnit.SECONDS), backup, endpoint.isEmpty() ? " on '" + node + "'" : "");
    }

    /** Returns the summary, followed by the command that restores the cluster. */
    public String notice() {
        return summary() + " To restore it, run: " + restoreCommand();
    }
}
