package dev.covey.model.files;

import dev.covey.model.FieldChecks;
import dev.covey.model.StoredAt;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The requests with which nodes replicate and change configuration files. Each is a POST to the active master with the
 * node's client certificate.
 */
public final class ConfigProtocol {
    /** Takes a {@link Sync}. Returns JSON lines: one {@link Update}, then each {@link Change}. */
    public static final String SYNC = "/v1/node-config-files:sync";

    /** Takes a {@link Read} and returns the raw content. */
    public static final String READ = "/v1/node-config-files:read";

    /** Takes a {@link Write}. */
    public static final String WRITE = "/v1/node-config-files:write";

    /** Takes a {@link Report}. */
    public static final String REPORT = "/v1/node-config-files:report";

    private ConfigProtocol() {}

    /**
     * The state that a node has.
     *
     * @param scope an opaque value; versions are comparable only within one scope
     */
    public record Position(String scope, long version) {}

    /**
     * Asks for the changes after a position.
     *
     * @param writePath refuses the request unless the node may write this path
     */
    public record Sync(Position after, Optional<String> writePath) {}

    /**
     * Describes the changes that follow it.
     *
     * @param full whether they replace all that the node has
     * @param hooks all commands that this node runs after changes
     */
    public record Update(
            Position position, boolean full, int changeCount, List<ConfigCommand> hooks, long capacityBytes) {}

    /** The current entry of a path; empty if the path was deleted. */
    public record Change(String path, Optional<ConfigEntry> entry) {}

    /** Asks for the content of one version of a file. */
    public record Read(String path, long version) {}

    /** The problem code with which a master declines a placeholder. */
    public static final String HAS_RULE = "has_rule";

    /**
     * A change that a local user made through a mount.
     *
     * @param placeholder whether it only claims a name with an empty file. That is declined where a check or an
     *     on-change command would take the empty file for the real one.
     */
    public record Write(String user, ConfigWriteRequest change, Optional<Boolean> placeholder) {
        public Write {
            FieldChecks.that(user.matches("[\\w.-]{1,32}"), "user", "a user name", user);
        }
    }

    /** The last result of each of a node's hooks. */
    @StoredAt("files/result/")
    public record Report(List<HookResult> results) {}

    /**
     * The result of running a hook.
     *
     * @param path the rule's path
     * @param fingerprint the {@link ConfigCommand#fingerprint} that it ran for
     */
    public record HookResult(String path, String fingerprint, int exitCode, String output, Instant finishedAt) {
        public HookResult {
            FieldChecks.maxCount("fingerprint", fingerprint.length(), 64);
            FieldChecks.maxCount("output", output.length(), 1200);
        }
    }
}
