package dev.covey.model.cluster;

import dev.covey.model.FieldChecks;
import dev.covey.model.language.MessageCatalog;
import java.util.List;

/**
 * What a seller adds to all subscriptions, besides the cluster's profile title and support URL.
 *
 * @param defaultLanguage the code of the language for clients that ask for no known language; empty for English
 * @param logo see {@link LogoImages}; empty for none
 * @param announcement shown on the page and in apps; empty for none
 * @param subscriptionHeaders see {@link CustomHeaders}
 */
public record BrandingSettings(
        String defaultLanguage, String logo, String announcement, List<String> subscriptionHeaders) {
    /** Apps have room for only a few lines. */
    private static final int MAX_ANNOUNCEMENT = 200;

    /** The settings of a new cluster. */
    public static final BrandingSettings NONE = new BrandingSettings("", "", "", List.of());

    public BrandingSettings {
        subscriptionHeaders = List.copyOf(subscriptionHeaders);
        if (!defaultLanguage.isEmpty()) {
            List<String> known = MessageCatalog.languages();
            FieldChecks.that(
                    known.contains(defaultLanguage),
                    "defaultLanguage",
                    "one of " + String.join(", ", known),
                    defaultLanguage);
        }
        if (!logo.isEmpty()) {
            LogoImages.check("logo", logo);
        }
        FieldChecks.text("announcement", announcement, 0, MAX_ANNOUNCEMENT);
        CustomHeaders.check("subscriptionHeaders", subscriptionHeaders);
    }
}
