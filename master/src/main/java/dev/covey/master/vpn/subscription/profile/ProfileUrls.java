package dev.covey.master.vpn.subscription.profile;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The URLs of one subscription. All of them contain its token and are secret.
 *
 * @param primary the URL that users are given
 * @param stable whether the operator has published the primary URL's address, as a subscription URL or the cluster's
 *     stable address
 * @param alternatives the same subscription at the other published URLs, best first
 */
public record ProfileUrls(String primary, boolean stable, List<String> alternatives) {

    private static final Pattern ORIGIN = Pattern.compile("^https://[^/]*");
    private static final Pattern NOT_IN_AUTHORITY = Pattern.compile("[^\\w.:\\[\\]-]");

    /** Copies the list. */
    public ProfileUrls {
        alternatives = List.copyOf(alternatives);
    }

    /**
     * Returns the URLs that a client may see. If none is published, it learns no address but the one that it has used.
     *
     * @param host the value of its Host header
     */
    public ProfileUrls requestedAt(String host) {
        if (stable) {
            return this;
        }
        String path = ORIGIN.matcher(primary).replaceFirst("");
        return new ProfileUrls("https://" + authority(host) + path, false, List.of());
    }

    private static String authority(String host) {
        String safe = NOT_IN_AUTHORITY.matcher(host).replaceAll("");
        return safe.endsWith(":443") ? safe.substring(0, safe.lastIndexOf(':')) : safe;
    }

    /** Returns the best URL that is not on {@code host}, the value of a request's Host header. */
    public Optional<String> fallbackFor(String host) {
        return Stream.concat(Stream.of(primary), alternatives.stream())
                .filter(url -> !url.startsWith("https://" + authority(host) + "/"))
                .findFirst();
    }

    @Override
    public String toString() {
        return "ProfileUrls[" + (1 + alternatives.size()) + "]";
    }
}
