package dev.covey.cli.command.cluster.settings;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.command.SecretReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses a BIND key file for signed DNS updates, as written by {@code tsig-keygen}. */
final class TsigKeyFile {

    private static final Pattern NAME = Pattern.compile("\\bkey\\s+\"?([^\\s\"{;]+)\"?\\s*\\{");
    private static final Pattern ALGORITHM = Pattern.compile("\\balgorithm\\s+\"?([^\\s\";]+)\"?\\s*;");
    private static final Pattern SECRET = Pattern.compile("\\bsecret\\s+\"?([^\\s\";]+)\"?\\s*;");

    private TsigKeyFile() {}

    /** Returns the key's name, algorithm and secret as API fields. */
    static Api.SetDnsNameRequest read(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            String text = SecretReader.text(in);
            return new Api.SetDnsNameRequest()
                    .keyName(find(NAME, text, file))
                    .algorithm(find(ALGORITHM, text, file))
                    .secret(find(SECRET, text, file));
        } catch (IOException e) {
            throw new CliException(ExitCode.FAILED, "%s is missing or not readable.".formatted(file));
        }
    }

    private static String find(Pattern what, String text, Path file) {
        Matcher found = what.matcher(text);
        if (!found.find()) {
            throw new CliException(
                    ExitCode.USAGE, "%s contains no TSIG key. Create one with 'tsig-keygen covey'.".formatted(file));
        }
        return found.group(1);
    }
}
