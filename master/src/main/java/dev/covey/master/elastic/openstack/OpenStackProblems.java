package dev.covey.master.elastic.openstack;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import java.time.Duration;

/** Builds the error messages for OpenStack failures. */
final class OpenStackProblems {

    private static final Duration SOON = Duration.ofSeconds(5);

    private OpenStackProblems() {}

    /** Returns the error for a missing response; the request may still have been applied. */
    static ProblemException unreachable(String who, String why) {
        return new ProblemException(new Problem.Unavailable("No answer from %s: %s.".formatted(who, why), SOON));
    }

    /** Returns the error for a response that does not look like OpenStack's. */
    static ProblemException unexpectedResponse(String who, String why) {
        return failed(
                "cloud_strange", "The response from %s is not OpenStack's: %s. Check the address.".formatted(who, why));
    }

    /** Returns the error for rejected credentials. */
    static ProblemException login(CloudCredentials credentials, String why) {
        return failed(
                "cloud_login",
                "%s did not authenticate '%s': %s Check the user, domain, project and"
                                .formatted(credentials.authUrl(), credentials.user(), why)
                        + " secret.");
    }

    /** Returns the error for a rejected request. */
    static ProblemException refused(String message) {
        return failed("cloud_refused", message);
    }

    /** Returns the error for a service that the cloud or region lacks. */
    static ProblemException missing(String message) {
        return failed("cloud_service_missing", message);
    }

    /** Returns the error for a stack name that another owner uses. */
    static ProblemException taken(String name) {
        return new ProblemException(new Problem.Conflict(
                "stack_taken",
                "The stack '%s' does not belong to this cluster, so it is left".formatted(name)
                        + " alone. Choose another name, or delete it in the cloud."));
    }

    private static ProblemException failed(String code, String message) {
        return new ProblemException(new Problem.Failed(code, message));
    }
}
