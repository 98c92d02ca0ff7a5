package dev.covey.agent.platform.packages;

import dev.covey.agent.platform.host.HostPrograms;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * The outside programs whose versions matter, each with the oldest version that Covey accepts and the newest that it
 * has been tested with. docs/hosts.md is generated from this table.
 */
public enum SupportedProgram {
    HAPROXY("HAProxy", "haproxy -v", "2.6", "3.2", "Install a newer package; https://haproxy.debian.net lists them."),
    PODMAN("Podman", "podman --version", "4.0", "5.8", "Upgrade the system, or use Docker: 'apt install docker.io'."),
    DOCKER("Docker", "dockerd --version", "20.10", "28.5", "Upgrade it, or use Podman."),
    RESTIC("restic", "restic version", "0.14", "0.19", "Put a release from https://restic.net into /usr/local/bin."),
    QEMU("QEMU", "qemu-system-x86_64 --version", "6.2", "11.1", "Upgrade the system."),
    XFSPROGS("xfsprogs", "mkfs.xfs -V", "5.10", "7.2", "Upgrade the system.");

    private final String title;
    private final String command;
    private final String oldest;
    private final String newest;
    private final String remedy;

    SupportedProgram(String title, String command, String oldest, String newest, String remedy) {
        this.title = title;
        this.command = command;
        this.oldest = oldest;
        this.newest = newest;
        this.remedy = remedy;
    }

    /** Returns its name for users. */
    public String title() {
        return title;
    }

    /** Returns the command that prints its version. */
    List<String> command() {
        return List.of(command.split(" "));
    }

    ProgramVersion oldest() {
        return ProgramVersion.in(oldest).orElseThrow();
    }

    ProgramVersion newest() {
        return ProgramVersion.in(newest).orElseThrow();
    }

    String remedy() {
        return remedy;
    }

    /** Returns why Covey cannot use a version, with the remedy. */
    public Optional<String> objection(ProgramVersion found) {
        return Optional.of("%s %s is too old: Covey needs %s or later. %s".formatted(title, found, oldest, remedy))
                .filter(_ -> found.isBefore(oldest()));
    }

    /** Returns the name with a version, and says if Covey has not been tested with one that is so new. */
    public String describe(ProgramVersion found) {
        return title + " " + found + (newest().isBefore(found) ? " (tested up to %s)".formatted(newest) : "");
    }

    /** Throws with the remedy if the installed version is too old. Runs the program. */
    public void requireRecent(HostPrograms programs) throws IOException {
        Optional<String> objection = new InstalledVersion(this, programs).objection();
        if (objection.isPresent()) {
            throw new IOException(objection.get());
        }
    }
}
