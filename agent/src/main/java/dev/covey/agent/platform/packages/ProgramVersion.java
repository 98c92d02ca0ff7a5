package dev.covey.agent.platform.packages;

import java.util.Optional;
import java.util.regex.Pattern;

/** The first two numbers of an outside program's version. */
public record ProgramVersion(int major, int minor) {

    private static final Pattern NUMBERS = Pattern.compile("\\b([0-9]{1,4})\\.([0-9]{1,4})");

    /** Returns the first version in a text. */
    public static Optional<ProgramVersion> in(String text) {
        return NUMBERS.matcher(text)
                .results()
                .findFirst()
                .map(found -> new ProgramVersion(Integer.parseInt(found.group(1)), Integer.parseInt(found.group(2))));
    }

    boolean isBefore(ProgramVersion other) {
        return major == other.major ? minor < other.minor : major < other.major;
    }

    @Override
    public String toString() {
        return major + "." + minor;
    }
}
