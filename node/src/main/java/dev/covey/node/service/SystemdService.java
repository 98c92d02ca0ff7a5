package dev.covey.node.service;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Sha256Digests;
import dev.covey.model.disk.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** Runs a node as a systemd unit. */
final class SystemdService implements SystemService {

    private static final Path UNITS = Path.of("/etc/systemd/system");
    private static final Path USUAL = Path.of("/var/lib/covey");

    /** The drop-in directories of all scope units that Podman and Docker create for containers (systemd.unit(5)). */
    private static final List<String> CONTAINER_SCOPES = List.of("libpod-.scope.d", "docker-.scope.d");

    private final Path home;
    private final Path dataDirectory;
    private final String unit;

    SystemdService(Path home, Path dataDirectory) {
        this.home = home;
        this.dataDirectory = dataDirectory;
        this.unit = name(dataDirectory) + ".service";
    }

    /** Several nodes fit on one machine: a data directory elsewhere has a unit of its own. */
    static String name(Path dataDirectory) {
        return dataDirectory.equals(USUAL)
                ? "covey"
                : "covey-" + Sha256Digests.hex(dataDirectory.toString()).substring(0, 8);
    }

    @Override
    public void install() {
        try {
            DurableFiles.write(UNITS.resolve(unit), text(home, dataDirectory), "rw-r--r--");
            for (Path dropIn : containerDropIns()) {
                DurableFiles.createDirectories(dropIn.resolveSibling(""));
                DurableFiles.write(dropIn, "[Unit]\nBefore=%s\n".formatted(unit), "rw-r--r--");
            }
        } catch (IOException e) {
            throw new ProblemException(new Problem.Failed(
                    "service_failed", "Cannot write %s: %s".formatted(UNITS.resolve(unit), e.getMessage())));
        }
        SystemCommands.runChecked("systemctl", "daemon-reload");
        SystemCommands.runChecked("systemctl", "enable", "--quiet", unit);
        syncLinks();
        SystemCommands.runChecked("systemctl", "restart", unit);
    }

    /** These files make a shutdown stop containers after the node, which moves singletons away while they still run. */
    private List<Path> containerDropIns() {
        return CONTAINER_SCOPES.stream()
                .map(scopes -> UNITS.resolve(scopes).resolve(name(dataDirectory) + ".conf"))
                .toList();
    }

    /** systemctl does not sync the symlink that starts the unit at boot. */
    private static void syncLinks() {
        SystemCommands.run(
                "sync",
                UNITS.toString(),
                UNITS.resolve("multi-user.target.wants").toString());
    }

    /** Returns the contents of a node's unit file. */
    static String text(Path home, Path dataDirectory) throws IOException {
        String template = Files.readString(home.resolve("share").resolve("covey.service"));
        if (Stream.of(home, dataDirectory).anyMatch(path -> path.startsWith("/tmp") || path.startsWith("/var/tmp"))) {
            // A private /tmp would hide the program or its data from the service.
            template = template.replace("PrivateTmp=yes", "PrivateTmp=no");
        }
        return template.replace("@COVEY@", word(home.resolve("bin/covey"))).replace("@DATA_DIR@", word(dataDirectory));
    }

    /** Quotes a path as one word of a unit file (systemd.syntax(7), systemd.unit(5)). */
    private static String word(Path path) {
        String text = path.toString().replace("%", "%%");
        return text.matches("[A-Za-z0-9_./%+:@-]+")
                ? text
                : '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }

    @Override
    public boolean installed() {
        return Files.exists(UNITS.resolve(unit));
    }

    @Override
    public void remove() {
        if (!installed()) {
            return;
        }
        SystemCommands.run("systemctl", "disable", "--now", "--quiet", unit);
        try {
            for (Path dropIn : containerDropIns()) {
                DurableFiles.delete(dropIn);
                Path directory = dropIn.resolveSibling("");
                if (Arrays.equals(directory.toFile().list(), new String[0])) {
                    DurableFiles.delete(directory);
                }
            }
            DurableFiles.delete(UNITS.resolve(unit));
        } catch (IOException e) {
            throw SystemCommands.failed(new String[] {"rm", unit}, String.valueOf(e.getMessage()));
        }
        SystemCommands.run("systemctl", "daemon-reload");
    }

    @Override
    public void pause() {
        SystemCommands.runChecked("systemctl", "stop", unit);
    }

    @Override
    public void resume() {
        SystemCommands.runChecked("systemctl", "start", unit);
    }

    @Override
    public String remark() {
        return "It runs as systemd unit " + unit + ".";
    }

    @Override
    public void disable() {
        if (installed()) {
            SystemCommands.run("systemctl", "disable", "--now", "--no-block", "--quiet", unit);
            syncLinks();
        }
    }
}
