package dev.covey.e2e.lab;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.covey.node.fixtures.ShellRunner;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** The program as Maven made it. */
public final class BuiltProgram {

    private static final Duration BOUND = Duration.ofMinutes(5);
    private static final Path HOME = quick(made());

    private BuiltProgram() {}

    /** Where it lies. */
    public static Path home() {
        return HOME;
    }

    /** JVM options for nodes that live for a minute on a busy machine. They leave out the work that pays off later. */
    public static String flags() {
        return "-XX:TieredStopAtLevel=1 -XX:-AOTReplayTraining"
                // As with both compilers. A smaller code cache causes full collections that no user has.
                + " -XX:ReservedCodeCacheSize=240m";
    }

    /** The variables that it is started with, for a shell. */
    public static String environment() {
        return environment(flags());
    }

    /** The same for a node, which says what it does, for the report of a failure. */
    public static String nodeEnvironment() {
        return environment(nodeFlags());
    }

    /** The same for a node that encrypts or hashes many megabytes; {@code share/jit.options} says why. */
    public static String bulkNodeEnvironment() {
        return environment(nodeFlags() + " " + cryptographyFlags());
    }

    /** JVM options, to follow {@link #flags}, with which any node optimizes its cryptography as a worker does. */
    public static String cryptographyFlags() {
        return "@%1$s/share/jit.options -Dcovey.compilerDirectives=%1$s/share/jit.json".formatted(HOME);
    }

    /** Huge pages save page faults, which are slow in a virtual machine. */
    private static String nodeFlags() {
        return flags() + " -XX:+UseTransparentHugePages -Dcovey.log=INFO";
    }

    private static Path root() {
        return Path.of(System.getProperty("covey.root", "..")).toAbsolutePath();
    }

    private static String environment(String flags) {
        return "JAVA_HOME=%s COVEY_JAVA_OPTS='%s'".formatted(System.getProperty("java.home"), flags);
    }

    private static Path made() {
        return Path.of(System.getProperty("covey.app", "../node/target/app")).toAbsolutePath();
    }

    /**
     * Gives it, once a build, what an installation has: jars that fit into Java's caches of classes, and those caches.
     * Tests start hundreds of commands and nodes.
     */
    private static Path quick(Path home) {
        // Other processes run tests of the same build.
        Path lock = home.resolveSibling("app.lock");
        try (FileChannel file = FileChannel.open(lock, CREATE, WRITE);
                FileLock _ = file.lock()) {
            warm(home);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return home;
    }

    private static void warm(Path home) {
        File cache = home.resolve("cache/server.aot").toFile();
        if (cache.lastModified() < newest(home.resolve("lib").toFile())) {
            // The launcher takes a joining node for a worker, but here most of them are masters.
            // The training has time limits, which a machine that starts all tests at once can miss.
            String script = """
                    export %s && cd '%s' && rm -f cache/*.aot || exit
                    [ "$COVEY_WARM" != no ] || exit 0
                    $JAVA_HOME/bin/java -XX:TieredStopAtLevel=1 '%s/tools/Lift.java' \
                        lib/picocli-*.jar lib/bc*-jdk18on-*.jar &&
                    { bin/covey-warm server || bin/covey-warm server; } &&
                    ln -s server.aot cache/worker.aot
                    """.formatted(environment(), home, root());
            List<String> command = List.of("sh", "-c", script);
            ShellRunner.run(BOUND, command).orThrow(command);
        }
    }

    /** Java looks at the first jar only before it uses a cache. */
    private static long newest(File jars) {
        return Stream.of(Objects.requireNonNull(jars.listFiles()))
                .mapToLong(File::lastModified)
                .max()
                .orElse(0);
    }
}
