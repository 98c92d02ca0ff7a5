package dev.covey.master.cluster.time;

import dev.covey.master.cluster.certificates.ObservedCertificates;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.catalog.KindCatalog;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.json.Json;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.StoreRow;
import dev.covey.runtime.store.StoreView;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Moves stored dates out of the future after cluster time was set back. Otherwise backups, retries and alarm mails
 * would wait for those dates, and sessions and join strings would last until then. The rewind reads rows as JSON, so it
 * also covers dates that features add later. The expiry dates of users and tokens stay, because people chose them.
 *
 * @param to the new time
 * @param by how far the time went back
 * @param revision the last revision that was written before the time was set back
 */
record DateRewind(Instant to, Duration by, long revision) {
    private static final List<String> HISTORY =
            List.of(Key.specPrefix(CoreKinds.EVENT), Key.specPrefix(CoreKinds.AUDIT));

    /** Specs, statuses, and the rows of controllers and agents. */
    private static final List<String> STATE = List.of("r/", "s/", "e/", "o/", "firewall/");

    private static final List<Kind> NUMEROUS = KindCatalog.with(Kind.Trait.NUMEROUS);

    private static final String DEADLINE = "expiresAt";

    /** The rest of a spec is the user's text, even if it looks like a date. */
    private static final Set<String> SPEC_DATES = Set.of("createdAt", "since", "at", "until", DEADLINE);

    private static final Pattern DATE = Pattern.compile("[0-9]{4}-[0-9-]{5}T[0-9:.]{8,18}Z");

    /** The key of an event or audit entry begins with its time. Cursors hold such keys. */
    private static final Pattern HISTORY_KEY =
            Pattern.compile("(" + String.join("|", HISTORY) + ")([0-9a-f]{12})(-.*)");

    private static final int HISTORY_BATCH = 100;
    private static final int STATE_BATCH = 10;

    /** Returns the commands that move the events and the audit log. Run them before the others. */
    List<Command> history(StoreView view, Instant now) {
        return batches(HISTORY.stream().flatMap(prefix -> view.list(prefix).stream()), now, HISTORY_BATCH);
    }

    /** Returns the commands that move all other dates. */
    List<Command> state(StoreView view, Instant now) {
        return batches(
                STATE.stream()
                        .flatMap(prefix -> view.list(prefix).stream())
                        // A certificate's dates are facts.
                        .filter(row -> !row.key().startsWith(ObservedCertificates.PREFIX))
                        // These are many, and the limit controller rewrites those that matter.
                        .filter(row ->
                                NUMEROUS.stream().noneMatch(kind -> row.key().startsWith(Key.statusPrefix(kind)))),
                now,
                STATE_BATCH);
    }

    private List<Command> batches(Stream<StoreRow> rows, Instant now, int size) {
        return rows.filter(row -> rewound(row, now).isPresent())
                .map(StoreRow::key)
                .gather(Gatherers.windowFixed(size))
                .<Command>map(keys -> new RewindRows(this, keys))
                .toList();
    }

    private record RewindRows(DateRewind rewind, List<String> keys) implements Command {
        @Override
        public Kind kind() {
            return CoreKinds.CLUSTER;
        }

        @Override
        public String verb() {
            return "set-time";
        }

        @Override
        public boolean isAudited() {
            return false;
        }

        @Override
        public CommandPlan plan(CommandContext context) {
            TransactionBuilder builder = context.newTransaction();
            for (String key : keys) {
                context.resources().view().get(key).ifPresent(row -> rewind.write(row, context.now(), builder));
            }
            return CommandPlan.of(builder, context.resources().needOwnCluster().key(), "");
        }
    }

    private void write(StoreRow row, Instant now, TransactionBuilder builder) {
        rewound(row, now).ifPresent(json -> {
            String key = historyKey(row.key(), now);
            builder.expect(row.key(), row.modRevision());
            if (!key.equals(row.key())) {
                String id = key.substring(key.lastIndexOf('/') + 1);
                json.withObjectProperty("meta").put("id", id).put("name", id);
                builder.delete(row.key());
            }
            builder.put(key, Json.bytes(json));
        });
    }

    /** Returns the row's new content; empty if it has no date in the future. */
    private Optional<ObjectNode> rewound(StoreRow row, Instant now) {
        byte[] value = row.value();
        if (value.length == 0 || value[0] != '{' || !(Json.readTree(value) instanceof ObjectNode json)) {
            return Optional.empty();
        }
        ObjectNode copy = json.deepCopy();
        visit(copy, row, now);
        return copy.equals(json) ? Optional.empty() : Optional.of(copy);
    }

    private void visit(JsonNode node, StoreRow row, Instant now) {
        if (!(node instanceof ObjectNode object)) {
            node.forEach(item -> visit(item, row, now));
            return;
        }
        for (String field : List.copyOf(object.propertyNames())) {
            JsonNode value = object.path(field);
            if (value.isString()) {
                object.put(field, text(field, value.asString(), row, now));
            } else if (!field.equals("labels")) {
                visit(value, row, now);
            }
        }
    }

    private String text(String field, String text, StoreRow row, Instant now) {
        if (row.key().startsWith("r/") && !SPEC_DATES.contains(field)) {
            return text;
        }
        Optional<Instant> date = date(text);
        if (date.isEmpty()) {
            return historyKey(text, now);
        }
        if (!date.get().isAfter(now)) {
            return text;
        }
        if (!field.equals(DEADLINE)) {
            return past(date.get()).toString();
        }
        // A deadline keeps the time that it had left.
        boolean chosen = row.key().startsWith(Key.specPrefix(VpnKinds.USER))
                || row.key().startsWith(Key.specPrefix(CoreKinds.TOKEN));
        return chosen || row.modRevision() > revision
                ? text
                : date.get().minus(by).toString();
    }

    private static Optional<Instant> date(String text) {
        try {
            return DATE.matcher(text).matches() ? Optional.of(Instant.parse(text)) : Optional.empty();
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }

    private String historyKey(String text, Instant now) {
        Matcher key = HISTORY_KEY.matcher(text);
        if (!key.matches()) {
            return text;
        }
        Instant at = Instant.ofEpochMilli(Long.parseLong(key.group(2), 16));
        return at.isAfter(now)
                ? "%s%012x%s".formatted(key.group(1), Math.max(0, past(at).toEpochMilli()), key.group(3))
                : text;
    }

    private Instant past(Instant future) {
        Instant moved = future.minus(by);
        return moved.isBefore(to) ? moved : to.minusMillis(1);
    }
}
