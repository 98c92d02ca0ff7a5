package dev.covey.node.recovery;

import dev.covey.cli.output.CellFormatter;
import dev.covey.cli.output.TableRow;
import dev.covey.cli.output.TextTable;
import dev.covey.model.Epoch;
import dev.covey.model.PluralForms;
import dev.covey.model.Problem;
import dev.covey.model.json.Json;
import dev.covey.node.contact.EpochClient.EpochReply;
import dev.covey.node.contact.ReplicaPosition;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Renders a recovery plan as text or JSON.
 *
 * @param now the time on this machine's clock
 */
public record PlanText(RecoveryPlan plan, Instant now) {

    private static final TextTable<JsonNode> MASTERS = new TextTable<>(
            item -> item,
            item -> new TableRow()
                    .text("MASTER", item.path("name"))
                    .text("ANSWERS", item.path("answers"))
                    .text("REVISION", item.path("revision"))
                    .text("LAST CHANGE", item.path("changed"))
                    .text("NO QUORUM FOR", item.path("staleFor"))
                    .text("PLAN", item.path("plan")));

    /** Returns the plan as JSON; its {@code refusal} is null if the recovery is allowed. */
    public ObjectNode document(Optional<Problem> refusal) {
        ObjectNode document = Json.object();
        document.put("cluster", plan.node().clusterName());
        document.put("epoch", Epoch.name(plan.own().incarnation()));

        document.put("possibleLoss", plan.possibleLoss());
        items(document.putArray("items"));
        if (refusal.isPresent()) {
            document.putObject("refusal")
                    .put("code", refusal.get().code())
                    .put("message", refusal.get().message());
        } else {
            document.putNull("refusal");
        }
        return document;
    }

    private void items(ArrayNode items) {
        LocalReplica own = plan.own();
        ObjectNode self = items.addObject();
        self.put("name", plan.node().name()).put("id", plan.node().nodeId());
        self.put("self", true).put("answers", "is this one");
        self.put("revision", own.revision());
        time(self, own.changedAt(), own.staleSeconds());
        self.put("plan", "goes on alone");
        for (RecoveryPlan.Other other : plan.others()) {
            other(items.addObject(), other);
        }
    }

    private void other(ObjectNode item, RecoveryPlan.Other other) {
        RecoveryPeer peer = other.candidate();
        item.put("name", peer.name()).put("id", peer.id()).put("self", false);
        switch (other.reply()) {
            case EpochReply.Answer(String _, ReplicaPosition position, OptionalLong stale) -> {
                item.put("answers", "yes");
                item.put("revision", position.revision());
                time(item, position.changedAt(), stale);
            }
            case EpochReply.NoAnswer(String _, String why) -> item.put("answers", "no: " + why);
        }
        item.put("inbounds", peer.inbounds());
        item.put(
                "plan",
                peer.inbounds() == 0
                        ? "is left outside"
                        : "is left outside, with " + PluralForms.count(peer.inbounds(), "inbound"));
    }

    private void time(ObjectNode item, Optional<Instant> changedAt, OptionalLong stale) {
        changedAt.ifPresent(at -> {
            item.put("changedAt", at.toString());
            item.put("changed", CellFormatter.brief(Duration.between(at, now)) + " ago");
        });
        stale.ifPresent(seconds -> {
            item.put("staleSeconds", seconds);
            item.put("staleFor", CellFormatter.brief(Duration.ofSeconds(seconds)));
        });
    }

    /** Returns the plan as lines of text. */
    public List<String> lines() {
        List<String> lines = new ArrayList<>();
        lines.add("Masters of cluster '%s', epoch %s:"
                .formatted(plan.node().clusterName(), Epoch.name(plan.own().incarnation())));
        lines.addAll(MASTERS.lines(document(Optional.empty()).path("items")));
        lines.add("");
        lines.add("A recovery on '%s' would do this:".formatted(plan.node().name()));
        lines.add("  - '%s' becomes the only master and keeps all its data, including changes that no"
                        .formatted(plan.node().name())
                + " majority acknowledged.");
        lines.add("  - A new epoch begins. Revisions jump, so API clients must list again.");
        lines.add(("  - Excluded permanently: %s. If one returns, it is refused but keeps its data"
                        + " and can list its unreplicated changes; it must leave and join again.")
                .formatted(plan.others().isEmpty() ? "nobody" : plan.names()));
        lines.add("  - " + plan.possibleLoss());
        lines.add("  - All join strings and console sessions become invalid.");
        lines.add("  - Workers keep serving users and reconnect without a restart.");
        lines.add("  - The old database is kept beside the new one.");
        return lines;
    }
}
