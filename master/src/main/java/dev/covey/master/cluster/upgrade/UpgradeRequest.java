package dev.covey.master.cluster.upgrade;

import dev.covey.master.platform.http.IntRange;
import dev.covey.master.platform.version.ReleaseVersion;
import dev.covey.model.Destination;
import dev.covey.model.FieldChecks;
import java.util.List;
import java.util.Optional;

/**
 * The request to plan or start an upgrade.
 *
 * @param source A directory on the active master, a URL, 'deb URL SUITE COMPONENT', or 'package' for the Debian package
 *     on the active master. Defaults to that package if it is newer, or else to the source of the last upgrade.
 * @param version Defaults to the newest version of the source.
 * @param back Go to an older version. Without a source, nodes use the version that they kept.
 * @param nodes Only these nodes.
 * @param skip Not these nodes.
 * @param nodeTimeoutSeconds How long a node may take to be healthy again. Defaults to 180.
 */
record UpgradeRequest(
        @Destination Optional<String> source,
        Optional<String> version,
        Optional<Boolean> back,
        Optional<List<String>> nodes,
        Optional<List<String>> skip,
        @IntRange(min = 10, max = 3600) Optional<Integer> nodeTimeoutSeconds) {
    UpgradeRequest {
        source.ifPresent(text -> FieldChecks.text("source", text, 1, 500));
        version.ifPresent(text ->
                FieldChecks.that(ReleaseVersion.parse(text).isPresent(), "version", "a version such as 1.2.0", text));
    }

    boolean goesBack() {
        return back.orElse(false);
    }

    int timeoutSeconds() {
        return nodeTimeoutSeconds.orElse(180);
    }
}
