package dev.covey.dist.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.agent.desired.DesiredState;
import dev.covey.agent.desired.DesiredStateLog;
import dev.covey.agent.meter.UsageJournal;
import dev.covey.dist.contact.KnownMasters;
import dev.covey.dist.directory.DataDirectory;
import dev.covey.dist.program.InstallDirectory;
import dev.covey.master.membership.ObservedNode;
import dev.covey.master.platform.api.KindLookup;
import dev.covey.master.platform.version.FeatureLevel;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.Type;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.KeySpaceView;
import dev.covey.runtime.store.StoreView;
import dev.covey.runtime.time.Clock;
import dev.covey.store.OfflineStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Loads a data directory of each release, as recorded by {@code tools/test/release-data}. */
final class ReleasedDataTest {
    static List<Path> releases() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("src/test/resources/released-data"))) {
            return files.sorted().toList();
        }
    }

    @ParameterizedTest
    @MethodSource("releases")
    void theDatabaseAndTheAgentsStateLoad(Path archive, @TempDir Path root) throws IOException {
        UpgradePrograms.run("tar", "-xzof", archive, "-C", root);
        DataDirectory directory = new DataDirectory(root);
        String node = directory.node().orElseThrow().nodeId();
        assertThat(new KnownMasters(directory, Clock.system()).all())
                .extracting(KnownMasters.Known::id)
                .containsExactly(node);

        StoreView view = new KeySpaceView(new OfflineStore(InstallDirectory.etcd(), node)
                .read(directory.store())
                .keys());
        Resources resources = new Resources(view);
        for (Kind kind : Kind.values()) {
            view.ids(kind)
                    .forEach(id -> assertThat(KindLookup.one(resources, new Key(kind, id)))
                            .isPresent());
        }
        assertThat(resources.list(Type.USER)).extracting(Resource::name).contains("anna");
        String version = ObservedNode.of(view, node).version();
        assertThat(archive).hasFileName(version + ".tar.gz");
        assertThat(FeatureLevel.of(view).refusal(version)).as("the way back").isEmpty();

        DesiredState desired = new DesiredState();
        try (DesiredStateLog _ = new DesiredStateLog(directory.agent().resolve("desired"), desired);
                UsageJournal journal = new UsageJournal(directory.agent().resolve("journal"))) {
            assertThat(desired.withPrefix("inbound/").items()).hasSize(1);
            assertThat(journal.damaged()).isFalse();
        }
    }
}
