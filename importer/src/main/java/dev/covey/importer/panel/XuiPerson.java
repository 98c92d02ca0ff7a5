package dev.covey.importer.panel;

import dev.covey.importer.database.SourceRow;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Merges the 3x-ui clients that share a subId into one user. The user gets the totals that the panel shows in the
 * user's app.
 */
final class XuiPerson {
    private final List<XuiClient> clients;
    private final List<XuiClient> working;
    private final Instant now;

    /** Takes the clients with the oldest first. */
    XuiPerson(List<XuiClient> clients, Instant now) {
        this.clients = clients;
        this.working = clients.stream().filter(client -> client.works(now)).toList();
        this.now = now;
    }

    PanelUser user(List<SourceRow> deviceRows) {
        XuiClient first = clients.getFirst();
        List<XuiClient> kept = working.isEmpty() ? clients : working;
        PanelUser.Traffic traffic = traffic();
        PanelUser.Term term = term(kept);
        // The panel also switches a client off when data or time runs out. More of either must let that user in again.
        boolean ranOut = traffic.isUsedUp()
                || term.expiresAt().filter(end -> !end.isAfter(now)).isPresent();
        String note = Stream.concat(
                        clients.stream().map(XuiClient::comment),
                        clients.stream().flatMap(XuiClient::group))
                .filter(line -> !line.isEmpty())
                .distinct()
                .collect(Collectors.joining("\n"));
        var devices = new PanelUser.Devices(
                clients.stream().mapToLong(XuiClient::deviceLimit).max().orElse(0),
                limit(XuiClient::addressLimit),
                deviceRows.stream()
                        .map(row -> new PanelUser.Device(
                                row.text("hwid_hash"), row.text("device_os"), row.text("device_model")))
                        .toList());
        return new PanelUser(
                first.id(),
                first.email,
                !working.isEmpty() || ranOut,
                note,
                "",
                clients.stream().mapToLong(XuiClient::telegramId).max().orElse(0),
                traffic,
                term,
                devices,
                new PanelUser.Link(first.subId(), 0, Optional.empty()),
                kept.stream()
                        .flatMap(client -> client.secrets.stream())
                        .distinct()
                        .toList(),
                notes());
    }

    private PanelUser.Traffic traffic() {
        PanelUser.Traffic first = clients.getFirst().traffic();
        return new PanelUser.Traffic(
                limit(client -> client.traffic().limitBytes()),
                sum(client -> client.traffic().upBytes()),
                sum(client -> client.traffic().downBytes()),
                first.reset(),
                first.resetAnchor());
    }

    /** Takes the term that lasts longest, so that nobody is disconnected earlier than in the panel. */
    private PanelUser.Term term(List<XuiClient> kept) {
        XuiClient longest = Collections.max(
                kept,
                Comparator.comparing(client -> client.expiryMillis() == 0
                        ? Instant.MAX
                        : client.expiresAt().orElse(now.minusMillis(client.expiryMillis()))));
        return new PanelUser.Term(longest.expiresAt(), Math.max(0, -longest.expiryMillis() / 1000), Optional.empty());
    }

    private long limit(ToLongFunction<XuiClient> limit) {
        return clients.stream().mapToLong(limit).anyMatch(each -> each <= 0) ? 0 : sum(limit);
    }

    private long sum(ToLongFunction<XuiClient> value) {
        return clients.stream().mapToLong(value).sum();
    }

    private boolean differIn(Function<XuiClient, Object> value) {
        return clients.stream().map(value).distinct().count() > 1;
    }

    private List<ImportNote> notes() {
        List<ImportNote> notes = new ArrayList<>();
        if (clients.size() > 1) {
            notes.add(ImportNote.changed(
                    "Several clients share a subId. They become one user, with their limits and traffic summed."));
        }
        if (differIn(XuiClient::expiryMillis)) {
            notes.add(ImportNote.changed("The clients have different ends. The latest applies to all."));
        }
        if (differIn(client -> client.traffic().reset())) {
            notes.add(
                    ImportNote.changed("The clients have different reset periods. That of the oldest applies to all."));
        }
        if (differIn(working::contains)) {
            notes.add(ImportNote.dropped(
                    "One of the clients is used up, expired or switched off. Its server line stays refused."));
        }
        if (clients.stream().flatMap(XuiClient::group).findAny().isPresent()) {
            notes.add(ImportNote.changed("The group is added to the note."));
        }
        clients.forEach(client -> notes.addAll(client.notes));
        return notes.stream().distinct().toList();
    }
}
