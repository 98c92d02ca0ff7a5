package dev.covey.node.program;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Finds Covey's own build of Xray, which the launcher names. An Xray on the PATH cannot serve as the VPN core. */
public final class XrayLocator {

    /** The environment variable with the path of the Xray executable. */
    private static final String VARIABLE = "COVEY_XRAY";

    private XrayLocator() {}

    /** The executable, if there is one. */
    public static Optional<Path> find() {
        return Optional.ofNullable(System.getenv(VARIABLE)).map(Path::of).filter(Files::isExecutable);
    }
}
