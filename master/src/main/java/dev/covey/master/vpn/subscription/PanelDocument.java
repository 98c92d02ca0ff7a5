package dev.covey.master.vpn.subscription;

import dev.covey.master.vpn.subscription.format.ShareLinks;
import dev.covey.master.vpn.subscription.profile.AccountSummary;
import dev.covey.master.vpn.subscription.profile.ProfileEntry;
import dev.covey.master.vpn.subscription.profile.SubscriptionProfile;
import dev.covey.model.json.Json;
import dev.covey.model.vpn.ProtocolStack;
import java.time.Instant;
import java.util.Locale;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/** The JSON documents that other panels serve below a subscription URL, with the fields that Covey has values for. */
public enum PanelDocument {
    /** The account, as Marzban and PasarGuard describe it. */
    INFO,
    REMNAWAVE_INFO,
    XUI_INFO,
    USAGE,
    /** An access key for Outline, which takes one Shadowsocks server. */
    OUTLINE;

    /** Remnawave has no other way to say "never". */
    private static final Instant NEVER = Instant.parse("2099-12-31T00:00:00Z");

    byte[] write(SubscriptionProfile profile) {
        AccountSummary account = profile.account();
        ObjectNode json = Json.object();
        switch (this) {
            case INFO ->
                addLinks(
                        profile,
                        json.put("username", profile.user())
                                .put("status", account.state().name().toLowerCase(Locale.ROOT))
                                .put("used_traffic", account.used())
                                .put("data_limit", account.limit() == 0 ? null : Long.valueOf(account.limit()))
                                .put(
                                        "expire",
                                        account.expiresAt()
                                                .map(Instant::getEpochSecond)
                                                .orElse(null))
                                .put("subscription_url", profile.url()));
            case REMNAWAVE_INFO -> remnawave(profile, json.putObject("response"));
            case XUI_INFO ->
                json.put("uploadByte", account.upload())
                        .put("downloadByte", account.download())
                        .put("totalByte", account.limit())
                        .put(
                                "expire",
                                account.expiresAt().map(Instant::getEpochSecond).orElse(0L))
                        .put("subUrl", profile.url());
            case USAGE ->
                json.put("username", profile.user())
                        .putArray("usages")
                        .addObject()
                        .putNull("node_id")
                        .put("node_name", profile.title())
                        .put("used_traffic", account.used());
            case OUTLINE -> outline(profile, json);
        }
        return Json.bytes(json);
    }

    private static void remnawave(SubscriptionProfile profile, ObjectNode response) {
        AccountSummary account = profile.account();
        response.put("isFound", true)
                .put("subscriptionUrl", profile.url())
                .putObject("user")
                .put("username", profile.user())
                .put("userStatus", account.state().name())
                .put("isActive", SubscriptionNotices.of(account).isEmpty())
                .put("trafficUsedBytes", Long.toString(account.used()))
                .put("trafficLimitBytes", Long.toString(account.limit()))
                .put("expiresAt", account.expiresAt().orElse(NEVER).toString());
        addLinks(profile, response);
    }

    private static void outline(SubscriptionProfile profile, ObjectNode json) {
        servers(profile)
                .filter(server -> server.target().stack().protocol() == ProtocolStack.Protocol.SHADOWSOCKS
                        && server.target().stack().legacy())
                .findFirst()
                .ifPresentOrElse(
                        server -> json.put("server", server.target().host())
                                .put("server_port", server.target().port())
                                .put("password", server.account().secret())
                                .put("method", server.account().cipher()),
                        () -> json.putObject("error").put("message", "No server for Outline is available"));
    }

    private static void addLinks(SubscriptionProfile profile, ObjectNode json) {
        servers(profile).map(ShareLinks::link).forEach(json.putArray("links")::add);
    }

    private static Stream<ProfileEntry.Server> servers(SubscriptionProfile profile) {
        return profile.entries().stream()
                .filter(ProfileEntry.Server.class::isInstance)
                .map(ProfileEntry.Server.class::cast);
    }
}
