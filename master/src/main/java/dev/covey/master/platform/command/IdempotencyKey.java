package dev.covey.master.platform.command;

import dev.covey.model.Sha256Digests;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Identifies a request so that it is applied at most once, however often it is retried.
 *
 * @param id unique per caller, 1-128 characters; it may start with a revision, as in {@code rev-42:} (decision 88)
 * @param body the request's content, in any format
 * @param remote whether the request came over the network, where a delayed copy can arrive after the answer. Such a
 *     request is remembered even if it changes nothing, so that the copy cannot undo later changes.
 */
@SuppressWarnings("ArrayRecordComponent") // only hashed
public record IdempotencyKey(String id, byte[] body, boolean remote) {

    private static final Pattern REVISION = Pattern.compile("rev-([0-9]{1,18}):");

    /** Creates the key of a request that this master makes itself. */
    public IdempotencyKey(String id, byte[] body) {
        this(id, body, false);
    }

    /** Returns the revision that the caller saw before its first attempt, if the id says so. */
    OptionalLong since() {
        Matcher revision = REVISION.matcher(id);
        return revision.lookingAt() ? OptionalLong.of(Long.parseLong(revision.group(1))) : OptionalLong.empty();
    }

    /** Returns the key of one part of this request, which has the same revision. */
    public IdempotencyKey part(String name) {
        Matcher revision = REVISION.matcher(id);
        String prefix = revision.lookingAt() ? revision.group() : "";
        return new IdempotencyKey(prefix + Sha256Digests.hex(id + " " + name), body, remote);
    }
}
