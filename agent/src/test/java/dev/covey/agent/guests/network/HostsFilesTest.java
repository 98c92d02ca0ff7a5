package dev.covey.agent.guests.network;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.agent.platform.host.BridgeNames;
import dev.covey.wire.v1.NeighbourItem;
import dev.covey.wire.v1.SegmentItem;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class HostsFilesTest {

    private static final String BRIDGE = BridgeNames.name("node", "back");

    private final HostsFiles files;

    HostsFilesTest(@TempDir Path directory) {
        this.files = new HostsFiles("node", directory.resolve("names"));
    }

    private void settle(String... neighbours) throws IOException {
        SegmentItem.Builder segment = SegmentItem.newBuilder().setNetwork("back");
        for (int i = 0; i < neighbours.length; i++) {
            segment.addNeighbours(
                    NeighbourItem.newBuilder().setName(neighbours[i]).setAddress("10.200.0." + i));
        }
        files.update(List.of(segment.build()));
    }

    @Test
    void theHostsFileIsUpdatedInPlace() throws Exception {
        settle("db");
        Path file = files.file(BRIDGE);
        assertThat(file).content().contains("127.0.0.1 localhost").endsWith("10.200.0.0 db\n");
        try (FileChannel had = FileChannel.open(file, StandardOpenOption.READ)) {
            settle("db", "My Shop!");
            assertThat(file).content().endsWith("10.200.0.0 db\n10.200.0.1 my-shop\n");
            assertThat(had.size()).as("the same file").isEqualTo(Files.size(file));
            settle("db");
            assertThat(had.size()).isEqualTo(Files.size(file));
        }
        assertThat(file).content().endsWith("10.200.0.0 db\n");
    }

    @Test
    void aContainersOwnEntriesStayAndReachNoOther() throws Exception {
        settle("db");
        Path own = files.file(BRIDGE, "192.0.2.7 printer\n");

        settle("db", "cache");

        assertThat(own).content().startsWith("192.0.2.7 printer\n").endsWith("10.200.0.1 cache\n");
        assertThat(files.file(BRIDGE)).content().doesNotContain("printer");
        files.forget(BRIDGE);
        assertThat(own).doesNotExist();
    }

    @Test
    void theHostsFileIsWorldReadable() throws Exception {
        assertThat(Files.getPosixFilePermissions(files.file(BRIDGE))).contains(PosixFilePermission.OTHERS_READ);
    }

    @Test
    void theHostsFileIsDeletedWithItsNetwork() throws Exception {
        Path file = files.file(BRIDGE);
        files.forget(BRIDGE);
        settle("db");
        assertThat(file).doesNotExist();
    }
}
