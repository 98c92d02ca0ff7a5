package dev.covey.importer.panel;

import dev.covey.importer.database.SourceDatabase;
import dev.covey.importer.database.SourceRow;
import dev.covey.model.Sha256Digests;
import dev.covey.model.json.Json;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** Reads PasarGuard, where groups grant inbounds and the Xray configurations are in the database. */
final class PasarGuardReader {
    static final PanelSchema SCHEMA = new PanelSchema(MarzbanAccounts.TABLES + """
            users proxy_settings
            users_groups_association user_id groups_id
            groups id is_disabled
            inbounds_groups_association inbound_id group_id
            inbounds id tag
            core_configs config
            settings subscription
            admin_roles
            user_hwids
            """);

    private final SourceDatabase database;
    private final PanelFiles files;
    private final Map<String, PanelInbound> inbounds = new LinkedHashMap<>();
    private final List<ImportNote> notes = new ArrayList<>();

    PasarGuardReader(SourceDatabase database, PanelFiles files) {
        this.database = database;
        this.files = files;
    }

    PanelData read() {
        database.rows("core_configs").forEach(this::readCore);
        var accounts = new MarzbanAccounts(database);
        var memberships = database.index("users_groups_association", "user_id");
        var registered = database.index("user_hwids", "user_id");
        Map<String, List<String>> granted = tagsByGroup();
        JsonNode policy = setting("hwid");
        List<PanelUser> users = new ArrayList<>();
        for (SourceRow row : database.rows("users")) {
            Set<String> tags = memberships.apply(row.text("id")).stream()
                    .flatMap(member -> granted.getOrDefault(member.text("groups_id"), List.of()).stream())
                    .collect(Collectors.toSet());
            JsonNode settings = row.json("proxy_settings");
            var secrets = inbounds.values().stream()
                    .filter(inbound -> tags.contains(inbound.id()))
                    .map(inbound -> secret(inbound, settings.path(inbound.protocol())))
                    .toList();
            PanelUser.Devices devices = devices(row, policy, registered.apply(row.text("id")));
            boolean stricter = devices.limit() > 0 && !policy.path("forced").asBoolean(false);
            users.add(accounts.user(
                    row,
                    secrets,
                    devices,
                    stricter
                            ? List.of(
                                    ImportNote.changed(
                                            "With a device limit, apps that send no device id get no servers. The panel let them pass."))
                            : List.of()));
        }
        JsonNode subscription = setting("subscription");
        PanelLinks links = accounts.links(
                files.variables("pasarguard"),
                subscription.path("url_prefix").asString(""),
                subscription.path("profile_title").asString(""),
                subscription.path("support_url").asString(""));
        return new PanelData(
                PanelData.installationOf(links.secrets().stream()),
                List.copyOf(inbounds.values()),
                users,
                links,
                notes);
    }

    private JsonNode setting(String column) {
        return database.rows("settings").stream()
                .findFirst()
                .map(row -> row.json(column))
                .orElseGet(Json::object);
    }

    private void readCore(SourceRow core) {
        if (!core.text("type").matches("|xray")) {
            notes.add(ImportNote.dropped("The core '%s' is not Xray, and stays behind.".formatted(core.text("name"))));
            return;
        }
        var config = new PanelXrayConfig(core.json("config"));
        var hosts = database.index("hosts", "inbound_tag");
        List<String> excluded = List.of(core.text("exclude_inbound_tags").split(","));
        // A host that active users do not see is a message, such as "please renew".
        Predicate<SourceRow> real = host -> host.text("status").matches("\\W*|.*active.*");
        for (PanelInbound inbound : config.inbounds(
                tag -> !excluded.contains(tag), tag -> hosts.apply(tag).stream().filter(real))) {
            PanelInbound first = inbounds.putIfAbsent(inbound.id(), inbound);
            if (first != null && !first.equals(inbound)) {
                notes.add(ImportNote.dropped(
                        "Several cores have an inbound '%s'. Only the first comes over.".formatted(inbound.id())));
            }
        }
        notes.addAll(config.notes());
    }

    private Map<String, List<String>> tagsByGroup() {
        var grants = database.index("inbounds_groups_association", "group_id");
        var byId = database.index("inbounds", "id");
        Map<String, List<String>> tags = new HashMap<>();
        for (SourceRow group : database.rows("groups")) {
            if (!group.flag("is_disabled")) {
                tags.put(
                        group.text("id"),
                        grants.apply(group.text("id")).stream()
                                .flatMap(grant -> byId.apply(grant.text("inbound_id")).stream())
                                .map(inbound -> inbound.text("tag"))
                                .toList());
            }
        }
        return tags;
    }

    private static PanelUser.Devices devices(SourceRow user, JsonNode policy, List<SourceRow> known) {
        long limit = user.text("hwid_limit").isEmpty()
                ? policy.path("fallback_limit").asLong(0)
                : user.number("hwid_limit");
        return new PanelUser.Devices(
                policy.path("enabled").asBoolean(true) ? limit : 0,
                0,
                known.stream().map(row -> PanelUser.Device.of(row, "device_os")).toList());
    }

    /** Older versions keep the flow with the user, and newer ones with the inbound. */
    private static PanelUser.Secret secret(PanelInbound inbound, JsonNode settings) {
        String value = settings.path(inbound.secretField()).asString("");
        String flow = inbound.setting("flow").isEmpty() ? settings.path("flow").asString("") : inbound.setting("flow");
        return inbound.secret(
                inbound.isShadowsocks2022()
                        ? key(value, inbound.setting("method").contains("128") ? 16 : 32)
                        : value,
                flow,
                settings.path("method").asString(""));
    }

    private static String key(String password, int bytes) {
        return password.isEmpty() || isKey(password, bytes)
                ? password
                : Base64.getEncoder().encodeToString(Arrays.copyOf(Sha256Digests.sha256(Json.utf8(password)), bytes));
    }

    private static boolean isKey(String password, int bytes) {
        return password.matches(bytes == 16 ? "[A-Za-z0-9+/]{22}==" : "[A-Za-z0-9+/]{43}=");
    }
}
