package dev.covey.cli.apply;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.CliException;
import dev.covey.model.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Has the master compare the values that it never returns: those of variables, and user data. A dry run with only such
 * a value writes nothing if the master has that value already.
 */
record SealedComparison(ClusterInventory inventory) {
    /** Returns the change without the sealed fields that are equal, and with a line for each changed variable. */
    PlannedChange narrowed(PlannedChange change) {
        if (!(change.action() instanceof PlannedChange.Update update)) {
            return change;
        }
        String path = inventory.path(change.kind(), update.view()) + ApplyPlanner.DRY_RUN;
        ObjectNode patch = update.patch().deepCopy();
        List<PlannedChange.FieldDiff> differences = new ArrayList<>();
        for (PlannedChange.FieldDiff diff : change.fields()) {
            String field = diff.field();
            if (!FieldRules.isSealed(field)) {
                differences.add(diff);
            } else if (differs(path, field, patch.path(field))) {
                differences.addAll(details(path, diff, patch.path(field)));
            } else {
                patch.remove(field);
            }
        }
        return change.with(
                differences.isEmpty() ? new PlannedChange.Unchanged() : new PlannedChange.Update(update.view(), patch),
                differences);
    }

    private List<PlannedChange.FieldDiff> details(String path, PlannedChange.FieldDiff diff, JsonNode value) {
        JsonNode hidden = JsonNodeFactory.instance.stringNode(ExternalValues.HIDDEN);
        List<PlannedChange.FieldDiff> changed = diff.from()
                .valueStream()
                .map(JsonNode::asString)
                .filter(key -> value.hasNonNull(key)
                        && differs(path, diff.field(), Json.object().set(key, value.get(key))))
                .map(key -> new PlannedChange.FieldDiff(diff.field() + "." + key, hidden, hidden))
                .toList();
        boolean onlyValues = diff.from().equals(diff.to()) && !changed.isEmpty();
        return onlyValues
                ? changed
                : Stream.concat(Stream.of(diff), changed.stream()).toList();
    }

    /** A refused value counts as different, so that the dry run of the whole update reports the refusal. */
    private boolean differs(String path, String field, JsonNode value) {
        try {
            return !(value.isObject() && value.isEmpty())
                    && !Api.Plan.of(inventory.client().patch(path, Json.object().set(field, value)))
                            .updates()
                            .isEmpty();
        } catch (CliException _) {
            return true;
        }
    }
}
