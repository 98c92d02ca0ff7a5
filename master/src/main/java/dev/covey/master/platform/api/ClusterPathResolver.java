package dev.covey.master.platform.api;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.catalog.KindCatalog;
import dev.covey.model.cluster.ClusterSpec;
import dev.covey.model.cluster.ClusterStatus;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.OwnClusterSpec;
import dev.covey.runtime.resource.Resources;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Resolves {@code /v1/clusters/{name}/{id}/…} to {@code /v1/clusters/self/…} or to a linked cluster. Only the id
 * matters, so former names still work.
 */
final class ClusterPathResolver {

    /** Index of the id segment. */
    private static final int ID = 3;

    private ClusterPathResolver() {}

    /**
     * A resolved path.
     *
     * @param segments the path to route, here or on the linked cluster
     * @param linked the linked cluster to forward to instead, if any
     */
    record ResolvedPath(List<String> segments, Optional<Resource<ClusterSpec, ClusterStatus>> linked) {}

    static ResolvedPath resolve(List<String> segments, Resources resources) {
        boolean named = segments.size() > ID
                && segments.get(0).equals("v1")
                && segments.get(1).equals("clusters")
                && KindCatalog.ofPlural(segments.get(ID)).isEmpty();
        if (!named || isVerbOfSelf(segments)) {
            return new ResolvedPath(segments, Optional.empty());
        }
        String id = segments.get(ID).replaceFirst(":[a-z]+$", "");
        Resource<ClusterSpec, ClusterStatus> cluster = resources
                .get(CoreKinds.CLUSTER, id)
                .orElseThrow(() -> new ProblemException(
                        new Problem.NotFound(CoreKinds.CLUSTER, id.substring(0, Math.min(id.length(), 64)))));
        boolean elsewhere = segments.size() > ID + 1 && cluster.spec().remote().isPresent();
        if (!elsewhere && !(cluster.spec() instanceof OwnClusterSpec)) {
            return new ResolvedPath(segments, Optional.empty());
        }
        List<String> canonical = new ArrayList<>(List.of("v1", "clusters", "self"));
        canonical.addAll(segments.subList(ID + 1, segments.size()));
        return new ResolvedPath(canonical, Optional.of(cluster).filter(_ -> elsewhere));
    }

    /** Matches paths directly under the alias, such as {@code self/masters} or {@code self/mail:test}. */
    private static boolean isVerbOfSelf(List<String> segments) {
        return segments.get(2).equals("self") && segments.get(3).matches("[a-z]+(-[a-z]+)*(:[a-z]+)?");
    }
}
