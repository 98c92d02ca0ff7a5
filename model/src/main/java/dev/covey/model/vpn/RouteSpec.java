package dev.covey.model.vpn;

import dev.covey.model.ResourceSpec;
import dev.covey.model.Setting;
import dev.covey.model.cluster.access.ResellerVisible;

/**
 * A named pool of inbounds, shown as one entry in a VPN user's app.
 *
 * @param algorithm How users are spread over its inbounds. With all, apps list each as a location of its own.
 * @param split What apps send through it: all (the default), all except the split list, or only that.
 * @param splitList The split list for the modes except and only; empty for none.
 */
public record RouteSpec(
        @Setting(byDefault = "\"leastLoaded\"") Algorithm algorithm,
        @Setting(byDefault = "\"default\"") SplitMode split,

        @Setting(byDefault = "\"\"", refersTo = SplitListSpec.class)
        String splitList)
        implements ResourceSpec, ResellerVisible {

    public RouteSpec {
        split.checkList(splitList);
    }

    /** Creates a route that carries all traffic. */
    public RouteSpec(Algorithm algorithm) {
        this(algorithm, SplitMode.DEFAULT, "");
    }

    /** How one inbound of the pool is chosen for a user. */
    public enum Algorithm {
        LEAST_LOADED,
        ROUND_ROBIN,
        /** Users get every location. Only inbounds with the same display name and position share their users. */
        ALL
    }
}
