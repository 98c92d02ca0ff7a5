package dev.covey.model;

import java.time.Duration;

/**
 * The reason why a request failed, as reported to API clients and CLI users. Exhaustive switches map it to an HTTP
 * response and an exit code; code never matches on the message. The message states what was expected, what was found
 * and what to do.
 */
public sealed interface Problem {

    /** Returns the stable, machine-readable code, such as {@code not_found}. */
    String code();

    /** Returns one or two human-readable sentences, which never contain a secret. */
    String message();

    /** A value that is not allowed, whatever the state of the cluster. */
    record Invalid(String field, String expected, String found) implements Problem {
        @Override
        public String code() {
            return "invalid";
        }

        @Override
        public String message() {
            return "Expected " + field + " to be " + expected + ", but it is '" + found + "'.";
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
            return "moved";
        }

        @Override
        public String message() {
            return "Expected %s at revision %d, but it is at %d. Read it again and retry."
                    .formatted(key, expected, found);
        }
    }

    /** The state of the cluster forbids it; {@code code} says which rule. */
    record Conflict(String code, String message) implements Problem {}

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
