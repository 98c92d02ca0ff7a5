package dev.covey.master.vpn.subscription;

import dev.covey.master.vpn.devices.DeviceInfo;
import java.util.Optional;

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
 * @param acceptLanguage the header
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
        Optional<String> acceptLanguage) {

    /** A request to one of Covey's own subscription URLs that asks for no language. */
    public SubscriptionRequest(
            String token,
            Optional<String> format,
            Optional<String> accept,
            Optional<String> userAgent,
            Optional<String> host,
            Optional<DeviceInfo> device,
            Optional<String> route) {
        this(token, format, accept, userAgent, host, device, Optional.empty(), route, Optional.empty());
    }

    /** A request without a Host header or a device. */
    public SubscriptionRequest(
            String token, Optional<String> format, Optional<String> accept, Optional<String> userAgent) {
        this(token, format, accept, userAgent, Optional.empty(), Optional.empty(), Optional.empty());
    }

    SubscriptionRequest byImportedUrl(ImportedUrl link, Optional<String> itsFormat, Optional<String> itsUserAgent) {
        return new SubscriptionRequest(
                token, itsFormat, accept, itsUserAgent, host, device, Optional.of(link), route, acceptLanguage);
    }

    /** Everything but the token. */
    @Override
    public String toString() {
        return "SubscriptionRequest[" + format + ", " + accept + ", " + userAgent + "]";
    }
}
