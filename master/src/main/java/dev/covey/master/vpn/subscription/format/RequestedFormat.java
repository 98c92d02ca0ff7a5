package dev.covey.master.vpn.subscription.format;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The response that a client asks for: an app's format or the web page. */
public sealed interface RequestedFormat {

    /** The HTML page for browsers. */
    record Page() implements RequestedFormat {}

    /** A configuration file for a VPN app. */
    record File(SubscriptionFormat format) implements RequestedFormat {}

    /** The format name of the HTML page. */
    String PAGE = "html";

    /** Maps a {@code User-Agent} prefix to the app's preferred format. */
    record Application(Pattern start, SubscriptionFormat format) {}

    /** The apps that take Xray configurations as well as share links. */
    Pattern XRAY_APPS = Pattern.compile("happ|streisand|v2rayn", Pattern.CASE_INSENSITIVE);

    /** The first match wins; unlisted apps get share links. */
    List<Application> APPLICATIONS = List.of(
            application("SFA|SFI|SFM|SFT", SubscriptionFormat.SING_BOX_TUN),
            application("sing-box|karing|hiddify", SubscriptionFormat.SING_BOX),
            application(
                    "clash-verge|clash[-.]?meta|clashmeta|flclash|mihomo|murge" + "|koala-clash|stash|clash",
                    SubscriptionFormat.MIHOMO));

    /**
     * Negotiates the format from the {@code format} parameter, then {@code Accept}, then {@code User-Agent}. Empty if
     * the parameter is unknown.
     */
    static Optional<RequestedFormat> of(Optional<String> format, Optional<String> accept, Optional<String> userAgent) {
        if (format.isPresent()) {
            return format.get().equals(PAGE)
                    ? Optional.of(new Page())
                    : SubscriptionFormat.of(format.get()).map(File::new);
        }
        if (accept.filter(a -> a.contains("text/html")).isPresent()) {
            return Optional.of(new Page());
        }
        String agent = userAgent.orElse("");
        return Optional.of(new File(APPLICATIONS.stream()
                .filter(a -> a.start().matcher(agent).lookingAt())
                .map(Application::format)
                .findFirst()
                .orElse(SubscriptionFormat.BASE64)));
    }

    /** Returns the format to use while a profile has settings for which share links have no place. */
    static SubscriptionFormat withRules(SubscriptionFormat usual, Optional<String> userAgent) {
        return XRAY_APPS.matcher(userAgent.orElse("")).lookingAt() ? SubscriptionFormat.XRAY : usual;
    }

    private static Application application(String start, SubscriptionFormat format) {
        return new Application(Pattern.compile(start, Pattern.CASE_INSENSITIVE), format);
    }
}
