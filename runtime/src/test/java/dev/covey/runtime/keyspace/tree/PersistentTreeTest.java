package dev.covey.runtime.keyspace.tree;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The tree against the one of the platform. */
class PersistentTreeTest {

    private final long seed = Long.getLong("covey.seed", new Random().nextLong());
    private final Random random = new Random(seed);

    /** A tree, and what it must hold. */
    private record Kept(PersistentTree<Integer, Long> tree, TreeMap<Integer, Long> expected) {}

    @Test
    void editingATreeLeavesEarlierVersionsUnchanged() {
        PersistentTree<Integer, Long> tree = PersistentTree.empty();
        TreeMap<Integer, Long> expected = new TreeMap<>();
        List<Kept> kept = new ArrayList<>();
        long stamp = 0;
        for (int round = 0; round < 200; round++) {
            TreeEditor<Integer, Long> editor = tree.edit();
            int keys = 1 + random.nextInt(3_000);
            boolean shrinking = random.nextInt(4) == 0;
            for (int i = random.nextInt(200); i > 0; i--) {
                int key = random.nextInt(keys);
                if (random.nextInt(10) < (shrinking ? 9 : 2)) {
                    editor.remove(key);
                    expected.remove(key);
                } else {
                    expected.put(key, ++stamp);
                    editor.put(key, stamp);
                }
                assertThat(editor.get(key)).isEqualTo(expected.get(key));
            }
            assertThat(editor.size()).isEqualTo(expected.size());
            tree = editor.tree();
            kept.add(new Kept(tree, new TreeMap<>(expected)));
        }
        kept.forEach(this::check);
    }

    private void check(Kept kept) {
        assertThat(content(kept.tree, null, null)).as("seed %d", seed).isEqualTo(kept.expected);
        assertThat(kept.tree.size()).isEqualTo(kept.expected.size());
        for (int i = 0; i < 20; i++) {
            int from = random.nextInt(3_000);
            int end = from + random.nextInt(300);
            Map<Integer, Long> part = kept.expected.subMap(from, end);
            assertThat(content(kept.tree, from, end)).as("seed %d", seed).isEqualTo(part);
        }
    }

    private static Map<Integer, Long> content(
            PersistentTree<Integer, Long> tree, @Nullable Integer from, @Nullable Integer end) {
        Map<Integer, Long> content = new LinkedHashMap<>();
        tree.walk(from, end, (key, value) -> {
            content.put(key, value);
            return true;
        });
        assertThat(List.copyOf(content.keySet())).isSorted();
        return content;
    }

    @Test
    void aTreeUsedAsAQueueKeepsItsSize() {
        TreeEditor<Integer, String> editor =
                PersistentTree.<Integer, String>empty().edit();
        for (int i = 0; i < 100_000; i++) {
            editor.put(i, "");
            if (i >= 100) {
                editor.remove(i - 100);
            }
        }
        assertThat(editor.size()).isEqualTo(100);
        assertThat(editor.tree().size()).isEqualTo(100);
    }
}
