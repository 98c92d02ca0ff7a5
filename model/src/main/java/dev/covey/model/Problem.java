package dev.covey.model;

import java.time.Duration;
import java.util.List;

/**
 * The reason why a request failed, as reported to API clients and CLI users. Exhaustive switches map it to an HTTP
 * response and an exit code; code never matches on the message. The message says what is wrong and what to do.
 */
public sealed interface Problem {

    /** The sentence with which a refusal says that its request had no effect. */
    String NOTHING_DONE = "Nothing was done.";

    /** Returns the stable, machine-readable code, such as {@code not_found}. */
    String code();

    /** Returns one or two human-readable sentences, which never contain a secret. */
    String message();

    /** Returns what to report if this problem ends a request that has already committed a part of its changes. */
    default Problem afterPartialChange() {
        return this instanceof Unknown
                ? this
                : new Failed(
                        "partly_applied",
                        "Only a part of the change was applied. %s Repeat the request to finish it."
                                .formatted(message().replace(" " + NOTHING_DONE, "")));
    }

    /**
     * A value that is not allowed, whatever the state of the cluster. The reason does not name the field, so that a
     * client can put the name of its own option or label in front of it.
     *
     * @param field the field's name in the API
     * @param reason the rest of a sentence that starts with the field's name, such as "is required."
     */
    record Invalid(String field, String reason) implements Problem {

        /** Creates the refusal "FIELD must be ALLOWED, not 'FOUND'." */
        public Invalid(String field, String allowed, String found) {
            this(field, "must be " + allowed + (found.isEmpty() ? "." : ", not '" + found + "'."));
        }

        @Override
        public String code() {
            return "invalid";
        }

        @Override
        public String message() {
            return field + " " + reason;
        }
    }

    /** A request that cannot be parsed: invalid JSON, a corrupt frame or an unknown option. */
    record Malformed(String code, String message) implements Problem {}

    /** The named resource does not exist. */
    record NotFound(Kind kind, String name) implements Problem {
        @Override
        public String code() {
            return "not_found";
        }

        @Override
        public String message() {
            return "There is no " + kind.word() + " '" + name + "'.";
        }
    }

    /** The name is already in use. */
    record AlreadyExists(Kind kind, String name) implements Problem {
        @Override
        public String code() {
            return "already_exists";
        }

        @Override
        public String message() {
            String article = "aeio".indexOf(kind.word().charAt(0)) < 0 ? "a " : "an ";
            return "There is already %s%s '%s'. Choose another name.".formatted(article, kind.word(), name);
        }
    }

    /** The resource has changed since the caller read it ({@code If-Match}). */
    record RevisionMismatch(Key key, long expected, long found) implements Problem {
        @Override
        public String code() {
            return "revision_mismatch";
        }

        @Override
        public String message() {
            return "%1$s has changed: it is at revision %3$d, not %2$d. Read it again and retry."
                    .formatted(key, expected, found);
        }
    }

    /** The state of the cluster forbids it; {@code code} says which rule. */
    record Conflict(String code, String message) implements Problem {}

    /**
     * The change would destroy data, and the request does not confirm that.
     *
     * @param losses at least one sentence, each about one disk, volume, snapshot or backup
     */
    record DestroysData(List<String> losses) implements Problem {
        /** The code of this problem. */
        public static final String CODE = "destroys_data";

        /** The query parameter with which a request confirms the loss. */
        public static final String CONFIRMATION = "destroyData";

        @Override
        public String code() {
            return CODE;
        }

        @Override
        public String message() {
            String more = losses.size() == 1 ? "" : " The plan lists %d more.".formatted(losses.size() - 1);
            return "This needs a confirmation. %s%s To confirm it, repeat the request with %s=true."
                    .formatted(losses.getFirst(), more, CONFIRMATION);
        }
    }

    /** The caller's credentials are missing, wrong or expired. */
    record Unauthenticated(String message) implements Problem {
        @Override
        public String code() {
            return "unauthenticated";
        }
    }

    /** The caller is authenticated but not authorized; {@code code} names the rule. */
    record Forbidden(String code, String message) implements Problem {}

    /** A running operation has locked the topology. */
    record Locked(String operation, String message) implements Problem {
        @Override
        public String code() {
            return "locked";
        }
    }

    /** A documented limit has been reached. */
    record LimitReached(String code, String message) implements Problem {}

    /** There is no quorum or active master, or the server is overloaded. Nothing changed; retry later. */
    record Unavailable(String message, Duration retryAfter) implements Problem {
        @Override
        public String code() {
            return "unavailable";
        }
    }

    /** The outcome is not known: it may or may not have happened. */
    record Unknown(String requestId) implements Problem {
        @Override
        public String code() {
            return "unknown";
        }

        @Override
        public String message() {
            return "The outcome is unknown: the request may have succeeded. Retry with request id '" + requestId + "'.";
        }
    }

    /** An external dependency failed: a disk, a remote machine or a program. */
    record Failed(String code, String message) implements Problem {}
}
