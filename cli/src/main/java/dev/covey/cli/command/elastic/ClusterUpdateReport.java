package dev.covey.cli.command.elastic;

import dev.covey.cli.api.Api;
import dev.covey.cli.output.CellFormatter;
import dev.covey.model.PluralForms;
import dev.covey.model.ShellWords;
import java.util.List;

/** Says which instances have a cluster's settings after {@code covey cluster update}, and how the others get them. */
final class ClusterUpdateReport {

    private static final int NAMES_SHOWN = 5;

    private ClusterUpdateReport() {}

    /**
     * Returns the report.
     *
     * @param noun the command that the user has run, such as service
     * @param cluster as it is after the update
     * @param newVersion whether the update has changed what instances are made of
     */
    static String of(String noun, Api.Cluster cluster, boolean newVersion) {
        String updated = "The %s is updated.".formatted(noun);
        Api.Elastic elastic = cluster.elastic();
        List<Api.Elastic.Instance> all = elastic.instances();
        List<String> outdated = all.stream()
                .filter(instance -> !instance.current())
                .map(instance -> CellFormatter.text(instance.name()))
                .toList();
        if (outdated.isEmpty()) {
            return updated;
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
        String release = newVersion && !elastic.releaseCommand().isEmpty() ? " The release command runs first." : "";
        return "%s %s%s %s".formatted(updated, state, release, next(noun, cluster));
    }

    private static String next(String noun, Api.Cluster cluster) {
        Api.Elastic elastic = cluster.elastic();
        Api.Elastic.Rollout rollout =
                elastic.hasRolloutOverride() ? Api.Elastic.Rollout.of(elastic.rolloutOverride()) : elastic.rollout();
        String name = ShellWords.lastArgument(CellFormatter.text(cluster.name()));
        return rollout.mode().equals("rolling") && rollout.canary() == 0
                ? "They are being replaced. See 'covey %s show %s'.".formatted(noun, name)
                : "To replace them, run 'covey %s rollout %s'.".formatted(noun, name);
    }
}
