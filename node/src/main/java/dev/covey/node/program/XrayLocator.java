package dev.covey.node.program;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;

/** Finds the Xray executable. */
public final class XrayLocator {

    /** The environment variable with the path of the Xray executable. */
    private static final String VARIABLE = "COVEY_XRAY";

    private XrayLocator() {}

    /** The executable, if there is one. */
    public static Optional<Path> find() {
        return Optional.ofNullable(System.getenv(VARIABLE))
                .map(Path::of)
                .filter(Files::isExecutable)
                .or(XrayLocator::onPath);
    }

    private static Optional<Path> onPath() {
        String path = Optional.ofNullable(System.getenv("PATH")).orElse("");
        return Arrays.stream(path.split(":"))
                .map(dir -> Path.of(dir, "xray"))
                .filter(Files::isExecutable)
                .findFirst();
    }
}
