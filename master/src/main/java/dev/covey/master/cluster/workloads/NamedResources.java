package dev.covey.master.cluster.workloads;

import dev.covey.model.Resource;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Stream;

/**
 * A sentence about some resources. The sentence is left out if there are no such resources.
 *
 * @param sentence with {@code %s} where the names go, if it lists them
 */
public record NamedResources(String sentence, List<String> names) {
    /** Keeps an operation's row small, so that its size cannot prevent the operation. */
    private static final int MAX_LISTED_CHARACTERS = 4000;

    /** Returns a sentence that lists resources. */
    public static NamedResources of(String sentence, Stream<? extends Resource<?, ?>> all) {
        return new NamedResources(
                sentence,
                all.map(each -> "'" + each.name() + "'").distinct().sorted().toList());
    }

    /** Returns a sentence that lists nothing, and applies under a condition. */
    public static NamedResources when(boolean applies, String sentence) {
        return new NamedResources(sentence, applies ? List.of("") : List.of());
    }

    /** Returns the sentence with the names; empty if there are none. */
    public Optional<String> text() {
        StringJoiner listed = new StringJoiner(", ");
        int count = 0;
        while (count < names.size() && listed.length() < MAX_LISTED_CHARACTERS) {
            listed.add(names.get(count++));
        }
        String more = count < names.size() ? " and %d more".formatted(names.size() - count) : "";
        return names.isEmpty() ? Optional.empty() : Optional.of(sentence.replace("%s", listed + more));
    }
}
