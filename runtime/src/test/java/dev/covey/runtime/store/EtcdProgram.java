package dev.covey.runtime.store;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** Finds the etcd program for tests, so that they also run from Maven or an IDE. */
public final class EtcdProgram {

    private static final String PROPERTY = "covey.etcd";
    private static final String SCRIPT =
            "root=$PWD; . tools/versions.sh && . tools/lib.sh && . tools/go.sh && need_etcd";

    private EtcdProgram() {}

    /**
     * Returns the program that the property {@code covey.etcd} names. Without the property, it takes the program from
     * the cache of {@code ./dev}, builds it there if necessary, and sets the property for the code under test.
     */
    public static synchronized Path find() {
        if (System.getProperty(PROPERTY) == null) {
            System.setProperty(PROPERTY, build());
        }
        return Path.of(System.getProperty(PROPERTY));
    }

    private static String build() {
        ProcessBuilder builder = new ProcessBuilder("bash", "-c", SCRIPT)
                .directory(Path.of(System.getProperty("covey.root", "..")).toFile())
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        try {
            Process process = builder.start();
            String program = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (process.onExit().join().exitValue() != 0) {
                throw new IllegalStateException("Could not build etcd. The reason is in the standard error.");
            }
            return program.strip();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
