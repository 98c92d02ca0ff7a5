package dev.covey.model.guests;

import dev.covey.model.DisplayNames;
import java.util.Locale;

/** The names and virtual addresses by which instances and elastic clusters are known inside a private network. */
public final class NetworkNames {

    /** The virtual addresses of elastic clusters. They are link-local, so no network's range contains them. */
    public static final String SERVICE_RANGE = "169.254.192.0/19";

    /** The number of addresses in {@link #SERVICE_RANGE}. */
    public static final int SERVICE_ADDRESSES = 1 << 13;

    /** The domain of the clusters' qualified names. */
    public static final String DOMAIN = "cluster.internal";

    private static final int MAX_HOST_LENGTH = 63;

    private NetworkNames() {}

    /** Converts the name of an instance or a cluster to a host name. */
    public static String host(String name) {
        String plain = name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9-]+", "-");
        // A resolver would read a name without letters as an address.
        String named = plain.matches("[0-9-]*") ? "instance-" + plain.replaceAll("^-+", "") : plain;
        return DisplayNames.prefix(named.replaceAll("^-+", ""), MAX_HOST_LENGTH).replaceAll("-+$", "");
    }

    /** Returns the host name of a cluster that no instance can have. */
    public static String qualified(String cluster) {
        return host(cluster) + "." + DOMAIN;
    }

    /** Returns an address of {@link #SERVICE_RANGE}; any index wraps around. */
    public static String serviceAddress(int index) {
        int offset = Math.floorMod(index, SERVICE_ADDRESSES);
        return "169.254.%d.%d".formatted(192 + offset / 256, offset % 256);
    }
}
