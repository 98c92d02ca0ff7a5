package dev.covey.e2e.rules.compatibility;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.json.Json;
import dev.covey.model.json.RowCodec;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The smallest or largest number, text or list that a release has accepted in a field of a specification.
 *
 * @param sample the index of the sample into which the value is put
 * @param size the number, or the length of the text or list
 * @param refused the fields whose checks that sample failed all the same, because its other values are arbitrary
 */
record AcceptedLimit(String type, int sample, String pointer, long size, List<String> refused) {

    private static final int LARGEST_NUMBER_BITS = 62;
    private static final int LONGEST_TEXT_BITS = 13;
    private static final int LONGEST_LIST_BITS = 7;

    /** Finds the limits of this build, by trying powers of two and then bisecting. */
    static List<AcceptedLimit> find(StoredType type, List<String> samples) {
        List<AcceptedLimit> limits = new ArrayList<>();
        Set<String> seen = new HashSet<>();
        for (int i = 0; i < samples.size(); i++) {
            int sample = i;
            StoredType.values(Json.readTree(Json.utf8(samples.get(i)))).forEach((pointer, value) -> {
                // All kinds have the same metadata.
                boolean wanted = pointer.startsWith("/spec/") || type.type() == NodeSpec.class;
                if (wanted && bits(value) > 0 && seen.add(pointer)) {
                    limits.addAll(ends(
                            bits(value),
                            size -> new AcceptedLimit(type.name(), sample, pointer, size, List.of())
                                    .retry(type, samples)));
                }
            });
        }
        return limits;
    }

    private static int bits(JsonNode value) {
        if (value.isString()) {
            return value.asString().endsWith(SampleGenerator.TEXT) ? LONGEST_TEXT_BITS : 0;
        }
        if (value.isArray()) {
            return value.isEmpty() ? 0 : LONGEST_LIST_BITS;
        }
        return value.isIntegralNumber() ? LARGEST_NUMBER_BITS : 0;
    }

    private static List<AcceptedLimit> ends(int bits, LongFunction<Optional<AcceptedLimit>> attempt) {
        List<AcceptedLimit> tried = IntStream.rangeClosed(-1, bits)
                .mapToObj(bit -> attempt.apply(bit < 0 ? 0 : 1L << bit))
                .flatMap(Optional::stream)
                .toList();
        // An empty value skips the checks of its content, so it says nothing about the others.
        List<String> fewest = tried.stream()
                .filter(each -> each.size > 0)
                .map(AcceptedLimit::refused)
                .min(Comparator.comparingInt(List::size))
                .orElseThrow();
        List<AcceptedLimit> best =
                tried.stream().filter(each -> fewest.containsAll(each.refused)).toList();
        long largest = best.getLast().size;
        return List.of(
                bisect(best.getFirst(), best.getFirst().size / 2, attempt),
                bisect(best.getLast(), largest == 1L << bits ? largest : 2 * largest, attempt));
    }

    private static AcceptedLimit bisect(AcceptedLimit good, long bad, LongFunction<Optional<AcceptedLimit>> attempt) {
        long middle = good.size + (bad - good.size) / 2;
        if (middle == good.size) {
            return good;
        }
        return attempt.apply(middle)
                .filter(each -> good.refused.containsAll(each.refused))
                .map(better -> bisect(better, bad, attempt))
                .orElseGet(() -> bisect(good, middle, attempt));
    }

    /** Returns what this build refuses with this value; empty if the field's type cannot hold the value. */
    Optional<AcceptedLimit> retry(StoredType stored, List<String> samples) {
        JsonNode row = Json.readTree(Json.utf8(samples.get(sample)));
        int slash = pointer.lastIndexOf('/');
        JsonNode value = resized(row.at(pointer));
        JsonNode parent = row.at(pointer.substring(0, slash));
        if (parent instanceof ArrayNode list) {
            list.set(0, value);
        } else {
            ((ObjectNode) parent).set(pointer.substring(slash + 1), value);
        }
        Set<String> fields = new TreeSet<>();
        try {
            RowCodec.read(
                    stored.kind().orElseThrow(),
                    Json.bytes(row),
                    0,
                    problem ->
                            fields.add(problem instanceof Problem.Invalid invalid ? invalid.field() : problem.code()));
        } catch (ProblemException e) {
            return Optional.empty();
        }
        return Optional.of(new AcceptedLimit(type, sample, pointer, size, List.copyOf(fields)));
    }

    private JsonNode resized(JsonNode old) {
        JsonNodeFactory nodes = JsonNodeFactory.instance;
        if (old.isArray()) {
            return nodes.arrayNode().addAll(Collections.nCopies((int) size, old.get(0)));
        }
        return old.isString() ? nodes.stringNode("a".repeat((int) size)) : nodes.numberNode(size);
    }

    /** Reads what {@link #line} returns. */
    static AcceptedLimit parse(String line) {
        String[] parts = line.split(" ", 5);
        return new AcceptedLimit(
                parts[0],
                Integer.parseInt(parts[1]),
                parts[2],
                Long.parseLong(parts[3]),
                List.of(Json.read(Json.utf8(parts[4]), String[].class)));
    }

    String line() {
        return "%s %d %s %d %s".formatted(type, sample, pointer, size, Json.text(refused));
    }
}
