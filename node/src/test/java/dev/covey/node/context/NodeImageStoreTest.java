package dev.covey.node.context;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.node.directory.DataDirectory;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class NodeImageStoreTest {

    @TempDir
    Path root;

    @Test
    void aMasterDeletesNoImageBeforeItHasTheImageList() throws IOException {
        DataDirectory directory = new DataDirectory(root);
        Path content = directory.images().resolve("ab".repeat(32));
        Files.createDirectories(directory.images());
        Files.writeString(content, "the only copy");
        try (TaskRunner tasks = new TaskRunner("test")) {
            NodeImageStore images = new NodeImageStore(directory, Clock.system(), tasks);
            images.claim();
            images.fetcher(NodeImageStore.User.CONTAINERS).keepOnly(Set.of());
            assertThat(content).exists();
            images.release();
            images.fetcher(NodeImageStore.User.CONTAINERS).keepOnly(Set.of("cd".repeat(32)));
            assertThat(content).as("a worker keeps what it is about to use").doesNotExist();
        }
    }
}
