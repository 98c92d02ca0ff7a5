package dev.covey.master.vpn.subscription.page;

import dev.covey.master.platform.qr.QrSvg;
import dev.covey.master.vpn.subscription.format.ShareLinks;
import dev.covey.master.vpn.subscription.profile.AccountDetails;
import dev.covey.master.vpn.subscription.profile.AccountSummary;
import dev.covey.master.vpn.subscription.profile.AmountFormatter;
import dev.covey.master.vpn.subscription.profile.ProfileBranding;
import dev.covey.master.vpn.subscription.profile.ProfileEntry;
import dev.covey.master.vpn.subscription.profile.ProfileEntry.Notice;
import dev.covey.master.vpn.subscription.profile.ProfileEntry.Server;
import dev.covey.master.vpn.subscription.profile.SubscriptionProfile;
import dev.covey.model.Sha256Digests;
import dev.covey.model.language.MessageCatalog;
import dev.covey.model.vpn.UserStatus.State;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Renders the subscription page as one self-contained HTML file without scripts. */
public final class SubscriptionPage {

    /** Allows the style of the page, and nothing else. */
    static final String POLICY = "default-src 'none'; style-src 'sha256-"
            + Base64.getEncoder()
                    .encodeToString(Sha256Digests.sha256(PageStylesheet.SHEET.getBytes(StandardCharsets.UTF_8)))
            + "'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

    private final StringBuilder page = new StringBuilder(16 * 1024);
    private final MessageCatalog messages;

    private final Optional<VisitorDevice> device;

    private SubscriptionPage(MessageCatalog messages, Optional<VisitorDevice> device) {
        this.messages = messages;
        this.device = device;
    }

    /** Returns the content security policy under which the page of a profile must be served. */
    public static String policy(SubscriptionProfile profile) {
        return profile.branding().logo().isEmpty() ? POLICY : POLICY + "; img-src data:";
    }

    /**
     * The page of a subscription, as HTML 5 in UTF-8. The apps for the device of this User-Agent come first. A visitor
     * at a former host is asked to add the subscription again.
     */
    public static String html(
            SubscriptionProfile profile, MessageCatalog messages, String userAgent, Optional<String> host) {
        return new SubscriptionPage(messages, VisitorDevice.of(userAgent)).render(profile, host);
    }

    private String render(SubscriptionProfile profile, Optional<String> host) {
        page.append("<!doctype html>\n<html lang=\"").append(messages.language());
        page.append("\" dir=\"").append(messages.direction()).append("\">\n<head>\n<meta charset=\"utf-8\">\n");
        page.append("<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n");
        page.append("<meta name=\"color-scheme\" content=\"light dark\">\n<title>");
        page.append(escaped(profile.title())).append("</title>\n<style>").append(PageStylesheet.SHEET);
        page.append("</style>\n</head>\n<body>\n<main>\n");
        languages();
        header(profile);
        account(profile);
        if (profile.entries().getFirst() instanceof Notice notice) {
            page.append("<p class=\"notice\">").append(escaped(notice.name())).append("</p>\n");
        } else {
            if (host.filter(name -> !isPublished(profile, name)).isPresent()) {
                page.append("<p class=\"notice\">")
                        .append(text("subscription.moved"))
                        .append("</p>\n");
            }
            subscription(profile);
            // Share links would bypass the device limit.
            if (!profile.details().limitsDevices()) {
                lines(profile.entries());
            }
            alternatives(profile.urls().alternatives());
        }
        page.append(TrafficChart.html(profile.details().traffic(), messages));
        if (!profile.supportUrl().isEmpty()) {
            support(profile.supportUrl());
        }
        return page.append("</main>\n</body>\n</html>\n").toString();
    }

    /** Ports do not count, because a proxy may change them. */
    private static boolean isPublished(SubscriptionProfile profile, String host) {
        String name = "(?i)https?://" + Pattern.quote(host.replaceFirst(":[0-9]+$", "")) + "[:/].*";
        return Stream.concat(Stream.of(profile.url()), profile.urls().alternatives().stream())
                .anyMatch(url -> url.matches(name));
    }

    private void header(SubscriptionProfile profile) {
        ProfileBranding branding = profile.branding();
        page.append("<header>");
        if (!branding.logo().isEmpty()) {
            page.append("<img alt=\"\" src=\"").append(escaped(branding.logo())).append("\">");
        }
        page.append("<h1>").append(isolated(profile.title())).append("</h1></header>\n");
        if (!branding.announcement().isEmpty()) {
            page.append("<p class=\"announcement\" dir=\"auto\">");
            page.append(escaped(branding.announcement())).append("</p>\n");
        }
    }

    private void account(SubscriptionProfile profile) {
        AccountSummary account = profile.account();
        AccountDetails details = profile.details();
        page.append("<dl>\n");
        row(text("account.name"), isolated(profile.user()));
        row(text("account.state"), state(account.state()));
        row(text("account.traffic"), traffic(account));
        if (details.limitsDevices()) {
            row(
                    text("account.devices"),
                    text("account.usedOfLimit", details.devices().size(), details.deviceLimit()));
        }
        row(
                text("account.expires"),
                account.expiresAt()
                        .map(account::format)
                        .map(SubscriptionPage::isolated)
                        .orElse(
                                account.state() == State.ON_HOLD
                                        ? text("account.expiresOnHold")
                                        : text("account.expiresNever")));

        page.append("</dl>\n");
    }

