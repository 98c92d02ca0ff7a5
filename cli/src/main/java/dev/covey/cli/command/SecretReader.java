package dev.covey.cli.command;

import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;

/** Reads passwords and keys from streams, because command arguments are visible to all local users. */
public final class SecretReader {

    private static final int LONGEST = 64 * 1024;

    private SecretReader() {}

    /** Reads a password from standard input; fails if it is empty. */
    public static String fromInput() {
        try {
            String password = text(System.in);
            if (!password.isEmpty()) {
                return password;
            }
        } catch (IOException e) {
            // treated as empty input
        }
        throw new CliException(ExitCode.USAGE, "There is no password on standard input.");
    }

    /** Reads a whole stream and strips trailing whitespace. */
    public static String text(InputStream in) throws IOException {
        byte[] content = in.readNBytes(LONGEST + 1);
        if (content.length > LONGEST) {
            throw new CliException(ExitCode.USAGE, "The secret is larger than 64 KiB.");
        }
        return new String(content, StandardCharsets.UTF_8).stripTrailing();
    }
}
