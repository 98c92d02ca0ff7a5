package dev.covey.importer.panel;

import dev.covey.importer.database.SourceDatabase;
import dev.covey.importer.database.SourceErrors;
import dev.covey.importer.database.SourceRow;
import dev.covey.model.json.Json;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Reads Remnawave, where squads grant inbounds. Before version 3, tables refer to a user by t_id or by UUID. */
final class RemnawaveReader {
    static final PanelSchema SCHEMA = new PanelSchema("""
            users username short_uuid status traffic_limit_bytes traffic_limit_strategy expire_at created_at
            users vless_uuid trojan_password ss_password
            user_traffic used_traffic_bytes
            internal_squad_members internal_squad_uuid
            internal_squad_inbounds internal_squad_uuid inbound_uuid
            config_profile_inbounds uuid tag
            config_profiles config
            hosts address port config_profile_inbound_uuid
            config_profile_inbounds_to_nodes
            internal_squad_host_exclusions
            external_squads
            hwid_user_devices
            subscription_settings
            nodes
            _prisma_migrations
            """);

    private static final Set<String> STATES = Set.of("ACTIVE", "DISABLED", "LIMITED", "EXPIRED");
    private static final int YEAR_FOR_NEVER = 2099;

    private final SourceDatabase database;
    private final Map<String, String> variables;
    private final String idColumn;
    private final Function<SourceRow, List<SourceRow>> counters;
    private final Function<SourceRow, List<SourceRow>> squads;
    private final Function<SourceRow, List<SourceRow>> devices;
    private final Function<String, List<SourceRow>> grants;
    private final JsonNode devicePolicy;
    private final Map<String, PanelInbound> inboundsByUuid = new LinkedHashMap<>();
    private final List<ImportNote> notes = new ArrayList<>();

    RemnawaveReader(SourceDatabase database, PanelFiles files) {
        this.database = database;
        variables = files.variables("remnawave");
        idColumn = database.columns("users").contains("t_id") ? "t_id" : "id";
        counters = byUser("user_traffic", idColumn);
        squads = byUser("internal_squad_members", "user_id");
        devices = byUser("hwid_user_devices", "user_id");
        grants = database.index("internal_squad_inbounds", "internal_squad_uuid");
        devicePolicy = setting("hwid_settings");
    }

    private Function<SourceRow, List<SourceRow>> byUser(String table, String column) {
        boolean byUuid = database.columns(table).contains("user_uuid");
        if (!byUuid && database.has(table)) {
            new PanelSchema(table + " " + column).check(database);
        }
        return database.index(table, byUuid ? "user_uuid" : column)
                .compose(user -> user.text(byUuid ? "uuid" : idColumn));
    }

    private JsonNode setting(String column) {
        return database.rows("subscription_settings").stream()
                .findFirst()
                .map(row -> row.json(column))
                .orElseGet(Json::object);
    }

    PanelData read() {
        database.rows("config_profiles").forEach(profile -> readProfile(new PanelXrayConfig(profile.json("config"))));
        if (!database.rows("internal_squad_host_exclusions").isEmpty()) {
            notes.add(
                    ImportNote.changed("Hosts that were hidden from a squad are shown to all users of their inbound."));
        }
        if (!database.rows("external_squads").isEmpty()) {
            notes.add(ImportNote.dropped("External squads and the settings that they override stay behind."));
        }
        Stream<String> created = database.rows("subscription_settings").stream().map(row -> row.text("created_at"));
        return new PanelData(
                PanelData.installationOf(created),
                List.copyOf(inboundsByUuid.values()),
                database.rows("users").stream().map(this::user).toList(),
                links(),
                notes);
    }

    /** Leaves out the inbounds with neither a node nor a host, such as that of the default profile. */
    private void readProfile(PanelXrayConfig config) {
        var byTag = database.index("config_profile_inbounds", "tag");
        UnaryOperator<String> uuid = tag -> byTag.apply(tag).stream()
                .findFirst()
                .map(row -> row.text("uuid"))
                .orElse(tag);
        var hosts = database.index("hosts", "config_profile_inbound_uuid").compose(uuid);
        var nodes = database.index("config_profile_inbounds_to_nodes", "config_profile_inbound_uuid")
                .compose(uuid);
        config.inbounds(tag -> !hosts.apply(tag).isEmpty() || !nodes.apply(tag).isEmpty(), hosts.andThen(List::stream))
                .forEach(inbound -> inboundsByUuid.put(uuid.apply(inbound.id()), inbound));
        notes.addAll(config.notes());
    }

