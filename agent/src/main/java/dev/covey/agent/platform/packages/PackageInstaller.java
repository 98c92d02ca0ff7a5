package dev.covey.agent.platform.packages;

import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.agent.platform.host.UnconfinedCommand;
import dev.covey.model.cluster.nodes.ProgramSet;
import dev.covey.runtime.task.TaskRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Installs the distribution's packages with apt or dnf, from the sources that the machine has. It names only packages
 * that {@link SystemPackages} lists, so a master cannot choose what is installed. Blocks for up to an hour.
 *
 * @param log receives a sentence about each step
 */
public record PackageInstaller(HostPrograms programs, Consumer<String> log) {
    private static final Duration UPDATE_TIMEOUT = Duration.ofMinutes(3);

    /** Only for a package manager that hangs. Killing one that is slow leaves packages half installed. */
    private static final Duration INSTALL_TIMEOUT = Duration.ofMinutes(45);

    private static final Duration LOCK_PAUSE = Duration.ofSeconds(3);
    private static final int LOCK_ATTEMPTS = 40;

    /** Asks nothing. needrestart would restart services that have nothing to do with Covey. */
    private static final String UNATTENDED = "env LC_ALL=C DEBIAN_FRONTEND=noninteractive NEEDRESTART_SUSPEND=1 ";

    /** Waits for the automatic upgrades of a new server. */
    private static final String APT =
            UNATTENDED + "apt-get -q -y -o DPkg::Lock::Timeout=300 -o Dpkg::Options::=--force-confold";

    private static final String APT_INSTALL = APT + " install --no-install-recommends --no-remove ";

    /** The first entry of dpkg's journal. It exists while dpkg runs, and after dpkg was interrupted. */
    private static final Path DPKG_JOURNAL = Path.of("/var/lib/dpkg/updates/0000");

    /** Debian starts these programs as services. Covey starts its own processes of them. */
    private static final Set<String> UNUSED_SERVICES = Set.of("haproxy", "keepalived");

    /**
     * Installs what is missing for these sets.
     *
     * @throws IOException with a message for users, also if a program is too old
     */
    public void install(Collection<ProgramSet> sets) throws IOException {
        installMissing(sets);
        List<String> outdated = SystemPackages.outdated(programs, sets);
        if (!outdated.isEmpty()) {
            throw new IOException(String.join(" ", outdated));
        }
    }

    private void installMissing(Collection<ProgramSet> sets) throws IOException {
        if (HostPrograms.isRoot() && Files.exists(DPKG_JOURNAL)) {
            finishEarlierInstallation();
        }
        List<SystemPackages.Requirement> missing = SystemPackages.missing(programs, sets);
        if (missing.isEmpty()) {
            log.accept("No program is missing.");
            return;
        }
        boolean apt = programs.find("apt-get").isPresent();
        if (!HostPrograms.isRoot() || (!apt && programs.find("dnf").isEmpty())) {
            throw new IOException("Covey installs packages only as root, with apt or dnf. Install these programs: %s."
                    .formatted(SystemPackages.names(missing)));
        }
        List<String> groups =
                missing.stream().map(each -> apt ? each.apt() : each.dnf()).toList();
        log.accept("Installing the packages %s.".formatted(String.join(" ", groups)));
        if (apt) {
            try {
                updateLists("");
            } catch (IOException e) {
                // One broken source makes the update fail, while the packages may come from another.
                log.accept("'apt-get update' failed, so the old lists are used: " + e.getMessage());
            }
        }
        try {
            installAll(apt ? APT_INSTALL : "dnf -q -y install ", groups);
        } finally {
            missing.stream()
                    .map(SystemPackages.Requirement::program)
                    .filter(program -> UNUSED_SERVICES.contains(program)
                            && programs.find(program).isPresent())
                    .forEach(this::disable);
        }
        List<SystemPackages.Requirement> left = SystemPackages.missing(programs, sets);
        if (!left.isEmpty()) {
            throw new IOException("The packages are installed, but these programs are still missing: %s."
                    .formatted(SystemPackages.names(left)));
        }
        log.accept("The packages are installed.");
    }

