package dev.covey.master.platform.command;

import dev.covey.model.Key;
import java.util.Optional;

/**
 * The result of a successful command, applied now or earlier under the same request id.
 *
 * @param subject absent if an earlier request deleted it
 * @param revision the store's revision afterwards
 * @param secret shown only once; absent when repeated
 * @param repeated whether it had already been applied
 */
public record CommandResult(Optional<Key> subject, long revision, Optional<String> secret, boolean repeated) {

    /** Returns the key of the created or changed resource. */
    public Key key() {
        return subject.orElseThrow();
    }

    /** Returns a copy with the secret, unless this is a repeated request. */
    public CommandResult withSecret(String once) {
        return repeated ? this : new CommandResult(subject, revision, Optional.of(once), false);
    }

    /** Omits the secret. */
    @Override
    public String toString() {
        return "Done[" + subject + "@" + revision + "]";
    }
}
