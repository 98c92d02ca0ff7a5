package dev.covey.importer.panel;

import dev.covey.importer.database.SourceDatabase;
import dev.covey.importer.database.SourceErrors;
import dev.covey.importer.database.SourceRow;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Reads what Marzban and its descendant PasarGuard store alike. */
final class MarzbanAccounts {
    static final String TABLES = """
            users id username status used_traffic data_limit expire created_at sub_revoked_at data_limit_reset_strategy
            user_usage_logs user_id reset_at
            hosts inbound_tag address
            admins id username
            jwt secret_key
            alembic_version
            next_plans
            nodes
            user_templates
            """;

    private static final Set<String> STATES = Set.of("active", "disabled", "limited", "expired", "on_hold");

    private final SourceDatabase database;
    private final Function<String, List<SourceRow>> resets;
    private final Function<String, List<SourceRow>> nextPlans;
    private final Function<String, List<SourceRow>> admins;
    private final Function<String, List<SourceRow>> roles;

    MarzbanAccounts(SourceDatabase database) {
        this.database = database;
        resets = database.index("user_usage_logs", "user_id");
        nextPlans = database.index("next_plans", "user_id");
        admins = database.index("admins", "id");
        roles = database.index("admin_roles", "id");
    }

    PanelUser user(SourceRow row, List<PanelUser.Secret> secrets, PanelUser.Devices devices, List<ImportNote> more) {
        if (!STATES.contains(row.text("status"))) {
            throw row.unknown("status");
        }
        List<ImportNote> notes = new ArrayList<>(more);
        if (!nextPlans.apply(row.text("id")).isEmpty()) {
            notes.add(ImportNote.dropped("The next plan does not start by itself. Extend the user when it is due."));
        }
        if (row.number("auto_delete_in_days") > 0) {
            notes.add(ImportNote.dropped("The user is not deleted automatically after expiry."));
        }
        Optional<SourceRow> owner = admins.apply(row.text("admin_id")).stream().findFirst();
        boolean cutOff = owner.filter(this::disconnectsUsers).isPresent();
        if (cutOff) {
            notes.add(ImportNote.changed("Disabled, because the panel had cut off all users of this owner."));
        }
        var notBefore = Stream.of("created_at", "sub_revoked_at")
                .flatMap(column -> row.time(column).stream())
                .max(Comparator.naturalOrder());
        // The name is the identity: it cannot change, while SQLite gives a deleted user's id to the next one.
        return new PanelUser(
                row.text("username"),
                row.text("username"),
                !row.text("status").equals("disabled") && !cutOff,
                row.text("note"),
                owner.filter(this::isReseller)
                        .map(admin -> admin.text("username"))
                        .orElse(""),
                0,
                traffic(row),
                term(row),
                devices,
                new PanelUser.Link("", row.number("id"), notBefore),
                secrets,
                notes);
    }

    /** Scope 2 of PasarGuard's roles means all users. */
    private boolean isReseller(SourceRow admin) {
        return !admin.flag("is_sudo")
                && roles.apply(admin.text("role_id")).stream()
                        .noneMatch(role -> role.flag("is_owner")
                                || role.json("permissions")
                                                .at("/users/read/scope")
                                                .asInt(0)
                                        == 2);
    }

    private boolean disconnectsUsers(SourceRow admin) {
        return roles.apply(admin.text("role_id")).stream()
                .anyMatch(role -> role.flag("disconnect_users_when_" + admin.text("status")));
    }

    private PanelUser.Traffic traffic(SourceRow row) {
        String reset = switch (row.text("data_limit_reset_strategy")) {
            case "no_reset" -> "";
            case "day" -> "1d";
            case "week" -> "7d";
            case "month" -> "30d";
            case "year" -> "365d";
            default -> throw row.unknown("data_limit_reset_strategy");
        };
        Optional<Instant> last = resets.apply(row.text("id")).stream()
                .flatMap(log -> log.time("reset_at").stream())
                .max(Comparator.naturalOrder());
        return new PanelUser.Traffic(
                row.number("data_limit"), 0, row.number("used_traffic"), reset, last.or(() -> row.time("created_at")));
    }

    /** A user who was disabled while on hold keeps the duration too. */
    private static PanelUser.Term term(SourceRow row) {
        String status = row.text("status");
        return status.equals("on_hold")
                        || (status.equals("disabled") && row.time("expire").isEmpty())
                ? new PanelUser.Term(
                        Optional.empty(), row.number("on_hold_expire_duration"), row.time("on_hold_timeout"))
                : PanelUser.Term.until(row.time("expire"));
    }

    /** Without a prefix, subscription URLs have the address at which an administrator opened the panel. */
    PanelLinks links(Map<String, String> variables, String prefix, String title, String supportUrl) {
        List<String> secrets = database.rows("jwt").stream()
                .map(row -> row.text("secret_key"))
                .limit(1)
                .toList();
        if (secrets.isEmpty() || secrets.getFirst().isEmpty()) {
            throw SourceErrors.damaged("the table 'jwt' lacks the secret that signs the links");
        }
        String certificate = variables.getOrDefault("UVICORN_SSL_CERTFILE", "");
        String own =
                (certificate.isEmpty() ? "http" : "https") + "://*:" + variables.getOrDefault("UVICORN_PORT", "8000");
        String path =
                variables.getOrDefault("XRAY_SUBSCRIPTION_PATH", variables.getOrDefault("SUBSCRIPTION_PATH", "sub"));
        List<String> urls = Stream.concat(
                        Stream.of(prefix.isEmpty() ? own : prefix),
                        database.rows("admins").stream().map(admin -> admin.text("sub_domain")))
                .filter(origin -> !origin.isEmpty())
                .map(origin -> PanelLinks.url(origin, path))
                .distinct()
                .toList();
        return new PanelLinks(
                urls,
                Map.of(),
                secrets,
                certificate,
                variables.getOrDefault("UVICORN_SSL_KEYFILE", ""),
                title,
                supportUrl);
    }
}
