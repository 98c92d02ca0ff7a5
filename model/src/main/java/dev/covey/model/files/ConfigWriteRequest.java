package dev.covey.model.files;

import dev.covey.model.FieldChecks;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import java.time.Instant;
import java.util.Base64;
import java.util.Optional;

/**
 * One atomic change to the configuration files.
 *
 * @param action The kind of change.
 * @param path Relative to the root of the configuration files.
 * @param content For put: the whole file in base64, at most 1 MiB before encoding. For append: what is added to its
 *     current end.
 * @param expectedDigest Refuses the change unless the file has this SHA-256. An empty string requires that the path
 *     does not exist. For rename, it applies to the target.
 * @param target For rename: the new path.
 * @param version For revert: the version to restore. Defaults to the last different content.
 * @param mode Permission bits, at most octal 777.
 * @param owner The user who owns it.
 * @param group The group that owns it.
 * @param modifiedAt Its modification time.
 */
public record ConfigWriteRequest(
        Action action,
        String path,
        Optional<String> content,
        Optional<String> expectedDigest,
        Optional<String> target,
        Optional<Long> version,
        Optional<Integer> mode,
        Optional<ConfigEntry.Account> owner,
        Optional<ConfigEntry.Account> group,
        Optional<Instant> modifiedAt) {
    /**
     * The kind of change. {@code UPDATE} changes only attributes. {@code APPEND} creates a missing file, and uses the
     * attributes only then.
     */
    public enum Action {
        PUT,
        MKDIR,
        UPDATE,
        RENAME,
        DELETE,
        REVERT,
        APPEND
    }

    private static final long LAST_SECOND = 253_402_300_799L;

    public ConfigWriteRequest {
        ConfigPaths.check(path);
        target.ifPresent(ConfigPaths::check);
        FieldChecks.require(
                content.isPresent() == (action == Action.PUT || action == Action.APPEND),
                "content",
                "is required for the actions put and append, and not allowed for others.");
        FieldChecks.require(
                target.isPresent() == (action == Action.RENAME),
                "target",
                "is required for the action rename, and not allowed for others.");
        FieldChecks.require(
                expectedDigest.isEmpty() || action != Action.APPEND,
                "expectedDigest",
                "cannot be set for the action append.");
        mode.ifPresent(bits -> FieldChecks.that(
                (bits & ~0777) == 0,
                "mode",
                "at most octal 777, without setuid, setgid or sticky bits",
                Integer.toOctalString(bits)));
        modifiedAt.ifPresent(at -> FieldChecks.that(
                at.getEpochSecond() >= 0 && at.getEpochSecond() <= LAST_SECOND,
                "modifiedAt",
                "between the years 1970 and 9999",
                at));
    }

    /** Decodes the content; throws if it is malformed or too large. */
    public byte[] decodeContent() {
        try {
            return checkSize(Base64.getDecoder().decode(content.orElse("")));
        } catch (IllegalArgumentException e) {
            throw new ProblemException(new Problem.Malformed("malformed_content", "The content is not valid base64."));
        }
    }

    /** Returns the content, or throws if it exceeds the limit for one file. */
    public static byte[] checkSize(byte[] content) {
        if (content.length > ConfigEntry.MAX_FILE_BYTES) {
            throw new ProblemException(new Problem.Malformed("too_large", "The file is larger than 1 MiB. Split it."));
        }
        return content;
    }

    /** Omits the content, which may be secret. */
    @Override
    public String toString() {
        return action + " " + path;
    }
}