    private PanelLinks links() {
        String address = variables.getOrDefault("SUB_PUBLIC_DOMAIN", "*/api/sub");
        String url =
                PanelLinks.url(address, address.contains("/") ? "" : variables.getOrDefault("CUSTOM_SUB_PREFIX", ""));
        List<String> secrets = Stream.of(
                        variables.getOrDefault("MARZBAN_LEGACY_SECRET_KEY", "").split(","))
                .map(String::strip)
                .filter(secret -> !secret.isEmpty())
                .toList();
        String title = setting("custom_response_headers").path("profile-title").asString("");
        return new PanelLinks(
                List.of(url),
                Map.of(),
                secrets,
                "",
                "",
                title.replace("rwEncodeBase64:", ""),
                setting("custom_response_headers").path("support-url").asString(""));
    }

    private PanelUser user(SourceRow row) {
        if (!STATES.contains(row.text("status"))) {
            throw row.unknown("status");
        }
        List<ImportNote> own = new ArrayList<>();
        Set<String> granted = squads.apply(row).stream()
                .flatMap(member -> grants.apply(member.text("internal_squad_uuid")).stream())
                .map(grant -> grant.text("inbound_uuid"))
                .collect(Collectors.toSet());
        return new PanelUser(
                row.text("username"),
                row.text("username"),
                !row.text("status").equals("DISABLED"),
                note(row, own),
                "",
                row.number("telegram_id"),
                traffic(row),
                PanelUser.Term.until(row.time("expire_at")
                        .filter(end -> end.atOffset(ZoneOffset.UTC).getYear() != YEAR_FOR_NEVER)),
                devices(row, own),
                new PanelUser.Link(row.text("short_uuid"), 0, row.time("sub_revoked_at")),
                inboundsByUuid.entrySet().stream()
                        .filter(inbound -> granted.contains(inbound.getKey()))
                        .map(inbound -> secret(inbound.getValue(), row))
                        .toList(),
                own);
    }

    private static String note(SourceRow row, List<ImportNote> own) {
        String contacts = Stream.of("email", "tag")
                .filter(column -> !row.text(column).isEmpty())
                .map(column -> "\n" + column + ": " + row.text(column))
                .collect(Collectors.joining());
        if (contacts.isEmpty()) {
            return row.text("description");
        }
        own.add(ImportNote.changed("The e-mail address and the tag are added to the note."));
        return (row.text("description") + contacts).strip();
    }

    private PanelUser.Traffic traffic(SourceRow row) {
        String reset = switch (row.text("traffic_limit_strategy")) {
            case "NO_RESET" -> "";
            case "DAY" -> "daily";
            case "WEEK" -> "weekly";
            case "MONTH" -> "monthly";
            case "MONTH_ROLLING" -> "anniversary";
            default -> throw row.unknown("traffic_limit_strategy");
        };
        SourceRow counter = counters.apply(row).stream()
                .findFirst()
                .orElseThrow(() -> SourceErrors.damaged("a user has no row in 'user_traffic'"));
        return new PanelUser.Traffic(
                row.number("traffic_limit_bytes"),
                0,
                counter.number("used_traffic_bytes"),
                reset,
                row.time("created_at"));
    }

    private PanelUser.Devices devices(SourceRow row, List<ImportNote> own) {
        boolean checked = devicePolicy.path("enabled").asBoolean(false);
        long limit = checked && row.text("hwid_device_limit").isEmpty()
                ? devicePolicy.path("fallbackDeviceLimit").asLong(0)
                : row.number("hwid_device_limit");
        if (limit > 0 && !checked) {
            own.add(
                    ImportNote.changed(
                            "The device limit applies, though the panel's check was off. Apps that send no device id get no servers."));
        }
        return new PanelUser.Devices(
                limit,
                0,
                devices.apply(row).stream()
                        .map(device -> PanelUser.Device.of(device, "platform"))
                        .toList());
    }

    private static PanelUser.Secret secret(PanelInbound inbound, SourceRow user) {
        String value = user.text(
                switch (inbound.protocol()) {
                    case "trojan" -> "trojan_password";
                    case "shadowsocks" -> "ss_password";
                    default -> "vless_uuid";
                });
        return inbound.secret(
                inbound.isShadowsocks2022() ? Base64.getEncoder().encodeToString(Json.utf8(value)) : value,
                inbound.xray().path("settings").has("flow") ? inbound.setting("flow") : "xtls-rprx-vision",
                "");
    }
}
