package dev.covey.cli.command.elastic;

import dev.covey.cli.api.Api;
import dev.covey.cli.command.ApiField;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that the {@code rollout} subcommands have besides the settings. */
final class RolloutOptions {
    static final String DESCRIPTION =
            " If the new instances do not become healthy, the update is rolled back. --lazy, --canary, --surge, --max-unavailable and --min-ready hold for this roll-out only.";

    @Option(
            names = "--image",
            paramLabel = "IMAGE",
            description = "Name of an image, or a reference to pull from a registry. Defaults to the present image.")
    @Nullable
    String image;

    @Option(names = "--lazy", description = "Keep existing instances; only new ones use the new image.")
    boolean lazy;

    @ApiField("rollout.canary")
    @Option(
            names = "--canary",
            paramLabel = "N",
            description = "Replace this many instances, then pause until you repeat the command without this option.")
    @Nullable
    Integer canary;

    /** Turns an update of settings into a roll-out. */
    Api.UpdateClusterRequest addTo(Api.UpdateClusterRequest body) {
        // The pace holds for this roll-out only. --rollout-mode is about later updates.
        Api.UpdateClusterRequest.Rollout given = body.rollout();
        body.object().remove(Api.UpdateClusterRequest.ROLLOUT);
        if (given.hasMode()) {
            body.editRollout().mode(given.mode());
        }
        if (given.exists()) {
            body.editRolloutOverride().setAll(given);
        }
        body.editRolloutOverride().mode(lazy ? "lazy" : "rolling").canary(canary);
        return body.image(image);
    }
}
