package dev.covey.master.vpn.subscription.page;

import dev.covey.master.vpn.subscription.format.ShareLinks;
import java.util.Optional;

/** Deep links that import a subscription into popular VPN apps. */
enum AppLink {
    HAPP("Happ"),
    V2RAYNG("v2rayNG"),
    STREISAND("Streisand"),
    HIDDIFY("Hiddify"),
    CLASH("Clash Verge"),
    SING_BOX("sing-box");

    private final String title;

    AppLink(String title) {
        this.title = title;
    }

    String title() {
        return title;
    }

    /** Returns where its makers offer it for a system; empty if it does not run there. */
    Optional<String> installPage(VisitorDevice device) {
        boolean apple = device == VisitorDevice.IOS || device == VisitorDevice.MACOS;
        boolean phone = device == VisitorDevice.IOS || device == VisitorDevice.ANDROID;
        return switch (this) {
            case HAPP ->
                Optional.of(
                        device == VisitorDevice.ANDROID
                                ? "https://play.google.com/store/apps/details?id=com.happproxy"
                                : apple
                                        ? "https://apps.apple.com/app/id6504287215"
                                        : "https://github.com/Happ-proxy/happ-desktop/releases/latest");
            case V2RAYNG ->
                Optional.of("https://github.com/2dust/v2rayNG/releases/latest")
                        .filter(_ -> device == VisitorDevice.ANDROID);
            case STREISAND ->
                Optional.of("https://apps.apple.com/app/id6450534064").filter(_ -> apple);
            case HIDDIFY ->
                Optional.of(
                        device == VisitorDevice.IOS
                                ? "https://apps.apple.com/app/id6596777532"
                                : "https://github.com/hiddify/hiddify-app/releases/latest");
            case CLASH ->
                Optional.of("https://github.com/clash-verge-rev/clash-verge-rev/releases/latest")
                        .filter(_ -> !phone);
            case SING_BOX ->
                Optional.of("https://sing-box.sagernet.org/clients/" + (apple ? "apple/" : "android/"))
                        .filter(_ -> apple || phone);
        };
    }

    String link(String url, String profile) {
        String encoded = ShareLinks.encoded(url);
        String name = ShareLinks.encoded(profile);
        return switch (this) {
            case SING_BOX -> "sing-box://import-remote-profile?url=" + encoded + "#" + name;
            case V2RAYNG -> "v2rayng://install-sub?url=" + encoded + "#" + name;
            case HIDDIFY -> "hiddify://import/" + url + "#" + name;
            case STREISAND -> "streisand://import/" + url;
            case HAPP -> "happ://add/" + url;
            case CLASH -> "clash://install-config?url=" + encoded + "&name=" + name;
        };
    }
}
