package dev.covey.master.vpn.subscription.format;

import dev.covey.master.vpn.split.SplitRouting;
import dev.covey.master.vpn.subscription.profile.ProfileEntry;
import dev.covey.model.language.MessageCatalog;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/** The subscription formats for client apps. Browsers get a page instead. */
public enum SubscriptionFormat {
    /** Base64-encoded share links, one per line. Every app supports this. */
    BASE64("base64", "text/plain; charset=utf-8", ".txt"),
    /** Plain share links, one per line. */
    LINKS("links", "text/plain; charset=utf-8", ".txt"),
    /** sing-box as a local proxy. */
    SING_BOX("sing-box", "application/json", ".json"),
    /** sing-box as the VPN of the whole device, for its own applications. */
    SING_BOX_TUN("sing-box-tun", "application/json", ".json"),
    /** An array of Xray configurations, one per entry. */
    XRAY("xray", "application/json", ".json"),
    /** Mihomo, which others call Clash Meta. */
    MIHOMO("mihomo", "text/yaml; charset=utf-8", ".yaml");

    private static final int LONGEST = 32;

    private final String word;
    private final String mediaType;
    private final String extension;

    SubscriptionFormat(String word, String mediaType, String ending) {
        this.word = word;
        this.mediaType = mediaType;
        this.extension = ending;
    }

    /** Returns the query parameter value, as in {@code ?format=sing-box}. */
    public String word() {
        return word;
    }

    /** For the header {@code Content-Type}. */
    public String mediaType() {
        return mediaType;
    }

    /** Returns the file extension. */
    public String extension() {
        return extension;
    }

    /** Renders the response body. Requires at least one entry. */
    public byte[] write(List<ProfileEntry> entries, SplitRouting split) {
        return write(entries, split, "", MessageCatalog.ENGLISH);
    }

    /** Renders the response body for the app with this {@code User-Agent}. */
    public byte[] write(List<ProfileEntry> entries, SplitRouting split, String userAgent, MessageCatalog messages) {
        var app = new MihomoApp(userAgent);
        return switch (this) {
            case BASE64 -> ShareLinks.base64(entries);
            case LINKS -> ShareLinks.plain(entries);
            case SING_BOX -> SingBoxFormatter.proxy(FallbackGroups.forSingBox(entries, messages), split);
            case SING_BOX_TUN -> SingBoxFormatter.tunnel(FallbackGroups.forSingBox(entries, messages), split);
            case XRAY -> XrayFormatter.array(entries, split);
            case MIHOMO -> MihomoFormatter.document(FallbackGroups.forMihomo(entries, app, messages), split, app);
        };
    }

    /** Parses a format name, ignoring case and hyphens. */
    public static Optional<SubscriptionFormat> of(String word) {
        return Arrays.stream(values())
                .filter(f -> plain(f.word).equals(plain(word)))
                .findFirst();
    }

    private static String plain(String word) {
        return word.length() > LONGEST ? "" : word.toLowerCase(Locale.ROOT).replace("-", "");
    }

    /** Returns all format names, for error messages. */
    public static String words() {
        return Arrays.stream(values()).map(SubscriptionFormat::word).collect(Collectors.joining(", "));
    }
}
