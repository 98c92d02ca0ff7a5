package dev.covey.cli.client;

import dev.covey.model.units.ByteSizes;
import java.io.IOException;
import java.io.InputStream;
import java.io.Serial;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** Reads UTF-8 text of a bounded size from files that the user names. */
public final class TextFile {

    private static final int LONGEST = 256 * 1024;

    private TextFile() {}

    /** Returns a file of at most 256 KiB, or throws a usage error. */
    public static String read(Path file) {
        return read(file, LONGEST);
    }

    /** Returns a file of at most {@code maxBytes}, or throws a usage error that names the cause. */
    public static String read(Path file, int maxBytes) {
        try (InputStream in = Files.newInputStream(file)) {
            if (Files.size(file) > maxBytes) {
                throw new TooLargeException(maxBytes);
            }
            return decode(in, maxBytes);
        } catch (IOException e) {
            throw unreadable(file.toString(), e);
        }
    }

    /** Returns the usage error for a file or stream that could not be read. */
    public static CliException unreadable(String name, IOException failure) {
        String cause = switch (failure) {
            case NoSuchFileException _ -> "There is no such file.";
            case AccessDeniedException _ -> "You may not read it.";
            case CharacterCodingException _ -> "It is not in UTF-8. Save it in that encoding.";
            default -> failure.getMessage() + ".";
        };
        return new CliException(ExitCode.USAGE, "Cannot read '%s'. %s".formatted(name, cause));
    }

    /** Says that a text is longer than its limit. */
    public static final class TooLargeException extends IOException {

        @Serial
        private static final long serialVersionUID = 1;

        TooLargeException(int maxBytes) {
            super("It is larger than " + ByteSizes.binary(maxBytes));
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
            throw new TooLargeException(maxBytes);
        }
        return StandardCharsets.UTF_8
                .newDecoder()
                .decode(ByteBuffer.wrap(bytes))
                .toString();
    }
}
