package dev.covey.master.elastic.clusters;

import dev.covey.master.elastic.control.ClusterVersion;
import dev.covey.model.StateEnum;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.storage.PulledImage;
import dev.covey.runtime.resource.Resources;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A kept version of an elastic cluster.
 *
 * @param image The reference that its image was pulled from, or else the image's name; empty if the image is deleted.
 * @param digest The image's digest; empty in a cloud.
 * @param changes What differs from the version that was healthy before, such as image or environment.
 * @param rollbackTo The version that it repeats, if a user has rolled back.
 * @param why Why it has failed; empty unless it has.
 */
public record VersionView(
        int number,
        Instant createdAt,
        VersionState state,
        String image,
        String digest,
        List<String> changes,
        Optional<Integer> rollbackTo,
        String why) {
    /** What became of a version. */
    public enum VersionState implements StateEnum {
        /** New instances get it, but it has not been healthy on all of them yet. */
        PENDING,
        CURRENT,
        /** It was healthy, and a newer version has followed. */
        REPLACED,
        /** A newer version followed before it was healthy on all instances. */
        SKIPPED,
        FAILED
    }

    static VersionView of(ClusterVersion version, ElasticSpec spec, Resources resources) {
        String id = version.member().image();
        var image =
                resources.get(GuestKinds.IMAGE, id).filter(_ -> !spec.shape().inCloud());
        return new VersionView(
                version.number(),
                version.createdAt(),
                state(version, spec),
                image.map(found -> found.spec()
                                .pulled()
                                .map(PulledImage::reference)
                                .orElse(found.name()))
                        .orElse(spec.shape().inCloud() ? id : ""),
                image.map(found -> found.spec().digest()).orElse(""),
                version.changes(),
                version.rollbackTo(),
                version.failure().map(ClusterVersion.Failure::message).orElse(""));
    }

    private static VersionState state(ClusterVersion version, ElasticSpec spec) {
        if (version.failure().isPresent()) {
            return VersionState.FAILED;
        }
        if (version.number() == spec.version()) {
            return version.healthy() ? VersionState.CURRENT : VersionState.PENDING;
        }
        return version.healthy() ? VersionState.REPLACED : VersionState.SKIPPED;
    }
}
