package dev.covey.agent.platform.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The files of version 2, which the machines of the other tests may lack. */
final class ControlGroupsTest {

    private final Path root;

    ControlGroupsTest(@TempDir Path root) throws IOException {
        this.root = root;
        write("cgroup.controllers", "cpu memory");
    }

    private Path write(String file, String text) throws IOException {
        Files.createDirectories(root.resolve(file).resolveSibling(""));
        return Files.writeString(root.resolve(file), text);
    }

    @Test
    void theProcessesOfAContainerWithSystemdAreFoundInItsSubgroups() throws IOException {
        for (String list : List.of("cgroup.procs", "cgroup.threads")) {
            write("libpod-abc.scope/" + list, "");
            write("libpod-abc.scope/container/init.scope/" + list, "10\n");
            write("libpod-abc.scope/container/system.slice/web.service/" + list, "20\n21\n");
        }
        assertThat(new ControlGroups(root).processes("abc")).containsExactlyInAnyOrder("10", "20", "21");
        assertThat(new ControlGroups(root).threads("abc")).hasSize(3);
    }

    @Test
    void cacheIsNotUsageButTheKernelsMemoryIs() throws IOException {
        write("libpod-abc.scope/cpu.stat", "usage_usec 5\n");
        write(
                "libpod-abc.scope/memory.stat",
                "anon 100\nsock 50\ninactive_file 700\nactive_file 120\nslab_reclaimable 30\n");
        Path current = write("libpod-abc.scope/memory.current", "1000\n");
        assertThat(new ControlGroups(root).read("abc")).hasValue(new ControlGroups.Usage(5000, 300));
        assertThat(ControlGroups.lowestHarmlessLimit(current.resolveSibling("memory.max")))
                .isEqualTo(150);
    }
}
