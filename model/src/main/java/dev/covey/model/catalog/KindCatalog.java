package dev.covey.model.catalog;

import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.ResourceSpec;
import dev.covey.model.Setting;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.vpn.VpnKinds;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the kinds of the core and of all products. Every node can decode every row, even of a product that it does not
 * run. Thread-safe.
 */
public final class KindCatalog {
    /** All kinds: first those of the core, then those of each product. */
    public static final List<Kind> ALL = Stream.of(CoreKinds.ALL, VpnKinds.ALL, GuestKinds.ALL, ElasticKinds.ALL)
            .flatMap(List::stream)
            .toList();

    private static final Map<String, Kind> BY_WORD =
            ALL.stream().collect(Collectors.toUnmodifiableMap(Kind::word, kind -> kind));

    private static final ClassValue<Kind> BY_SPEC = new ClassValue<>() {
        @Override
        protected Kind computeValue(Class<?> type) {
            return ALL.stream()
                    .filter(kind -> kind.specType().isAssignableFrom(type))
                    .findFirst()
                    .orElseThrow();
        }
    };

    private KindCatalog() {}

    /** Returns the kind of a specification. */
    public static Kind of(ResourceSpec spec) {
        return ofSpecType(spec.getClass());
    }

    /** Returns the kind whose specifications have this class. */
    public static Kind ofSpecType(Class<? extends ResourceSpec> type) {
        return BY_SPEC.get(type);
    }

    /** Returns the kind with this word in store keys, if there is one. */
    public static Optional<Kind> ofWord(String word) {
        return Optional.ofNullable(BY_WORD.get(word));
    }

    /** Returns the kind with this word in REST paths, if there is one. */
    public static Optional<Kind> ofPlural(String plural) {
        return ALL.stream().filter(kind -> kind.plural().equals(plural)).findFirst();
    }

    /** Returns the kinds that have a trait. */
    public static List<Kind> with(Kind.Trait trait) {
        return ALL.stream().filter(kind -> kind.has(trait)).toList();
    }

    /** Returns the kinds whose specifications implement an interface. */
    public static List<Kind> implementing(Class<?> capability) {
        return ALL.stream()
                .filter(kind -> capability.isAssignableFrom(kind.specType()))
                .toList();
    }

    /** Returns the kind whose ids a setting holds, if it holds ids. */
    public static Optional<Kind> targetOf(Setting setting) {
        return Stream.of(setting.refersTo()).findFirst().map(KindCatalog::ofSpecType);
    }

    /** Returns the resource whose specification a store key holds; empty for any other row. */
    public static Optional<Key> keyOfSpecRow(String row) {
        return row.startsWith(Key.SPECS) ? parseKey(row.substring(Key.SPECS.length())) : Optional.empty();
    }

    /** Returns the resource whose specification or status a store key holds; empty for any other row. */
    public static Optional<Key> keyOfRow(String row) {
        return row.startsWith(Key.SPECS) || row.startsWith("s/") ? parseKey(row.substring(2)) : Optional.empty();
    }

    /** Parses what {@link Key#toString} returns; empty for any other text. */
    public static Optional<Key> parseKey(String text) {
        String[] parts = text.split("/", 2);
        return ofWord(parts[0]).filter(_ -> parts.length == 2).map(kind -> new Key(kind, parts[1]));
    }
}
