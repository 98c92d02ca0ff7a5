package dev.covey.master.api.door;

import dev.covey.model.ClusterSpec;
import dev.covey.model.ClusterStatus;
import dev.covey.model.Kind;
import dev.covey.model.OwnClusterSpec;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.Type;
import dev.covey.runtime.resource.Resources;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * {@code /v1/clusters/{name}/{id}/…} is another name of {@code /v1/clusters/self/…}, or what a
 * linked cluster has there: the id decides, whatever the name says, so a former name works.
 */
final class Paths {

    /** The place of the id. */
    private static final int ID = 3;

    private Paths() {}

    /**
     * Where a path leads.
     *
     * @param segments as they are if it leads to this cluster
     * @param linked the cluster that is to be asked instead, if it is below one
     */
    record Way(List<String> segments, Optional<Resource<ClusterSpec, ClusterStatus>> linked) {}

    static Way way(List<String> segments, Resources resources) {
        boolean named =
                segments.size() > ID
                        && segments.get(0).equals("v1")
                        && segments.get(1).equals("clusters")
                        && Kind.ofPlural(segments.get(ID)).isEmpty();
        if (!named || isVerbOfSelf(segments)) {
            return new Way(segments, Optional.empty());
        }
        String id = segments.get(ID).replaceFirst(":[a-z]+$", "");
        Resource<ClusterSpec, ClusterStatus> cluster =
                resources
                        .get(Type.CLUSTER, id)
                        .orElseThrow(
                                () ->
                                        new ProblemException(
                                                new Problem.NotFound(
                                                        Kind.CLUSTER,
                                                        id.substring(
                                                                0, Math.min(id.length(), 64)))));
        if (!(cluster.spec() instanceof OwnClusterSpec)) {
            boolean below = segments.size() > ID + 1;
            boolean elsewhere = below && cluster.spec().remote().isPresent();
            return new Way(segments, elsewhere ? Optional.of(cluster) : Optional.empty());
        }
        List<String> canonical = new ArrayList<>(List.of("v1", "clusters", "self"));
        canonical.addAll(segments.subList(ID + 1, segments.size()));
        return new Way(canonical, Optional.empty());
    }

    /** What is below the alias itself, such as {@code self/masters} or {@code self/mail:test}. */
    private static boolean isVerbOfSelf(List<String> segments) {
        return segments.get(2).equals("self")
                && segments.get(3).matches("[a-z]+(-[a-z]+)*(:[a-z]+)?");
    }
}
