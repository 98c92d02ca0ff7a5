package dev.covey.master.vpn.subscription;

import dev.covey.master.vpn.addresses.FetchAddress;
import dev.covey.master.vpn.devices.DeviceInfo;
import dev.covey.model.DisplayNames;
import dev.covey.model.cluster.SubscriptionUrl;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A request for a path under {@code /sub/TOKEN}. All its fields are untrusted.
 *
 * @param format the query parameter
 * @param accept the header
 * @param userAgent the header
 * @param host the header
 * @param device from the headers that name it
 * @param importedUrl present if the token is an imported subscription URL's
 * @param route the query parameter
 * @param acceptLanguage the header, or the language that a visitor has chosen
 * @param path what precedes the token, without the last slash
 */
public record SubscriptionRequest(
        String token,
        Optional<String> format,
        Optional<String> accept,
        Optional<String> userAgent,
        Optional<String> host,
        Optional<DeviceInfo> device,
        Optional<ImportedUrl> importedUrl,
        Optional<String> route,
        Optional<String> acceptLanguage,
        String path) {

    private static final int MAX_HOST_LENGTH = 260;

    /** A messenger fetches the new URL that a seller sends to a user, whose app has not moved yet. */
    private static final Pattern LINK_PREVIEW =
            Pattern.compile("(?i)bot\\b|preview|whatsapp|facebookexternalhit|vkshare|viber");

    /** A request to one of Covey's own subscription URLs that asks for no language. */
    public SubscriptionRequest(
            String token,
            Optional<String> format,
            Optional<String> accept,
            Optional<String> userAgent,
            Optional<String> host,
            Optional<DeviceInfo> device,
            Optional<String> route) {
        this(
                token,
                format,
                accept,
                userAgent,
                host,
                device,
                Optional.empty(),
                route,
                Optional.empty(),
                SubscriptionUrl.DEFAULT_PATH);
    }

    /** A request without a Host header or a device. */
    public SubscriptionRequest(
            String token, Optional<String> format, Optional<String> accept, Optional<String> userAgent) {
        this(token, format, accept, userAgent, Optional.empty(), Optional.empty(), Optional.empty());
    }

    SubscriptionRequest byImportedUrl(ImportedUrl link, Optional<String> itsFormat, Optional<String> itsUserAgent) {
        return new SubscriptionRequest(
                token, itsFormat, accept, itsUserAgent, host, device, Optional.of(link), route, acceptLanguage, path);
    }

    /**
     * Returns the URL without anything secret. A panel's path may hold a part of its token, so that is left out. Empty
     * for a link preview.
     */
    Optional<FetchAddress> address() {
        return host.filter(_ -> !LINK_PREVIEW.matcher(userAgent.orElse("")).find())
                .map(name -> DisplayNames.prefix(name.toLowerCase(Locale.ROOT), MAX_HOST_LENGTH))
                .map(name -> importedUrl
                        .map(link -> new FetchAddress(link.url().replaceFirst("://.*", "://") + name, true, ""))
                        .orElseGet(() -> new FetchAddress("https://" + name + path, false, "")));
    }

    /** Everything but the token. */
    @Override
    public String toString() {
        return "SubscriptionRequest[" + format + ", " + accept + ", " + userAgent + "]";
    }
}
