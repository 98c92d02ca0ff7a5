package dev.covey.master.vpn.subscription;

import dev.covey.master.vpn.subscription.format.ShareLinks;
import dev.covey.master.vpn.subscription.format.SubscriptionFormat;
import dev.covey.master.vpn.subscription.page.SubscriptionPage;
import dev.covey.master.vpn.subscription.profile.AccountSummary;
import dev.covey.master.vpn.subscription.profile.ProfileBranding;
import dev.covey.master.vpn.subscription.profile.SubscriptionProfile;
import dev.covey.model.DisplayNames;
import dev.covey.model.cluster.CustomHeaders;
import dev.covey.model.language.MessageCatalog;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.regex.Pattern;

/**
 * Builds subscription responses with the conventional headers that VPN apps read. {@code subscription-userinfo} always
 * has all four keys, because some apps show nothing if one is missing.
 */
final class SubscriptionHeaders {

    private static final String UPDATE_HOURS = "1";
    private static final Pattern NOT_IN_FILE_NAME = Pattern.compile("[^A-Za-z0-9._@-]");

    private SubscriptionHeaders() {}

    /**
     * Returns the response for a VPN app. A refused device gets a notice, and the headers that Remnawave introduced.
     */
    static SubscriptionResponse forDevice(
            SubscriptionProfile profile,
            SubscriptionFormat format,
            SubscriptionRequest request,
            MessageCatalog messages) {
        if (!profile.details().limitsDevices()
                || !SubscriptionClient.of(request).isRefused(profile)) {
            return file(profile, format, request, messages);
        }
        boolean hasId = request.device().isPresent();
        var notice = hasId
                ? SubscriptionNotices.deviceLimit(profile.details().deviceLimit(), messages)
                : SubscriptionNotices.noDeviceId(messages);
        return file(profile.withNotice(notice), format, request, messages)
                .with("X-Hwid-Active", "true")
                .with("X-Hwid-Limit", "true")
                .with(hasId ? "X-Hwid-Max-Devices-Reached" : "X-Hwid-Not-Supported", "true");
    }

    private static SubscriptionResponse file(
            SubscriptionProfile profile,
            SubscriptionFormat format,
            SubscriptionRequest request,
            MessageCatalog messages) {
        Map<String, String> headers = new LinkedHashMap<>();
        Optional<PanelDocument> document = request.importedUrl().flatMap(ImportedUrl::document);
        if (document.isPresent()) {
            headers.put("Content-Type", "application/json");
            headers.put("Subscription-Userinfo", usage(profile.account()));
            addPrivacy(headers);
            return new SubscriptionResponse(200, headers, document.get().write(profile));
        }
        headers.put("Content-Type", format.mediaType());
        headers.put("Content-Disposition", attachment(profile.user() + format.extension()));
        headers.put("Subscription-Userinfo", usage(profile.account()));
        headers.put("Profile-Title", "base64:" + base64(profile.title()));
        headers.put("Profile-Update-Interval", UPDATE_HOURS);
        headers.put("Profile-Web-Page-Url", profile.url());

        request.host()
                .filter(_ -> profile.urls().stable())
                .flatMap(profile.urls()::fallbackFor)
                .ifPresent(url -> headers.put("Fallback-Url", url + query(request, format)));
        if (!profile.supportUrl().isEmpty()) {
            headers.put("Support-Url", inHeader(profile.supportUrl()));
        }
        addBranding(headers, profile.branding());
        addPrivacy(headers);
        return new SubscriptionResponse(
                200,
                headers,
                format.write(
                        profile.entries(), profile.split(), request.userAgent().orElse(""), messages));
    }

    private static void addBranding(Map<String, String> headers, ProfileBranding branding) {
        if (!branding.announcement().isEmpty()) {
            headers.put("Announce", "base64:" + base64(branding.announcement()));
        }
        CustomHeaders.parse(branding.headers()).forEach((name, value) -> {
            // A seller may replace the update interval, in any letter case.
            headers.keySet().removeIf(name::equalsIgnoreCase);
            headers.put(name, value);
        });
    }

    /** Returns the request's query for another URL of the same subscription. */
    private static String query(SubscriptionRequest request, SubscriptionFormat format) {
        StringJoiner query = new StringJoiner("&", "?", "").setEmptyValue("");
        request.format().ifPresent(_ -> query.add("format=" + format.word()));
        request.route()
                .map(name -> DisplayNames.abbreviated(name, DisplayNames.MAX_LENGTH))
                .ifPresent(name -> query.add("route=" + ShareLinks.encoded(name)));
        return query.toString();
    }

    /** Returns the response for a browser. */
    static SubscriptionResponse page(SubscriptionProfile profile, String html) {
        Map<String, String> headers = new LinkedHashMap<>();
        headers.put("Content-Type", "text/html; charset=utf-8");
        headers.put("Content-Security-Policy", SubscriptionPage.policy(profile));
        headers.put("Subscription-Userinfo", usage(profile.account()));
        addPrivacy(headers);
        return new SubscriptionResponse(200, headers, html.getBytes(StandardCharsets.UTF_8));
    }

    /** The URL is a secret, so forbid caching, indexing and referrers. */
    private static void addPrivacy(Map<String, String> headers) {
        headers.put("Cache-Control", "no-store");
        headers.put("Vary", "Accept, Accept-Language, User-Agent");
        headers.put("Referrer-Policy", "no-referrer");
        headers.put("X-Robots-Tag", "noindex");
        headers.put("X-Content-Type-Options", "nosniff");
    }

    private static String usage(AccountSummary account) {
        return "upload=" + account.upload() + "; download=" + account.download() + "; total=" + account.limit()
                + "; expire=" + account.expiresAt().map(Instant::getEpochSecond).orElse(0L);
    }

    /** RFC 6266: an ASCII fallback file name plus the UTF-8 name. */
    private static String attachment(String file) {
        String ascii = NOT_IN_FILE_NAME.matcher(file).replaceAll("_");
        return "attachment; filename=\"" + ascii + "\"; filename*=UTF-8''" + ShareLinks.encoded(file);
    }

    /** Field values are ASCII (RFC 9110, 5.5); whatever else a URL has is percent-encoded. */
    private static String inHeader(String url) {
        StringBuilder ascii = new StringBuilder();
        url.codePoints().forEach(c -> {
            if (c > ' ' && c < 0x7f) {
                ascii.appendCodePoint(c);
            } else {
                ascii.append(ShareLinks.encoded(Character.toString(c)));
            }
        });
        return ascii.toString();
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }
}
