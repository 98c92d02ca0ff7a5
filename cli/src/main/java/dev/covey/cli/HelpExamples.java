package dev.covey.cli;

import dev.covey.cli.command.CommandArea;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import picocli.CommandLine.Help;

/** Supplies the examples at the end of each command's help. A test parses every example. */
final class HelpExamples {

    private HelpExamples() {}

    /** Returns the help footer of a command. */
    static String of(Help help) {
        String name = help.commandSpec().qualifiedName();
        StringBuilder text = new StringBuilder();
        if (help.commandSpec().subcommands().isEmpty()) {
            all().stream()
                    .filter(line -> line.equals(name) || line.startsWith(name + " "))
                    .forEach(line -> text.append("  ").append(line).append(System.lineSeparator()));
        }
        return text.isEmpty() ? "" : "Examples:" + System.lineSeparator() + text;
    }

    /** Returns all examples, one per line. */
    static List<String> all() {
        return CommandAreas.ALL.stream().flatMap(HelpExamples::linesOf).toList();
    }

    private static Stream<String> linesOf(CommandArea area) {
        try (InputStream in = area.getClass().getResourceAsStream("examples.txt")) {
            byte[] content = Objects.requireNonNull(in).readAllBytes();
            return new String(content, StandardCharsets.UTF_8).lines().filter(line -> !line.isBlank());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