    /**
     * Installs all updates of the installed packages, with the new packages that those need, such as a kernel. It
     * removes nothing, and keeps changed configuration files.
     *
     * @throws IOException with a message for users
     */
    public void update() throws IOException {
        if (programs.find("apt-get").isPresent()) {
            if (Files.exists(DPKG_JOURNAL)) {
                finishEarlierInstallation();
            }
            // With old lists, the machine would seem to be up to date.
            requireWork("apt-get update", () -> updateLists(" -o APT::Update::Error-Mode=any"));
            requireWork("apt-get upgrade", () -> run(INSTALL_TIMEOUT, APT + " upgrade --with-new-pkgs"));
        } else if (programs.find("dnf").isPresent()) {
            requireWork("dnf upgrade", () -> run(INSTALL_TIMEOUT, "dnf -y --refresh upgrade"));
        } else {
            throw new IOException("Covey installs updates only with apt or dnf.");
        }
        log.accept("The updates are installed.");
    }

    /** Package managers also print something when nothing is to be done. Silence means that they have not looked. */
    private static void requireWork(String name, Step step) throws IOException {
        String output;
        try {
            output = step.run();
        } catch (IOException e) {
            throw new IOException("'%s' failed: %s".formatted(name, e.getMessage()), e);
        }
        if (output.isEmpty()) {
            throw new IOException("'%s' ended without any output, so updates may be missing.".formatted(name));
        }
    }

    private interface Step {
        String run() throws IOException;
    }

    /** After an interruption, such as a power cut, apt refuses all work. unattended-upgrades repairs that, too. */
    private void finishEarlierInstallation() throws IOException {
        log.accept("Finishing an earlier installation of packages.");
        // This fails if dpkg still runs or a dependency is missing. apt handles both.
        var _ = succeeds(UNATTENDED + "dpkg --force-confold --configure -a");
        try {
            run(INSTALL_TIMEOUT, APT_INSTALL + "--fix-broken");
        } catch (IOException e) {
            throw new IOException("Cannot finish an earlier installation of packages: " + e.getMessage(), e);
        }
    }

    /**
     * A package that this distribution lacks fails the whole command, and must not prevent the installation of the
     * other packages.
     */
    private void installAll(String command, List<String> groups) throws IOException {
        try {
            run(INSTALL_TIMEOUT, command + String.join(" ", groups));
        } catch (IOException e) {
            String why = String.valueOf(e.getMessage());
            List<String> failed = new ArrayList<>(groups);
            if (why.contains("Unable to locate")
                    || why.contains("no installation candidate")
                    || why.contains("No match")) {
                failed.removeIf(group -> succeeds(command + group));
            }
            throw new IOException(
                    "Cannot install the packages %s: %s"
                            .formatted(String.join(" ", failed), why.replaceFirst("^.*? (E|Error): ", "")),
                    e);
        }
    }

    private boolean succeeds(String command) {
        try {
            run(INSTALL_TIMEOUT, command);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** apt does not wait for the lock of its lists, which a new server's own update holds. */
    private String updateLists(String options) throws IOException {
        for (int attempt = 1; ; attempt++) {
            try {
                return run(UPDATE_TIMEOUT, APT + options + " update");
            } catch (IOException e) {
                if (attempt == LOCK_ATTEMPTS || !String.valueOf(e.getMessage()).contains("Could not get lock")) {
                    throw e;
                }
            }
            TaskRunner.pause(LOCK_PAUSE);
        }
    }

    private void disable(String service) {
        try {
            if (UnconfinedCommand.hasSystemd()) {
                run(UPDATE_TIMEOUT, "systemctl disable --now --quiet " + service);
            }
        } catch (IOException e) {
            log.accept("The unused service %s could not be disabled.".formatted(service));
        }
    }

    private String run(Duration limit, String command) throws IOException {
        return UnconfinedCommand.run(
                limit, Stream.of(command.split(" ", -1)).map(this::withPath).toList());
    }

    /** A command in a unit of its own has another {@code PATH}, and must be the package manager that was found here. */
    private String withPath(String word) {
        return List.of("apt-get", "dnf").contains(word)
                ? programs.find(word).map(Path::toString).orElse(word)
                : word;
    }
}
