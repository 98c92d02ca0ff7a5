package dev.covey.node.upgrade;

import dev.covey.cli.api.Api;
import dev.covey.master.cluster.membership.join.VersionSkewPolicy;
import dev.covey.master.cluster.upgrade.UpgradeEndpoints;
import dev.covey.master.platform.version.FeatureLevel;
import dev.covey.master.platform.version.ReleaseVersion;
import dev.covey.model.ProblemException;
import dev.covey.model.json.Json;
import dev.covey.node.contact.KnownMasters;
import dev.covey.node.directory.NodeFile;
import java.io.IOException;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Asks the masters whether one node may change its version now. The masters may run this version or the previous one.
 * Blocks.
 */
record LocalUpgradeChecks(KnownMasters masters, NodeFile self) {
    /** Throws if the feature level rules the version out. Unreachable masters are ignored. */
    void requireFeatureLevel(ReleaseVersion target) {
        for (Api.Upgrade state :
                answers(UpgradeEndpoints.PATH).map(Api.Upgrade::of).toList()) {
            level(state).flatMap(level -> level.refusal(target.toString())).ifPresent(problem -> {
                throw new ProblemException(problem);
            });
        }
    }

    private static Optional<FeatureLevel> level(Api.Upgrade state) {
        return ReleaseVersion.parse(state.minVersion())
                .map(min -> new FeatureLevel((int) state.featureLevel(), min, "", ""));
    }

    /** Throws unless the cluster can spare this node and can run beside the version. */
    void requireHealthyCluster(ReleaseVersion target) {
        Api.Status status = answers("/v1/status?waitMillis=3000")
                .map(Api.Status::of)
                .filter(answer -> answer.active())
                .findFirst()
                .orElseThrow(() -> refused("No active master answers"));
        for (Api.Upgrade state :
                answers(UpgradeEndpoints.PATH).map(Api.Upgrade::of).toList()) {
            if (state.hasOperation()) {
                throw refused("A cluster-wide upgrade is running");
            }
            Stream<ReleaseVersion> running =
                    state.items().stream().flatMap(node -> ReleaseVersion.parse(node.version()).stream());
            level(state)
                    .flatMap(level -> level.whyFinalizeFirst(target, running))
                    .ifPresent(why -> {
                        throw UpgradePrograms.refused(why);
                    });
        }
        for (Api.Node node : status.nodes().items()) {
            String version = node.status().version();
            if (VersionSkewPolicy.apart(version, target.toString())) {
                throw refused("Version %s is not within one minor release of %s".formatted(target, version));
            }
        }
        for (Api.Masters.Item member : status.masters().items()) {
            boolean otherVoter = member.voter() && !member.node().equals(self.nodeId());
            if (self.mayVote() && otherVoter && member.state().equalsIgnoreCase("unreachable")) {
                throw refused("Master '%s' is unreachable".formatted(member.name()));
            }
        }
    }

    private Stream<JsonNode> answers(String path) {
        return masters.all().stream().flatMap(master -> ask(master, path).stream());
    }

    private Optional<JsonNode> ask(KnownMasters.Known master, String path) {
        try {
            return Optional.of(masters.send(master, "GET", path))
                    .filter(response -> response.statusCode() == 200)
                    .map(response -> Json.readTree(response.body()));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private static ProblemException refused(String why) {
        return UpgradePrograms.refused("%s. See 'covey status', or use --force.".formatted(why));
    }
}
