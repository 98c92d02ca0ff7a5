package dev.covey.runtime.resource;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.model.Type;
import dev.covey.runtime.store.memory.MemoryStore;
import org.junit.jupiter.api.Test;

final class ResourceCacheTest {

    @Test
    void theCacheKeepsOnlyWhatFitsItsBytes() {
        MemoryStore store = MemoryStore.single("m1");
        ResourceSeeder seed = new ResourceSeeder(store);
        for (int number = 1; number <= 20; number++) {
            seed.user("u" + number, number);
        }
        Resources resources = new Resources(store.view(), new ResourceCache(4000));
        var first = resources.require(Type.USER, "u1");
        assertThat(resources.require(Type.USER, "u1")).isSameAs(first);

        assertThat(resources.stream(Type.USER).toList()).hasSize(20).isEqualTo(resources.list(Type.USER));
        assertThat(resources.require(Type.USER, "u1")).isEqualTo(first).isNotSameAs(first);
    }
}
