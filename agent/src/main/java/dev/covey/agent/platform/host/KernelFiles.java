package dev.covey.agent.platform.host;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads small files of /proc and /sys that may be missing or vanish at any time. */
public final class KernelFiles {
    private KernelFiles() {}

    /** Returns the text, or an empty one if the file cannot be read. */
    public static String read(Path file) {
        try {
            return Files.readString(file, StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            return "";
        }
    }

    /** Returns the integer that follows the first occurrence of a label. */
    public static OptionalLong numberAfter(String text, String label) {
        Matcher number = Pattern.compile(Pattern.quote(label) + "([0-9]{1,18})").matcher(text);
        return number.find() ? OptionalLong.of(Long.parseLong(number.group(1))) : OptionalLong.empty();
    }
}
