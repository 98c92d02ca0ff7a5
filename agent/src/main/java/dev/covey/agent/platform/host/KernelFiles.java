package dev.covey.agent.platform.host;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.OptionalLong;

/** Reads small files of /proc and /sys that may be missing or vanish at any time. */
public final class KernelFiles {
    private static final int MAX_DIGITS = 18;

    private KernelFiles() {}

    /** Returns the text, or an empty one if the file cannot be read. */
    public static String read(Path file) {
        return read(file, Integer.MAX_VALUE);
    }

    /** Like {@link #read(Path)}, but returns only the beginning of a longer file. */
    public static String read(Path file, int maxBytes) {
        try (InputStream in = new FileInputStream(file.toFile())) {
            return new String(in.readNBytes(maxBytes), StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            return "";
        }
    }

    /** Returns the integer that follows the first occurrence of a label, and any blanks after it. */
    public static OptionalLong numberAfter(String text, String label) {
        for (int at = text.indexOf(label); at >= 0; at = text.indexOf(label, at + 1)) {
            int start = afterBlanks(text, at + label.length());
            int end = endOfNumber(text, start);
            if (end > start) {
                return OptionalLong.of(Long.parseLong(text, start, end, 10));
            }
        }
        return OptionalLong.empty();
    }

    /**
     * Returns the first numbers from an index on, padded with zeros where they end. An idle node calls this too seldom
     * for Java to compile it, so it avoids regular expressions and streams.
     */
    public static long[] numbers(String text, int from, int count) {
        long[] numbers = new long[count];
        int at = from;
        for (int i = 0; i < count; i++) {
            at = afterBlanks(text, at);
            int end = endOfNumber(text, at);
            numbers[i] = end > at ? Long.parseLong(text, at, end, 10) : 0;
            at = end;
        }
        return numbers;
    }

    private static int afterBlanks(String text, int start) {
        int at = start;
        while (text.startsWith(" ", at) || text.startsWith("\t", at)) {
            at++;
        }
        return at;
    }

    private static int endOfNumber(String text, int start) {
        int limit = Math.min(text.length(), start + MAX_DIGITS);
        int end = start;
        while (end < limit && text.charAt(end) >= '0' && text.charAt(end) <= '9') {
            end++;
        }
        return end;
    }
}
