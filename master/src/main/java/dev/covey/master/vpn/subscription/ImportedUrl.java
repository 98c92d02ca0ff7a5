package dev.covey.master.vpn.subscription;

import dev.covey.master.vpn.subscription.profile.ProfileUrls;
import java.util.List;
import java.util.Optional;

/**
 * How a request by another panel's link differs from one by Covey's own.
 *
 * @param url the link without its suffix; secret
 * @param document what is served in place of a profile
 */
public record ImportedUrl(String url, Optional<PanelDocument> document) {
    /** Users learn their new link only once the cluster has published an address for it. */
    ProfileUrls shown(ProfileUrls own) {
        return own.stable() ? own : new ProfileUrls(url, false, List.of());
    }

    @Override
    public String toString() {
        return "ImportedUrl[" + document + "]";
    }
}
