package dev.covey.cli.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ObjectNode;

/** The options that only {@code covey instance update} has. */
final class InstanceUpdateOptions {

    /** When an update restarts the instance. */
    enum RestartTime {
        NOW,
        LATER
    }

    @Option(
            names = "--image",
            paramLabel = "IMAGE",
            description = "A container's new image, which replaces its own disk; or a virtual machine's"
                    + " ISO, '' for none.")
    @Nullable
    String image;

    @Option(names = "--unset-env", paramLabel = "NAME", description = "Remove an environment variable.")
    List<String> unset = new ArrayList<>();

    @ApiField("labels")
    @Option(names = "--label", paramLabel = "KEY=VALUE", description = "Set a label; an empty value removes it.")
    Map<String, String> labels = new TreeMap<>();

    @Option(names = "--node", paramLabel = "NODE", description = "Pin it to its current worker; '' to unpin it.")
    @Nullable
    String node;

    @Option(
            names = "--restart",
            paramLabel = "WHEN",
            description = "now: restart it if a change needs that. Defaults to later.")
    RestartTime restart = RestartTime.LATER;

    /** Adds these options to a request, as API fields. */
    ObjectNode addTo(ObjectNode body) {
        body.setAll(ApiRequests.body("image", image, "node", node));
        unset.forEach(variable -> body.withObjectProperty("environment").putNull(variable));
        labels.forEach((key, value) -> body.withObjectProperty("labels").put(key, value.isEmpty() ? null : value));
        return body;
    }
}
