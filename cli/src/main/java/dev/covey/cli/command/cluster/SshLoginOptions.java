package dev.covey.cli.command.cluster;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.command.SecretReader;
import dev.covey.cli.command.UserTerminal;
import java.io.Console;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Command-line options for SSH credentials. Secrets come from files, standard input or the keyboard only. */
final class SshLoginOptions {

    @Option(names = "--key", paramLabel = "FILE", description = "Private key to log in with.")
    @Nullable
    Path key;

    @Option(names = "--password-stdin", description = "Read the password from standard input.")
    boolean passwordFromInput;

    /** Returns whether a credential option was given. */
    boolean given() {
        return key != null || passwordFromInput;
    }

    /** Adds the key or password to a request, prompting on a terminal if necessary. */
    void addTo(Api.ConnectNodeRequest.Server server, String target) {
        Path file = key;
        if (file != null) {
            server.privateKey(keyIn(file));
        } else if (passwordFromInput) {
            server.password(SecretReader.fromInput());
        } else {
            server.password(asked(target));
        }
    }

    private static String keyIn(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            String text = SecretReader.text(in);
            if (text.contains("PRIVATE KEY")) {
                return text + "\n";
            }
        } catch (IOException e) {
            // reported below, like a file without a key
        }
        throw new CliException(
                ExitCode.USAGE,
                "The key must be a private key in OpenSSH or PEM form. '%s' cannot be read or".formatted(file)
                        + " holds something else.");
    }

    private static String asked(String target) {
        Console console = UserTerminal.find()
                .orElseThrow(
                        () -> new CliException(ExitCode.USAGE, "Give --key FILE or --password-stdin to log in with."));
        char[] typed = console.readPassword("Password for %s: ", target);
        return typed == null ? "" : new String(typed);
    }
}
