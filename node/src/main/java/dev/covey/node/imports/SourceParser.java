package dev.covey.node.imports;

import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.importer.database.SourceDatabase;
import dev.covey.importer.database.SourceErrors;
import dev.covey.importer.database.SourceTransfer;
import dev.covey.runtime.task.Deadline;
import java.io.IOException;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The process that parses a panel's database for {@link IsolatedReader}. If it starts as root, it opens or copies the
 * file and then becomes a user who owns nothing else.
 */
public final class SourceParser {

    /** The id below nobody's, which Debian reserves and gives to no account. */
    private static final int UNPRIVILEGED_ID = 65_533;

    private SourceParser() {}

    /**
     * Takes the file, a scratch directory, the time limit in seconds and the wanted tables. Writes to standard output.
     */
    public static void main(String[] args) throws IOException {
        Path scratch = Path.of(args[1]);
        Set<String> wanted = Set.copyOf(List.of(args).subList(3, args.length));
        // It must also end if its parent has been killed.
        try (Deadline _ = new Deadline(
                Duration.ofSeconds(Long.parseLong(args[2])),
                () -> Runtime.getRuntime().halt(1))) {
            SourceTransfer.write(
                    () -> SourceDatabase.read(Path.of(args[0]), wanted, scratch, () -> giveUpRoot(scratch)),
                    System.out);
        }
    }

    private static void giveUpRoot(Path scratch) {
        if (!HostPrograms.isRoot()) {
            return;
        }
        try (Stream<Path> files = Files.walk(scratch)) {
            // The search opens every jar, and an open jar stays readable.
            var _ = Collections.list(ClassLoader.getSystemResources("none"));
            for (Path file : files.toList().reversed()) {
                Files.setAttribute(file, "unix:uid", UNPRIVILEGED_ID);
            }
        } catch (IOException e) {
            throw SourceErrors.unreadable(scratch, e);
        }
        // The C library changes the ids of all threads.
        if (!call("setgroups", 0) || !call("setgid", UNPRIVILEGED_ID) || !call("setuid", UNPRIVILEGED_ID)) {
            throw SourceErrors.unusable(
                    "Covey cannot give up root to read the database. Run the import as another user.");
        }
    }

    /** Calls a C function with a number and a null pointer, which a function with one parameter ignores. */
    @SuppressWarnings("restricted")
    private static boolean call(String function, long argument) {
        Linker linker = Linker.nativeLinker();
        var signature = FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.JAVA_LONG, ValueLayout.JAVA_LONG);
        try {
            return (int) linker.downcallHandle(linker.defaultLookup().findOrThrow(function), signature)
                            .invokeExact(argument, 0L)
                    == 0;
        } catch (Throwable e) {
            throw new IllegalStateException("cannot call " + function, e);
        }
    }
}
