package dev.covey.master.vpn.subscription.profile;

import dev.covey.model.cluster.BrandingSettings;
import java.util.List;

/**
 * The {@link BrandingSettings} as a part of a profile. This record has no checks, so that a worker can read what a
 * master of another version has accepted.
 */
public record ProfileBranding(String defaultLanguage, String logo, String announcement, List<String> headers) {
    /** English, without any additions. */
    public static final ProfileBranding NONE = of(BrandingSettings.NONE);

    /** Copies the cluster's settings. */
    public static ProfileBranding of(BrandingSettings settings) {
        return new ProfileBranding(
                settings.defaultLanguage(), settings.logo(), settings.announcement(), settings.subscriptionHeaders());
    }

    /** Returns a copy with another logo; empty for none. */
    public ProfileBranding withLogo(String other) {
        return new ProfileBranding(defaultLanguage, other, announcement, headers);
    }
}
