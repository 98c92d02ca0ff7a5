package dev.covey.cli.command;

import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.client.TextFile;
import dev.covey.cli.output.CellFormatter;
import dev.covey.model.ShellWords;
import dev.covey.model.guests.SecretSpec;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** What the writes of {@code covey secret} add to their derived options: reading the value, and naming its users. */
final class SecretWrites {

    private SecretWrites() {}

    /** No option takes the value itself, because all local users can see a command's arguments. */
    static class ValueSource implements WriteHook {

        @ApiField("value")
        @Option(
                names = "--from-file",
                paramLabel = "FILE",
                description = "Read the value from this file, or from standard input for -. A value of one line"
                        + " loses its line break.")
        @Nullable
        Path file;

        @Override
        public void complete(GlobalOptions options, ObjectNode body) {
            if (file != null) {
                body.put("value", read(file));
            }
        }

        private static String read(Path source) {
            try (InputStream in = source.equals(Path.of("-")) ? System.in : Files.newInputStream(source)) {
                return TextFile.withoutLoneLineBreak(TextFile.decode(in, SecretSpec.MAX_BYTES));
            } catch (IOException e) {
                throw new CliException(
                        ExitCode.USAGE, "--from-file must be a readable text file of at most 32 KiB, or -.");
            }
        }
    }

    static final class Create extends ValueSource {

        @Override
        public void complete(GlobalOptions options, ObjectNode body) {
            if ((file != null) == body.path("generate").asBoolean(false)) {
                throw new CliException(
                        ExitCode.USAGE, "Give either --generate or --from-file FILE, with - for standard input.");
            }
            super.complete(options, body);
        }
    }

    @Command(
            name = "update",
            description = {
                "Changes a secret.",
                "A new value restarts the instances that use it, and rolls out the elastic clusters. The same value"
                        + " changes nothing."
            })
    static final class Update extends ValueSource {

        private long version;

        @Override
        public void before(GlobalOptions options, String name) {
            if (file != null) {
                JsonNode before =
                        options.client().get(ApiRequests.of("secrets", name)).json();
                version = before.path("version").asLong(0);
            }
        }

        @Override
        public void finish(GlobalOptions options, JsonNode written, String sentence) {
            if (file == null) {
                options.output().done(written, sentence);
            } else if (written.path("version").asLong(0) != version) {
                report(options, written);
            } else {
                String name = CellFormatter.text(written.path("name"));
                options.output().done(written, "Secret '%s' already has this value. Nothing restarts.".formatted(name));
            }
        }
    }

    @Command(name = "rotate", description = "Gives a secret a random value, and restarts its users.")
    static final class Rotate implements WriteHook {

        @Override
        public void finish(GlobalOptions options, JsonNode written, String sentence) {
            report(options, written);
        }
    }

    private static void report(GlobalOptions options, JsonNode secret) {
        String users =
                secret.path("usedBy").valueStream().map(SecretWrites::effect).collect(Collectors.joining(" "));
        options.output()
                .done(
                        secret,
                        "Secret '%s' has a new value. %s"
                                .formatted(
                                        CellFormatter.text(secret.path("name")),
                                        users.isEmpty() ? "No instance uses it." : users));
    }

    private static String effect(JsonNode user) {
        String name = CellFormatter.text(user.path("name"));
        return user.path("kind").asString("").equals("cluster")
                ? "Cluster '%s' rolls it out; see 'covey cluster show %s'."
                        .formatted(name, ShellWords.lastArgument(name))
                : "Instance '%s' restarts if it is running.".formatted(name);
    }
}
