package dev.covey.agent.platform.packages;

import dev.covey.agent.platform.host.HostPrograms;
import java.io.IOException;
import java.util.Optional;

/** This machine's copy of a {@link SupportedProgram}. It is asked again only after it has changed. Thread-safe. */
public final class InstalledVersion {

    private final SupportedProgram program;
    private final HostPrograms programs;
    private String askedFile = "";
    private Optional<ProgramVersion> version = Optional.empty();

    /** Runs nothing yet. */
    public InstalledVersion(SupportedProgram program, HostPrograms programs) {
        this.program = program;
        this.programs = programs;
    }

    /** Returns empty if the program is missing, or does not say its version. */
    public synchronized Optional<ProgramVersion> version() {
        String file = programs.find(program.command().getFirst())
                .map(path -> path + "@" + path.toFile().lastModified())
                .orElse("");
        if (!file.equals(askedFile)) {
            askedFile = file;
            version = file.isEmpty() ? Optional.empty() : ask();
        }
        return version;
    }

    /** Warnings may come before the line with the version. */
    private Optional<ProgramVersion> ask() {
        try {
            return programs.output(program.command().toArray(String[]::new))
                    .lines()
                    .filter(line -> line.matches("(restic|[\\w. -]+ version) [0-9].*"))
                    .findFirst()
                    .flatMap(ProgramVersion::in);
        } catch (IOException e) {
            // Its first real use reports the fault.
            return Optional.empty();
        }
    }

    /** Returns why Covey cannot use this copy, with the remedy; empty also if there is none. */
    public Optional<String> objection() {
        return version().flatMap(program::objection);
    }

    /** Returns its name and version; empty if there is none. */
    public Optional<String> description() {
        return version().map(program::describe);
    }
}