    private String state(State state) {
        return switch (state) {
            case ACTIVE -> text("state.active");
            case ON_HOLD -> text("state.onHold");
            case DISABLED -> text("state.disabled");
            case LIMITED -> text("state.limited");
            case EXPIRED -> text("state.expired");
        };
    }

    private String traffic(AccountSummary account) {
        String used = AmountFormatter.bytes(account.used(), messages);
        if (account.limit() == 0) {
            return text("account.usedWithoutLimit", used);
        }
        long shown = Math.min(account.used(), account.limit());
        return text("account.usedOfLimit", used, AmountFormatter.bytes(account.limit(), messages))
                + " <progress aria-label=\"%s\" value=\"%s\" max=\"%s\"></progress>"
                        .formatted(text("account.used"), shown, account.limit());
    }

    private void subscription(SubscriptionProfile profile) {
        page.append("<section>\n<h2>").append(text("subscription.title")).append("</h2>\n");
        page.append("<p>").append(text("subscription.hint")).append("</p>\n");
        if (profile.details().limitsDevices()) {
            page.append("<p>").append(text("subscription.deviceId")).append("</p>\n");
        }
        // A device cannot scan its own screen.
        apps(profile);
        code(profile.url());
        page.append("</section>\n");
    }

    private void apps(SubscriptionProfile profile) {
        List<AppLink> others = new ArrayList<>();
        for (AppLink app : AppLink.values()) {
            device.flatMap(app::installPage)
                    .ifPresentOrElse(
                            install -> {
                                page.append("<p class=\"apps own\">");
                                anchor(app.link(profile.url(), profile.title()), app.title());
                                anchor(install, messages.text("apps.install"));
                                page.append("</p>\n");
                            },
                            () -> others.add(app));
        }
        boolean folded = others.size() < AppLink.values().length;
        page.append(folded ? "<details>\n<summary>" + text("apps.others") + "</summary>\n" : "");
        page.append("<p class=\"apps\">");
        others.forEach(app -> anchor(app.link(profile.url(), profile.title()), app.title()));
        page.append(folded ? "</p>\n</details>\n" : "</p>\n");
    }

    /** The links keep the page's own URL, so they work at every address and without scripts. */
    private void languages() {
        page.append("<nav aria-label=\"").append(text("language.choose")).append("\">");
        for (String code : MessageCatalog.languages()) {
            page.append("<a lang=\"%1$s\" href=\"?format=html&amp;lang=%1$s\"%2$s>%3$s</a> "
                    .formatted(
                            code,
                            code.equals(messages.language()) ? " aria-current=\"true\"" : "",
                            escaped(MessageCatalog.choose(code, code).text("language.name"))));
        }
        page.append("</nav>\n");
    }

    private void lines(List<ProfileEntry> entries) {
        page.append("<section>\n<h2>").append(text("servers.title")).append("</h2>\n");
        for (ProfileEntry entry : entries) {
            if (entry instanceof Server) {
                String link = ShareLinks.link(entry);
                page.append("<details>\n<summary>").append(isolated(entry.name()));
                page.append("</summary>\n");
                code(link);
                page.append("</details>\n");
            }
        }
        page.append("</section>\n");
    }

    private void alternatives(List<String> urls) {
        if (urls.isEmpty()) {
            return;
        }
        page.append("<section>\n<h2>").append(text("alternatives.title")).append("</h2>\n");
        page.append("<p>").append(text("alternatives.hint")).append("</p>\n");
        for (String url : urls) {
            page.append("<p class=\"link\"><code>").append(escaped(url)).append("</code></p>\n");
        }
        page.append("</section>\n");
    }

    private void code(String text) {
        QrSvg.of(text, text("subscription.qrCode"))
                .ifPresent(svg -> page.append(svg).append('\n'));
        page.append("<p class=\"link\"><code>").append(escaped(text)).append("</code></p>\n");
    }

    /** Links the support URL only if its scheme is safe; otherwise shows it as text. */
    private void support(String url) {
        page.append("<p class=\"support\">");
        if (url.matches("(?i)(https?://|mailto:|tg:).+")) {
            anchor(url, messages.text("support.link"));
        } else {
            page.append(text("support.text", messages.leftToRight(url)));
        }
        page.append("</p>\n");
    }

    private void anchor(String url, String title) {
        page.append("<a rel=\"noreferrer\" href=\"").append(escaped(url)).append("\">");
        page.append(escaped(title)).append("</a> ");
    }

    private void row(String term, String html) {
        page.append("<dt>").append(term).append("</dt><dd>").append(html).append("</dd>\n");
    }

    /** Returns a message as HTML. */
    private String text(String key, Object... arguments) {
        return escaped(messages.text(key, arguments));
    }

    /** Returns HTML for a text whose direction of writing may differ from that of the page. */
    private static String isolated(String text) {
        return "<bdi>" + escaped(text) + "</bdi>";
    }

    /** Escapes text for HTML content or a quoted attribute. */
    static String escaped(String text) {
        return text.replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&quot;")
                .replace("'", "&#39;");
    }
}
