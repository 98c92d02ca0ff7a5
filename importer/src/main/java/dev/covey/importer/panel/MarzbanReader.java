package dev.covey.importer.panel;

import dev.covey.importer.database.SourceDatabase;
import dev.covey.importer.database.SourceErrors;
import dev.covey.importer.database.SourceRow;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;

/** Reads Marzban, where a user has one secret for each protocol and a list of inbounds that they may not use. */
final class MarzbanReader {
    static final PanelSchema SCHEMA = new PanelSchema(MarzbanAccounts.TABLES + """
            proxies id user_id type settings
            exclude_inbounds_association proxy_id inbound_tag
            inbounds tag
            """);

    private final SourceDatabase database;
    private final Map<String, String> variables;
    private final PanelXrayConfig config;
    private final Function<String, List<SourceRow>> proxies;
    private final Function<String, List<SourceRow>> exclusions;

    MarzbanReader(SourceDatabase database, PanelFiles files) {
        this.database = database;
        variables = files.variables("marzban");
        config = files.xray(variables.getOrDefault("XRAY_JSON", ""));
        proxies = database.index("proxies", "user_id");
        exclusions = database.index("exclude_inbounds_association", "proxy_id");
    }

    PanelData read() {
        var hosts = database.index("hosts", "inbound_tag");
        var known = database.index("inbounds", "tag");
        List<String> excluded =
                List.of(variables.getOrDefault("XRAY_EXCLUDE_INBOUND_TAGS", "").split("\\s+"));
        List<PanelInbound> inbounds = config.inbounds(tag -> !excluded.contains(tag), tag -> hosts.apply(tag).stream());
        if (inbounds.stream().allMatch(inbound -> known.apply(inbound.id()).isEmpty())) {
            throw SourceErrors.unusable(
                    "The Xray configuration has none of the database's inbounds. Use the file that XRAY_JSON names.");
        }
        var accounts = new MarzbanAccounts(database);
        List<PanelUser> users = database.rows("users").stream()
                .map(row -> accounts.user(row, secrets(row, inbounds), PanelUser.Devices.ANY, List.of()))
                .toList();
        PanelLinks links = accounts.links(
                variables,
                variables.getOrDefault("XRAY_SUBSCRIPTION_URL_PREFIX", ""),
                variables.getOrDefault("SUB_PROFILE_TITLE", ""),
                variables.getOrDefault("SUB_SUPPORT_URL", ""));
        return new PanelData(
                PanelData.installationOf(links.secrets().stream()), inbounds, users, links, config.notes());
    }

    private List<PanelUser.Secret> secrets(SourceRow user, List<PanelInbound> inbounds) {
        List<PanelUser.Secret> secrets = new ArrayList<>();
        for (SourceRow proxy : proxies.apply(user.text("id"))) {
            JsonNode settings = proxy.json("settings");
            List<String> denied = exclusions.apply(proxy.text("id")).stream()
                    .map(row -> row.text("inbound_tag"))
                    .toList();
            for (PanelInbound inbound : inbounds) {
                if (inbound.protocol().equalsIgnoreCase(proxy.text("type")) && !denied.contains(inbound.id())) {
                    secrets.add(inbound.secret(
                            settings.path(inbound.secretField()).asString(""),
                            settings.path("flow").asString(""),
                            settings.path("method").asString("chacha20-ietf-poly1305")));
                }
            }
        }
        return secrets;
    }
}
