package dev.covey.model.files;

import dev.covey.model.FieldChecks;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.json.Json;
import java.util.List;

/** Validates and compares the paths of configuration files. They are relative; the root is empty. */
public final class ConfigPaths {
    /** Where the installed service mounts the files. */
    public static final String MOUNT_POINT = "/etc/covey/cluster";

    private static final int MAX_PATH_BYTES = 512;
    private static final int MAX_NAME_BYTES = 255;
    private static final int MAX_DEPTH = 32;

    private ConfigPaths() {}

    /** Returns the path, or throws if it is the root, too long or not normalized. */
    public static String check(String path) {
        List<String> names = List.of(path.split("/", -1));
        if (Json.utf8(path).length > MAX_PATH_BYTES
                || names.size() > MAX_DEPTH
                || names.stream().anyMatch(name -> Json.utf8(name).length > MAX_NAME_BYTES)) {
            throw new ProblemException(new Problem.Malformed(
                    "path_too_long",
                    "The path is too long or too deep. The limits are %d bytes, %d levels and %d bytes for each name."
                            .formatted(MAX_PATH_BYTES, MAX_DEPTH, MAX_NAME_BYTES)));
        }
        FieldChecks.that(
                names.stream().noneMatch(List.of("", ".", "..")::contains)
                        && path.codePoints().allMatch(ConfigPaths::isPrintable),
                "path",
                "a relative path in UTF-8 without '.', '..' or control characters",
                path);
        return path;
    }

    /** Decoders turn invalid UTF-8 into U+FFFD, which would give different names the same key. */
    private static boolean isPrintable(int character) {
        return !Character.isISOControl(character)
                && character != 0xFFFD
                && Character.getType(character) != Character.SURROGATE;
    }

    /** Returns the directory that holds a path. */
    public static String parent(String path) {
        return path.substring(0, Math.max(0, path.lastIndexOf('/')));
    }

    /** Returns the last element of a path. */
    public static String name(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    /** Returns whether {@code path} is {@code ancestor} or lies below it. */
    public static boolean contains(String ancestor, String path) {
        return ancestor.isEmpty() || path.equals(ancestor) || path.startsWith(ancestor + "/");
    }
}
