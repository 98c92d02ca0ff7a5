package dev.covey.master.platform.http;

import dev.covey.model.NearestName;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import java.util.Collection;
import java.util.stream.Collectors;

/** Creates exceptions for HTTP-level errors, such as an unknown path. Their codes determine the response status. */
public final class HttpErrors {

    static final String NO_SUCH_PATH = "no_such_path";
    static final String NOT_FOUND = "not_found";
    static final String METHOD_NOT_ALLOWED = "method_not_allowed";
    static final String UNSUPPORTED_MEDIA_TYPE = "unsupported_media_type";
    static final String TOO_LARGE = "too_large";

    private static final int MAX_NAMES_LISTED = 12;

    private HttpErrors() {}

    /** The request cannot be read. */
    public static ProblemException malformed(String code, String message) {
        return new ProblemException(new Problem.Malformed(code, message));
    }

    /** Nothing is served under the path. */
    public static ProblemException noSuchPath() {
        return malformed(NO_SUCH_PATH, "There is nothing at this path. See /v1/openapi.json.");
    }

    /** Something that is not a resource, such as a file, does not exist. */
    public static ProblemException notFound(String message) {
        return malformed(NO_SUCH_PATH, message);
    }

    /** A resource does not exist in a collection that shows only a part of its kind. */
    public static ProblemException noSuchResource(String message) {
        return malformed(NOT_FOUND, message);
    }

    /** The path exists, but not with this method. */
    public static ProblemException methodNotAllowed(String allowed) {
        return malformed(METHOD_NOT_ALLOWED, "This path accepts only " + allowed + ". See /v1/openapi.json.");
    }

    /** The body is larger than a bound. */
    public static ProblemException tooLarge(int most) {
        return malformed(TOO_LARGE, "The body is larger than the limit of " + most + " bytes.");
    }

    /** The body is not of the right type. */
    public static ProblemException wrongType(String expected) {
        return malformed(UNSUPPORTED_MEDIA_TYPE, "Header Content-Type must be " + expected + ".");
    }

    /**
     * A name that the endpoint does not know, with the nearest one that it does.
     *
     * @param what "parameter" or "field"; the code is {@code unknown_} and this word
     */
    public static ProblemException unknownName(String what, String name, Collection<String> known) {
        // A long name may be a secret that was pasted into the wrong place.
        String shown = name.length() > 64 ? "of this name" : "'" + name + "'";
        String all = known.isEmpty() || known.size() > MAX_NAMES_LISTED
                ? "See /v1/openapi.json."
                : known.stream().sorted().collect(Collectors.joining(", ", "Use one of: ", "."));
        String hint =
                NearestName.of(name, known).map("Did you mean '%s'?"::formatted).orElse(all);
        return malformed("unknown_" + what, "There is no %s %s. %s".formatted(what, shown, hint));
    }
}
