package dev.covey.cli.client;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads UTF-8 text of a bounded size from files that the user names. */
public final class TextFile {

    private static final int LONGEST = 256 * 1024;

    private TextFile() {}

    /** Returns a file of at most 256 KiB, or throws a usage error. */
    public static String read(Path file) {
        return read(file, LONGEST);
    }

    /** Returns a file of at most {@code maxBytes}, or throws a usage error. */
    public static String read(Path file, int maxBytes) {
        try (InputStream in = Files.newInputStream(file)) {
            return decode(in, maxBytes);
        } catch (IOException e) {
            throw new CliException(
                    ExitCode.USAGE,
                    "Cannot read '%s'. It must be a text file of at most %d KiB.".formatted(file, maxBytes / 1024));
        }
    }

    /** Removes the final line break from a text of one line, where an editor or {@code echo} has put it. */
    public static String withoutLoneLineBreak(String text) {
        return text.lines().count() == 1 ? text.replaceFirst("\\R\\z", "") : text;
    }

    /** Reads a stream to its end. Throws if it is longer than {@code maxBytes} or is not UTF-8. */
    public static String decode(InputStream in, int maxBytes) throws IOException {
        byte[] bytes = in.readNBytes(maxBytes + 1);
        if (bytes.length > maxBytes) {
            throw new IOException("it is too large");
        }
        return StandardCharsets.UTF_8
                .newDecoder()
                .decode(ByteBuffer.wrap(bytes))
                .toString();
    }
}
