package dev.covey.node.program;

import java.util.Optional;

/** Provides the version of this Covey build. */
public final class BuildVersion {

    private BuildVersion() {}

    /** Returns a version such as {@code 0.1.0}, or {@code development} for an unpackaged build. */
    public static String text() {
        return Optional.ofNullable(BuildVersion.class.getPackage().getImplementationVersion())
                .map(v -> v.replace("-SNAPSHOT", ""))
                .orElse("development");
    }
}
