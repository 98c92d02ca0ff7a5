package dev.covey.runtime.process;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds the command for a small helper program that is a class of this installation. */
public final class JavaCommand {
    private JavaCommand() {}

    /** Returns the command that runs a class's {@code main}, from any working directory. */
    public static List<String> of(Class<?> program, String... arguments) {
        String classes = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .map(entry -> new File(entry).getAbsolutePath())
                .collect(Collectors.joining(File.pathSeparator));
        return Stream.concat(
                        Stream.of(
                                Path.of(System.getProperty("java.home"), "bin", "java")
                                        .toString(),
                                "-Xmx32m",
                                "-XX:+UseSerialGC",
                                "-XX:TieredStopAtLevel=1",
                                "--enable-native-access=ALL-UNNAMED",
                                "-cp",
                                classes,
                                program.getName()),
                        Stream.of(arguments))
                .toList();
    }
}
