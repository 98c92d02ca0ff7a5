package dev.covey.e2e.lab;

import dev.covey.node.fixtures.ShellRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Assumptions;

/**
 * Some hosts on one switch, each with the address 10.77.0.N. Closing it, or the end of this process, takes everything
 * down.
 */
public final class NamespaceLab implements AutoCloseable {

    private static final String PREFIX = "cvy";
    private static final AtomicInteger OPENED = new AtomicInteger();

    private final String id;
    private final Path directory;
    private final Map<String, LabHost> hosts = new LinkedHashMap<>();
    private final Thread hook = new Thread(this::tearDown);
    private @Nullable NatRouter router;
    private boolean down;

    private NamespaceLab(String id, Path directory) {
        this.id = id;
        this.directory = directory;
    }

    /** Makes an empty lab; skips the test, saying why, where that cannot be done. */
    public static NamespaceLab open() {
        whyNot().ifPresent(why -> Assumptions.abort("needs test hosts: " + why));
        try {
            long pid = ProcessHandle.current().pid();
            Path directory = Files.createTempDirectory("covey-lab-" + pid + "-");
            NamespaceLab lab = new NamespaceLab(PREFIX + pid + "." + OPENED.incrementAndGet(), directory);
            Runtime.getRuntime().addShutdownHook(lab.hook);
            lab.build();
            return lab;
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    private static Optional<String> whyNot() {
        if (!"root".equals(System.getProperty("user.name"))) {
            return Optional.of("this user is not root");
        }
        for (String program : List.of("ip", "unshare", "nsenter", "nft", "sshd")) {
            if (ShellRunner.run(java.time.Duration.ofSeconds(5), List.of("which", program))
                            .exit()
                    != 0) {
                return Optional.of("the program " + program + " is not installed");
            }
        }
        ShellRunner.Result probe = ShellRunner.run(
                java.time.Duration.ofSeconds(5), List.of("unshare", "-n", "-m", "-u", "-p", "-f", "true"));
        return probe.exit() == 0
                ? Optional.empty()
                : Optional.of("namespaces cannot be made: " + probe.output().strip());
    }

    private void build() throws IOException {
        ShellRunner.must("mount", "-t", "tmpfs", "-o", "size=8g", "covey-lab", directory.toString());
        try (var script = NamespaceLab.class.getResourceAsStream("init.sh")) {
            Files.copy(java.util.Objects.requireNonNull(script), directory.resolve("init.sh"));
        }
        String sw = VirtualLink.switchOf(id);
        ShellRunner.must("ip", "netns", "add", sw);
        ShellRunner.must("ip", "-n", sw, "link", "add", "br0", "type", "bridge");
        ShellRunner.must("ip", "-n", sw, "link", "set", "br0", "up");
    }

    /**
     * Adds a host.
     *
     * @param number the last part of its address, 1-250
     * @param hidden directories that are empty on this host, such as where a JDK lies
     */
    public LabHost host(String name, int number, String... hidden) {
        return host(name, number, Set.of(), hidden);
    }

    /** Adds a host that differs from an ideal server in the given ways. */
    public LabHost host(String name, int number, Set<HostCondition> conditions, String... hidden) {
        VirtualLink link = new VirtualLink(id, number, conditions);
        if (conditions.contains(HostCondition.NAT)) {
            if (router == null) {
                router = new NatRouter(id);
            }
            router.map(link.publicAddress(), link.privateAddress());
        }
        boolean debian13 = conditions.contains(HostCondition.DEBIAN_13)
                || System.getProperty("covey.system", "").equals("debian13");
        LabHost host =
                new LabHost(name, link, conditions, directory, debian13 ? debian13() + ":/" : "/", List.of(hidden));
        hosts.put(name, host);
        host.boot();
        return host;
    }

    /** Mounts Debian 13's files once, and returns where. They go with the lab's directory. */
    private Path debian13() {
        Path files = directory.resolve("debian13.files");
        if (!Files.exists(files)) {
            ShellRunner.must("mount", "--mkdir", "-o", "loop,ro", TestImages.path("debian13.ext4"), files.toString());
        }
        return files;
    }

    @Override
    public void close() {
        tearDown();
        Runtime.getRuntime().removeShutdownHook(hook);
    }

    private synchronized void tearDown() {
        if (down) {
            return;
        }
        down = true;
        hosts.values().forEach(LabHost::remove);
        if (router != null) {
            router.remove();
        }
        ShellRunner.may("ip", "netns", "del", VirtualLink.switchOf(id));
        ShellRunner.may("umount", "-l", directory.toString());
        ShellRunner.may("rmdir", directory.toString());
    }
}
