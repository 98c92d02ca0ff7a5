package dev.covey.master.vpn.subscription;

import dev.covey.master.vpn.subscription.profile.ProfileUrls;
import java.util.List;
import java.util.Optional;

/**
 * The extra data of a request to an imported subscription URL, which a request to one of Covey's own URLs lacks.
 *
 * @param url the subscription URL without its suffix; secret
 * @param document what is served in place of a profile
 */
public record ImportedUrl(String url, Optional<PanelDocument> document) {
    /** Users learn their new subscription URL only once the cluster has published an address for it. */
    ProfileUrls shown(ProfileUrls own) {
        return own.stable() ? own : new ProfileUrls(url, false, List.of());
    }

    @Override
    public String toString() {
        return "ImportedUrl[" + document + "]";
    }
}
