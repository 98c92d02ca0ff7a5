package dev.covey.master.cluster.membership.join;

import dev.covey.master.platform.version.FeatureLevel;
import dev.covey.model.Problem;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.runtime.resource.Resources;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Checks that a joining node supports the feature level and is within one minor version of the masters, which allows
 * rolling upgrades.
 */
public final class VersionSkewPolicy {

    private static final Pattern NUMBERED = Pattern.compile("([0-9]{1,6})\\.([0-9]{1,6})(?:[.-].*)?");

    private VersionSkewPolicy() {}

    /** Returns a problem if the joiner's version is incompatible. Unnumbered versions always pass. */
    public static Optional<Problem> fault(String joiner, Resources resources) {
        return FeatureLevel.of(resources.view()).refusal(joiner).or(() -> skew(joiner, resources));
    }

    private static Optional<Problem> skew(String joiner, Resources resources) {
        return resources.list(CoreKinds.NODE).stream()
                .filter(node -> node.spec().master())
                .filter(node -> apart(joiner, version(node)))
                .findFirst()
                .map(node -> new Problem.Conflict(
                        "version_apart",
                        "Master '%2$s' runs Covey %1$s and this machine has %3$s: they must be within one minor release. Install the master's version with the command from 'covey join-info'."
                                .formatted(version(node), node.name(), joiner)));
    }

    private static String version(Resource<NodeSpec, NodeStatus> node) {
        return node.status().map(NodeStatus::version).orElse("");
    }

    /** True if both are numbered and more than one minor version apart. */
    public static boolean apart(String one, String other) {
        Matcher a = NUMBERED.matcher(one);
        Matcher b = NUMBERED.matcher(other);
        if (!a.matches() || !b.matches()) {
            return false;
        }
        return !a.group(1).equals(b.group(1))
                || Math.abs(Integer.parseInt(a.group(2)) - Integer.parseInt(b.group(2))) > 1;
    }
}
