package dev.covey.model.json;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.model.net.HostPort;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The order of {@code Map.of} changes with each JVM; shuffled collections stand in for that. */
final class JsonOrderTest {

    record Nested(Map<String, Object> map, Optional<Set<NodeRole>> roles, Set<HostPort> endpoints) {}

    @Test
    void equalValuesGiveEqualBytesInEveryIterationOrder() {
        String expected = Json.text(nested(new Random(0)));
        for (int seed = 1; seed < 20; seed++) {
            Nested value = nested(new Random(seed));
            assertThat(Json.bytes(value)).as("seed %d", seed).isEqualTo(Json.utf8(expected));
            assertThat(Json.text(Json.tree(value))).as("seed %d", seed).isEqualTo(expected);
        }
    }

    @Test
    void mapsAndSetsAreSortedAndListsAreNot() {
        Object value =
                Map.of("c", List.of(2, 1), "b", Set.of(3, 1, 2), "a", EnumSet.of(NodeRole.WORKER, NodeRole.WITNESS));

        assertThat(Json.text(value).replace('"', '\'')).isEqualTo("{'a':['witness','worker'],'b':[1,2,3],'c':[2,1]}");
    }

    private static Nested nested(Random random) {
        Map<String, Object> map = new LinkedHashMap<>();
        for (String key : shuffled(random, List.of("a", "b", "c"))) {
            map.put(key, List.of(shuffled(random, List.of(1, 2, 3))));
        }
        return new Nested(
                map,
                Optional.of(shuffled(random, List.of(NodeRole.values()))),
                shuffled(random, List.of(new HostPort("a", 1), new HostPort("b", 2))));
    }

    private static <T> Set<T> shuffled(Random random, List<T> elements) {
        List<T> copy = new ArrayList<>(elements);
        Collections.shuffle(copy, random);
        return new LinkedHashSet<>(copy);
    }
}
