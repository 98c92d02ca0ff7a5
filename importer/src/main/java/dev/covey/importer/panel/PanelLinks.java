package dev.covey.importer.panel;

import java.util.List;
import java.util.Map;

/**
 * Where and how a panel serves subscription URLs.
 *
 * @param urls the base URLs that precede a token, without a trailing slash; the host {@code *} if the panel does not
 *     know its own
 * @param formats Covey's name of the format, for each URL that always serves one format
 * @param secrets the keys that sign tokens
 * @param certificateFile the panel's path of its HTTPS certificate; empty for none
 * @param title the name that apps show; empty for none
 * @param supportUrl where users get help; empty for none
 */
public record PanelLinks(
        List<String> urls,
        Map<String, String> formats,
        List<String> secrets,
        String certificateFile,
        String keyFile,
        String title,
        String supportUrl) {
    /** Joins an origin and a path, each with or without slashes at its ends. */
    static String url(String origin, String path) {
        String base = origin.contains("://") ? origin : "https://" + origin;
        return (base.replaceAll("/+$", "") + "/" + path.replaceAll("^/+", "")).replaceAll("/+$", "");
    }

    /** Omits the secrets. */
    @Override
    public String toString() {
        return "PanelLinks" + urls;
    }
}
