package dev.covey.cli.command;

import dev.covey.cli.output.CellFormatter;
import dev.covey.model.PluralForms;
import dev.covey.model.ShellWords;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** Says which instances have a cluster's settings after {@code covey cluster update}, and how the others get them. */
final class ClusterUpdateReport {

    private static final String UPDATED = "The cluster is updated.";
    private static final int NAMES_SHOWN = 5;

    private ClusterUpdateReport() {}

    /**
     * Returns the report.
     *
     * @param cluster as it is after the update
     * @param newVersion whether the update has changed what instances are made of
     */
    static String of(JsonNode cluster, boolean newVersion) {
        JsonNode elastic = cluster.path("elastic");
        List<JsonNode> all = elastic.path("instances").valueStream().toList();
        List<String> outdated = all.stream()
                .filter(instance -> !instance.path("current").asBoolean(false))
                .map(instance -> CellFormatter.text(instance.path("name")))
                .toList();
        if (outdated.isEmpty()) {
            return UPDATED;
        }
        String names = String.join(", ", outdated.subList(0, Math.min(NAMES_SHOWN, outdated.size())))
                + (outdated.size() > NAMES_SHOWN ? ", …" : "");
        String state = "%d of %s %s; %s %s the previous settings."
                .formatted(
                        all.size() - outdated.size(),
                        PluralForms.count(all.size(), "instance has", "instances have"),
                        newVersion ? "the change" : "an earlier change",
                        names,
                        outdated.size() == 1 ? "keeps" : "keep");
        String release =
                newVersion && !elastic.path("releaseCommand").asString("").isEmpty()
                        ? " The release command runs first."
                        : "";
        return "%s %s%s %s".formatted(UPDATED, state, release, next(cluster));
    }

    private static String next(JsonNode cluster) {
        JsonNode override = cluster.at("/elastic/rolloutOverride");
        JsonNode rollout = override.isObject() ? override : cluster.at("/elastic/rollout");
        String name = ShellWords.lastArgument(CellFormatter.text(cluster.path("name")));
        return rollout.path("mode").asString("").equals("rolling")
                        && rollout.path("canary").asInt(0) == 0
                ? "They are being replaced. See 'covey cluster show %s'.".formatted(name)
                : "To replace them, run 'covey cluster rollout %s'.".formatted(name);
    }
}
