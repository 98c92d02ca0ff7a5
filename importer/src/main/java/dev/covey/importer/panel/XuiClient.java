package dev.covey.importer.panel;

import dev.covey.importer.database.SourceErrors;
import dev.covey.importer.database.SourceRow;
import dev.covey.model.DisplayNames;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * One client of 3x-ui, with its own data limit, expiry date and traffic counter. In version 3 it can be in several
 * inbounds.
 */
final class XuiClient {
    final String email;
    final List<PanelUser.Secret> secrets = new ArrayList<>();
    final List<ImportNote> notes = new ArrayList<>();
    private final JsonNode entry;
    private final Optional<SourceRow> counter;
    private final Optional<SourceRow> clientRow;
    private String reset;

    XuiClient(String email, JsonNode entry, Optional<SourceRow> counter, Optional<SourceRow> clientRow) {
        this.email = email;
        this.entry = entry;
        this.counter = counter;
        this.clientRow = clientRow;
        reset = calendarReset(entry.path("trafficReset").asString(""), field("trafficResetDay"));
        if ((field("reset") > 0 || field("resetDay") > 0) && expiryMillis() != 0) {
            notes.add(
                    ImportNote.dropped(
                            "The account does not renew itself: it ends on its date. Its traffic still resets, so lift the expiry to keep it going."));
            if (reset.isEmpty()) {
                reset = field("resetDay") > 0 ? calendarReset("monthly", field("resetDay")) : field("reset") + "d";
            }
        }
    }

    /** Adds the client's entry in one inbound. */
    void add(SourceRow row, PanelInbound inbound, JsonNode login) {
        if (row.flag("enable")) {
            secrets.add(inbound.secret(
                    login.path(inbound.secretField()).asString(""),
                    row.flag("disable_flow") ? "" : login.path("flow").asString(""),
                    login.path("method").asString("")));
        }
        // An inbound resets the counters that name it, and a counter names one inbound.
        if (reset.isEmpty()
                && counter.map(own -> own.text("inbound_id").equals(inbound.id()))
                        .orElse(true)) {
            reset = calendarReset(row.text("traffic_reset"), row.number("traffic_reset_day"));
        }
    }

    private String calendarReset(String period, long day) {
        if (period.equals("hourly")) {
            notes.add(ImportNote.changed("Traffic resets daily instead of hourly."));
        }
        return switch (period) {
            case "", "never" -> "";
            case "hourly", "daily" -> "daily";
            case "weekly" -> "weekly:sunday";
            case "monthly" -> day > 1 ? "monthly:" + day : "monthly";
            default ->
                throw SourceErrors.unknownVersion(
                        "it has the reset period '%s'".formatted(DisplayNames.abbreviated(period, 40)));
        };
    }

    /** Returns a key that the clients of one person share. */
    String person() {
        return subId().isEmpty() ? "email " + email : "subId " + subId();
    }

    String subId() {
        return entry.path("subId").asString("");
    }

    /** Returns the id of its counter, which grows with age and survives a new name and a new subId. */
    long number() {
        return counter.map(row -> row.number("id")).orElse(Long.MAX_VALUE);
    }

    String id() {
        return counter.map(row -> row.text("id")).orElse("email " + email);
    }

    String comment() {
        return entry.path("comment").asString("");
    }

    long telegramId() {
        return field("tgId");
    }

    Stream<String> group() {
        return clientRow
                .map(row -> row.text("group_name"))
                .filter(group -> !group.isEmpty())
                .map(group -> "group: " + group)
                .stream();
    }

    PanelUser.Traffic traffic() {
        return new PanelUser.Traffic(
                counted("total", field("totalGB")), counted("up", 0), counted("down", 0), reset, expiresAt());
    }

    /** Returns 0 for never, and a negative duration for one that starts at the first use. */
    long expiryMillis() {
        return counted("expiry_time", field("expiryTime"));
    }

    Optional<Instant> expiresAt() {
        return Optional.of(expiryMillis())
                .filter(millis -> millis > 0)
                .map(millis -> Instant.ofEpochSecond(millis / 1000));
    }

    long deviceLimit() {
        return clientRow.map(row -> row.number("limit_hwid")).orElse(0L);
    }

    long addressLimit() {
        return field("limitIp");
    }

    boolean works(Instant now) {
        return entry.path("enable").asBoolean(true)
                && counter.map(row -> row.flag("enable")).orElse(true)
                && !traffic().isUsedUp()
                && expiresAt().map(now::isBefore).orElse(true);
    }

    private long counted(String column, long otherwise) {
        return counter.map(row -> row.number(column)).orElse(otherwise);
    }

    private long field(String name) {
        return entry.path(name).asLong(0);
    }
}
