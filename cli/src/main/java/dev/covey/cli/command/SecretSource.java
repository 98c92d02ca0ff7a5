package dev.covey.cli.command;

import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads a secret from a file, standard input or an environment variable. */
public final class SecretSource {

    private static final int LONGEST = 4096;
    private static final Path INPUT = Path.of("-");

    private SecretSource() {}

    /**
     * Returns the first line of the file ({@code -} for standard input), or the variable's value if no file is given.
     */
    public static Optional<String> read(@Nullable Path file, String variable) {
        if (file == null) {
            return Optional.ofNullable(System.getenv(variable)).filter(text -> !text.isEmpty());
        }
        try (InputStream in = file.equals(INPUT) ? System.in : Files.newInputStream(file)) {
            String text = new String(in.readNBytes(LONGEST), StandardCharsets.UTF_8);
            Optional<String> line = text.lines().findFirst().filter(first -> !first.isEmpty());
            if (line.isPresent()) {
                return line;
            }
        } catch (IOException e) {
            // reported below, like an empty file
        }
        throw new CliException(ExitCode.USAGE, "There is no secret in the first line of '%s'.".formatted(file));
    }
}
