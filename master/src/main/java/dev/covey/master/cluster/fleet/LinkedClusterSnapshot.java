package dev.covey.master.cluster.fleet;

import dev.covey.model.DisplayNames;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.cluster.ClusterStatus;
import dev.covey.model.cluster.ClusterStatus.State;
import dev.covey.model.cluster.ClusterTombstone;
import dev.covey.model.json.EnumNames;
import dev.covey.model.json.Json;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * The status that a linked cluster last reported.
 *
 * @param cluster its id
 * @param tombstone present if it is deleted
 * @param at cluster time of this cluster
 */
public record LinkedClusterSnapshot(
        String cluster,
        String name,
        ClusterStatus status,
        Counts counts,
        Optional<ClusterTombstone> tombstone,
        Instant at) {

    private static final int MAX_WARNINGS = 20;
    private static final int LONGEST = 300;

    /** The resource counts in a cluster's summary. */
    public record Counts(long masters, long workers, long inbounds, long routes, long users, long online) {

        /** All zero, for a cluster that has not responded yet. */
        public static final Counts NONE = new Counts(0, 0, 0, 0, 0, 0);
    }

    /** Parses a linked cluster's status, truncating and sanitizing its texts. */
    static LinkedClusterSnapshot of(JsonNode cluster, Instant at) {
        JsonNode status = cluster.path("status");
        JsonNode counts = cluster.path("counts");
        List<String> warnings = status.path("warnings")
                .valueStream()
                .limit(MAX_WARNINGS)
                .map(LinkedClusterSnapshot::text)
                .toList();
        return new LinkedClusterSnapshot(
                text(cluster.path("id")),
                text(cluster.path("name")),
                new ClusterStatus(state(status.path("state").asString("")), text(status.path("why")), warnings),
                new Counts(
                        count(counts, "masters"),
                        count(counts, "workers"),
                        count(counts, "inbounds"),
                        count(counts, "routes"),
                        count(counts, "users"),
                        count(counts, "online")),
                Optional.ofNullable(cluster.get("deletion")).map(json -> Json.read(json, ClusterTombstone.class)),
                at);
    }

    private static State state(String word) {
        return Arrays.stream(State.values())
                .filter(state -> EnumNames.of(state).equals(word))
                .findFirst()
                .orElseThrow(() -> new ProblemException(
                        new Problem.Failed("not_a_cluster", "The cluster's status response is malformed.")));
    }

    private static long count(JsonNode counts, String name) {
        return Math.max(0, counts.path(name).asLong(0));
    }

    private static String text(JsonNode node) {
        String text = node.asString("").replaceAll("\\p{Cntrl}", " ");
        return DisplayNames.abbreviated(text, LONGEST + 1);
    }
}
