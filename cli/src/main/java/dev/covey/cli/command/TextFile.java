package dev.covey.cli.command;

import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads a small text file for a request body. */
final class TextFile {

    private static final int LONGEST = 256 * 1024;

    private TextFile() {}

    /** Returns the content; rejects a file that is unreadable, not UTF-8 or too large. */
    static String read(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(LONGEST + 1);
            if (bytes.length <= LONGEST) {
                return StandardCharsets.UTF_8
                        .newDecoder()
                        .decode(ByteBuffer.wrap(bytes))
                        .toString();
            }
        } catch (IOException e) {
            // reported below, like an oversized file
        }
        throw new CliException(
                ExitCode.USAGE, "Cannot read '%s'. It must be a text file of at most 256 KiB.".formatted(file));
    }
}
