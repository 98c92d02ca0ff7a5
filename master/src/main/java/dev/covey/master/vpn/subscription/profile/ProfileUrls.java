package dev.covey.master.vpn.subscription.profile;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The URLs of one subscription. All of them contain its token and are secret.
 *
 * @param primary the one that users are given
 * @param stable whether that names the cluster's stable address
 * @param alternatives the same subscription on other nodes, best first
 */
public record ProfileUrls(String primary, boolean stable, List<String> alternatives) {

    /** Copies the list. */
    public ProfileUrls {
        alternatives = List.copyOf(alternatives);
    }

    /** Returns the best URL that is not on {@code host}, the value of a request's Host header. */
    public Optional<String> fallbackFor(String host) {
        return Stream.concat(Stream.of(primary), alternatives.stream())
                .filter(url -> !url.startsWith("https://" + host + "/"))
                .findFirst();
    }

    @Override
    public String toString() {
        return "ProfileUrls[" + (1 + alternatives.size()) + "]";
    }
}
