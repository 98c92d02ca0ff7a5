package dev.covey.agent.platform.host;

import dev.covey.model.disk.DurableFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** The systemd service that this node runs as. Blocks; thread-safe. */
public final class ServiceUnit {
    private static final Pattern OWN = Pattern.compile("/system\\.slice/(covey[\\w-]*\\.service)$", Pattern.MULTILINE);

    private ServiceUnit() {}

    /** Returns the unit's name; empty if the node was started in another way. */
    public static Optional<String> name() {
        return OWN.matcher(KernelFiles.read(Path.of("/proc/self/cgroup")))
                .results()
                .findFirst()
                .map(found -> found.group(1));
    }

    /**
     * Makes a shutdown stop the service before it unmounts these directories. {@code local-fs.target} does not cover a
     * mount with {@code nofail}. The order ends with this boot, so a dead disk never delays the node's start.
     */
    public static void orderAfterMounts(Collection<Path> directories, HostPrograms programs) throws IOException {
        Optional<String> unit = name();
        if (unit.isEmpty()) {
            return;
        }
        Set<String> mounts = new TreeSet<>();
        for (Path directory : directories) {
            for (Path each = directory.toFile().getCanonicalFile().toPath();
                    each != null && each.getNameCount() > 0;
                    each = each.getParent()) {
                mounts.add(programs.output("systemd-escape", "--path", "--suffix=mount", each.toString()));
            }
        }
        Path file = Path.of("/run/systemd/system", unit.get() + ".d", "pools.conf");
        String text = "[Unit]\nAfter=%s\n".formatted(String.join(" ", mounts));
        if (!mounts.isEmpty() && !KernelFiles.read(file).equals(text)) {
            DurableFiles.createDirectories(file.resolveSibling(""));
            DurableFiles.write(file, text, "rw-r--r--");
            programs.output("systemctl", "daemon-reload");
        }
    }
}
