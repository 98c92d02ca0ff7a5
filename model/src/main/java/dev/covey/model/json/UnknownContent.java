package dev.covey.model.json;

import dev.covey.model.ProblemException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Carries what a later release has stored into a rewrite by this one. It is a three-way merge of the new JSON, the
 * stored JSON, and the <em>known</em> JSON, which is the stored one as this release would write it.
 *
 * @param constants the enum constants in the stored JSON that this release does not know
 */
record UnknownContent(Set<String> constants) {

    /**
     * Returns the new JSON with the unknown fields and constants of the JSON that it replaces.
     *
     * @param rewrite decodes and encodes JSON; if it throws, the stored JSON is damaged and nothing of it is kept
     */
    static byte[] keep(byte[] next, byte[] stored, UnaryOperator<byte[]> rewrite) {
        if (Arrays.equals(next, stored)) {
            return next;
        }
        Set<String> constants = new HashSet<>();
        try {
            byte[] known = UnknownConstants.collecting(constants, () -> rewrite.apply(stored));
            if (Arrays.equals(known, stored)) {
                return next;
            }
            return Json.bytes(new UnknownContent(constants)
                    .merge(Json.readTree(next), Json.readTree(stored), Json.readTree(known)));
        } catch (ProblemException e) {
            return next;
        }
    }

    private JsonNode merge(JsonNode next, JsonNode stored, JsonNode known) {
        if (next instanceof ObjectNode object && stored.isObject()) {
            return mergeFields(object, stored, known);
        }
        if (next instanceof ArrayNode array && stored.isArray()) {
            return mergeItems(array, stored, known);
        }
        return isUnknownConstant(stored) && next.equals(known) ? stored : next;
    }

    private JsonNode mergeFields(ObjectNode next, JsonNode stored, JsonNode known) {
        stored.forEachEntry((name, value) -> {
            if (next.has(name) && known.has(name)) {
                next.set(name, merge(next.get(name), value, known.get(name)));
            } else if (!next.has(name) && !known.has(name)) {
                next.set(name, value);
            }
        });
        return next;
    }

    /** Items have no ids, and may have moved. Unchanged items are matched first, so that a new one inherits nothing. */
    private JsonNode mergeItems(ArrayNode next, JsonNode stored, JsonNode known) {
        List<JsonNode> storedItems = new ArrayList<>(stored.values());
        List<JsonNode> knownItems = new ArrayList<>(known.values());
        List<BiPredicate<JsonNode, JsonNode>> matchers = List.of(JsonNode::equals, UnknownContent::startAlike);
        Set<Integer> matched = new HashSet<>();
        for (BiPredicate<JsonNode, JsonNode> matcher : matchers) {
            for (int i = 0; i < next.size(); i++) {
                JsonNode item = next.get(i);
                Optional<JsonNode> before =
                        matched.contains(i) ? Optional.empty() : take(knownItems, each -> matcher.test(item, each));
                if (before.isPresent()) {
                    matched.add(i);
                    JsonNode original = take(storedItems, each -> readsAs(each, before.get()))
                            .orElse(before.get());
                    next.set(i, merge(item, original, before.get()));
                }
            }
        }
        storedItems.stream().filter(this::isUnknownConstant).forEach(next::add);
        return next;
    }

    private static Optional<JsonNode> take(List<JsonNode> items, Predicate<JsonNode> wanted) {
        Optional<JsonNode> found = items.stream().filter(wanted).findFirst();
        found.ifPresent(items::remove);
        return found;
    }

    /** The first field of a record in a list identifies it, as the number of a network link does. */
    private static boolean startAlike(JsonNode one, JsonNode other) {
        return one.isObject()
                && one.propertyStream()
                        .findFirst()
                        .equals(other.propertyStream().findFirst());
    }

    private boolean readsAs(JsonNode stored, JsonNode known) {
        return stored.isObject()
                ? known.propertyStream().allMatch(field -> {
                    JsonNode value = stored.path(field.getKey());
                    return value.isMissingNode()
                            || value.isArray()
                            || isUnknownConstant(value)
                            || readsAs(value, field.getValue());
                })
                : stored.equals(known);
    }

    private boolean isUnknownConstant(JsonNode value) {
        return value.isString() && constants.contains(value.asString());
    }
}
