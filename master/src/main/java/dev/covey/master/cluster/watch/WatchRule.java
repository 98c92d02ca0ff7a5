package dev.covey.master.cluster.watch;

import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.runtime.resource.Resources;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Tells a watch stream which other resources to send again when a row changes. A rule is needed where a resource's view
 * includes data from a row that is not the resource's own. The stream needs no rule to send a resource whose
 * specification or status has changed. Thread-safe.
 */
@FunctionalInterface
public interface WatchRule {
    /**
     * Returns the function that one stream applies to each changed row, on its own thread. The stream leaves out the
     * keys of kinds that it does not watch.
     *
     * @param wanted the watched kinds, for skipping expensive work
     * @param start the resources when the stream opens
     */
    Function<WatchedChange, Stream<Key>> open(Set<Kind> wanted, Resources start);
}
