package dev.covey.model.cluster;

import dev.covey.model.FieldChecks;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.net.HostLiterals;
import dev.covey.model.net.HostPort;
import java.net.URL;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A published base URL for subscriptions. A user's subscription URL is this URL, a slash and the user's token.
 *
 * @param path empty, or starts with a slash and does not end with one
 */
public record SubscriptionUrl(HostPort server, String path) {

    /** The path of subscription URLs while no base URL is published. */
    public static final String DEFAULT_PATH = "/sub";

    private static final String FIELD = "subscriptionUrls";
    private static final int HTTPS = 443;
    private static final Pattern URL = Pattern.compile("https://([^/]+)((?:/[\\w~-][\\w.~-]*)*)/?");

    /** Reads a URL, or refuses it with a problem. */
    public static SubscriptionUrl parse(String text) {
        FieldChecks.text(FIELD, text, 1, 255);
        Matcher parts = URL.matcher(text);
        FieldChecks.that(parts.matches(), FIELD, "like https://HOST[:PORT][/PATH], without a query", text);
        return new SubscriptionUrl(HostPort.parse(FIELD, parts.group(1), HTTPS), parts.group(2));
    }

    /** Returns whether the URL's host is one of a node's own names or addresses. */
    public boolean names(NodeSpec node) {
        return node.hosts().stream().anyMatch(host -> HostLiterals.same(host, server.host()));
    }

    @Override
    public String toString() {
        return "https://" + server.toString().replaceFirst(":" + HTTPS + "$", "") + path;
    }
}
