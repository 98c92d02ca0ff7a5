package dev.covey.dist.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.dist.program.InstallDirectory;
import dev.covey.model.CloudServerSpec;
import dev.covey.model.ElasticSpec;
import dev.covey.model.InstanceSpec;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.LinkedClusterSpec;
import dev.covey.model.Type;
import dev.covey.model.json.Json;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.KeySpaceView;
import dev.covey.runtime.store.StoreRow;
import dev.covey.store.OfflineStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Reads a data directory written before clusters and instances were split into variants. The archive holds
 * {@code node.json} and the database of a throwaway master, without its key files.
 */
final class PreviousVersionDataTest {

    @Test
    void everyVariantLoadsAndKeepsItsStoredFields(@TempDir Path directory) throws IOException, InterruptedException {
        Path archive =
                Path.of(System.getProperty("covey.root", ".."), "dist/src/test/resources/previous-version-data.tar.gz");
        Process tar = new ProcessBuilder("tar", "-xzof", archive.toString(), "-C", directory.toString()).start();
        assertThat(tar.waitFor()).isZero();
        JsonNode node = Json.readTree(Files.readAllBytes(directory.resolve("node.json")));
        OfflineStore store =
                new OfflineStore(InstallDirectory.etcd(), node.path("nodeId").asString());
        Resources resources = new Resources(
                new KeySpaceView(store.read(directory.resolve("store")).keys()));

        assertClusters(resources);
        assertInstances(resources);
        assertOldMastersCanReadRewrittenRows(resources);
    }

    private static void assertClusters(Resources resources) {
        assertThat(resources.list(Type.OWN_CLUSTER))
                .extracting(cluster -> cluster.spec().profileTitle())
                .containsExactly("Village");
        assertThat(resources.find(Type.CLUSTER, "other").spec()).isInstanceOf(LinkedClusterSpec.class);
        assertThat(resources.named(Type.OWN_CLUSTER, "other")).isEmpty();
        assertThat(elastic(resources, "vpn").listener().port()).isEmpty();
        assertThat(elastic(resources, "low").listener().port()).hasValue(1);
        assertThat(elastic(resources, "low").bastion().orElseThrow().port()).hasValue(2222);
        assertThat(elastic(resources, "shop").bastion().orElseThrow().port()).isEmpty();
    }

    private static void assertInstances(Resources resources) {
        String shop = resources.find(Type.CLUSTER, "shop").id();
        assertThat(resources.find(Type.WORKER_INSTANCE, "solo").spec().owner()).isEmpty();
        assertThat(resources.find(Type.WORKER_INSTANCE, "shop-1").spec().owner())
                .contains(new InstanceSpec.MemberOwner(shop, 1));
        assertThat(resources.find(Type.WORKER_INSTANCE, "shop-bastion").spec().owner())
                .contains(new InstanceSpec.BastionOwner(shop));
        assertThat(resources.find(Type.INSTANCE, "sky-1").spec()).isInstanceOf(CloudServerSpec.class);
    }

    private static void assertOldMastersCanReadRewrittenRows(Resources resources) {
        for (Kind kind : Kind.values()) {
            for (StoreRow row : resources.view().list(Key.specPrefix(kind))) {
                JsonNode stored = Json.readTree(row.value()).path("spec");
                byte[] rewritten = Json.bytes(Json.read(stored, kind.specType()));
                assertKeepsFields(kind.word(), stored, Json.readTree(rewritten));
            }
        }
    }

    private static void assertKeepsFields(String path, JsonNode stored, JsonNode rewritten) {
        // The previous version also wrote these derived getters, but never read them.
        if (stored.isBoolean() && path.matches(".*/(abroad|bastion|fronted)")) {
            return;
        }
        if (!stored.isObject()) {
            assertThat(rewritten).as(path).isEqualTo(stored);
        }
        for (String name : stored.propertyNames()) {
            assertKeepsFields(path + "/" + name, stored.path(name), rewritten.path(name));
        }
    }

    private static ElasticSpec elastic(Resources resources, String name) {
        return resources.find(Type.CLUSTER, name).spec().elastic().orElseThrow();
    }
}
