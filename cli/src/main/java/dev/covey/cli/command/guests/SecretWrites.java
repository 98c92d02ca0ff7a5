package dev.covey.cli.command.guests;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.client.TextFile;
import dev.covey.cli.command.ApiField;
import dev.covey.cli.command.ApiRequests;
import dev.covey.cli.command.GlobalOptions;
import dev.covey.cli.command.WriteHook;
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

/**
 * What the writes of {@code covey secret} add to their derived options: reading the value, and naming the consumers of
 * the secret.
 */
public final class SecretWrites {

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
                Api.UpdateSecretRequest.of(body).value(read(file));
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

    /** Requires a value or {@code --generate} for a new secret. */
    public static final class Create extends ValueSource {

        @Override
        public void complete(GlobalOptions options, ObjectNode body) {
            if ((file != null) == Api.CreateSecretRequest.of(body).generate()) {
                throw new CliException(
                        ExitCode.USAGE, "Give either --generate or --from-file FILE, with - for standard input.");
            }
            super.complete(options, body);
        }
    }

    /** Reports whether the value has changed, and what restarts. */
    @Command(
            name = "update",
            description = {
                "Changes a secret.",
                "A new value restarts the instances that use it, and rolls out the elastic clusters. The same value"
                        + " changes nothing."
            })
    public static final class Update extends ValueSource {

        private long version;

        @Override
        public void before(GlobalOptions options, String name) {
            if (file != null) {
                Api.Secret before = Api.Secret.of(options.client().get(ApiRequests.of("secrets", name)));
                version = before.version();
            }
        }

        @Override
        public void finish(GlobalOptions options, JsonNode answer, String sentence) {
            Api.Secret written = Api.Secret.of(answer);
            if (file == null) {
                options.output().done(written, sentence);
            } else if (written.version() != version) {
                report(options, written);
            } else {
                String name = CellFormatter.text(written.name());
                options.output().done(written, "Secret '%s' already has this value. Nothing restarts.".formatted(name));
            }
        }
    }

    /** Reports what restarts with the new value. */
    @Command(name = "rotate", description = "Gives a secret a random value, and restarts what uses it.")
    public static final class Rotate implements WriteHook {

        @Override
        public void finish(GlobalOptions options, JsonNode answer, String sentence) {
            Api.Secret written = Api.Secret.of(answer);
            report(options, written);
        }
    }

    private static void report(GlobalOptions options, Api.Secret secret) {
        String users = secret.usedBy().stream().map(SecretWrites::effect).collect(Collectors.joining(" "));
        options.output()
                .done(
                        secret,
                        "Secret '%s' has a new value. %s"
                                .formatted(
                                        CellFormatter.text(secret.name()),
                                        users.isEmpty() ? "No instance uses it." : users));
    }

    private static String effect(Api.Secret.UsedBy user) {
        String name = CellFormatter.text(user.name());
        return user.kind().equals("cluster")
                ? "The %1$s '%2$s' rolls it out; see 'covey %1$s show %3$s'."
                        .formatted(CellFormatter.text(user.noun()), name, ShellWords.lastArgument(name))
                : "Instance '%s' restarts if it is running.".formatted(name);
    }
}
