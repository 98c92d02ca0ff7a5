package dev.covey.master.openstack;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import java.time.Duration;

/** What can go wrong with a cloud, in words. */
final class Trouble {

    private static final Duration SOON = Duration.ofSeconds(5);

    private Trouble() {}

    /** Nobody answers, or not in time; what was asked for may have been done. */
    static ProblemException silent(String who, String why) {
        return new ProblemException(
                new Problem.Unavailable(
                        "Expected %s to answer, but %s.".formatted(who, why), SOON));
    }

    /** An answer that no OpenStack gives. */
    static ProblemException strange(String who, String why) {
        return failed(
                "cloud_strange",
                "Expected an OpenStack response from %s, but %s. Check the address."
                        .formatted(who, why));
    }

    /** The login does not fit. */
    static ProblemException login(Login login, String why) {
        return failed(
                "cloud_login",
                "Expected %s to authenticate '%s', but it returned: %s Check the user, domain, project and"
                                .formatted(login.authUrl(), login.user(), why)
                        + " secret.");
    }

    /** The cloud will not do it. */
    static ProblemException refused(String message) {
        return failed("cloud_refused", message);
    }

    /** The cloud lacks a service, or the region does not have it. */
    static ProblemException missing(String message) {
        return failed("cloud_service_missing", message);
    }

    /** Somebody else's stack has the name. */
    static ProblemException taken(String name) {
        return new ProblemException(
                new Problem.Conflict(
                        "stack_taken",
                        "Expected the stack '%s' to be this cluster's, but it is not, so it is left"
                                        .formatted(name)
                                + " alone. Choose another name, or delete it in the cloud."));
    }

    private static ProblemException failed(String code, String message) {
        return new ProblemException(new Problem.Failed(code, message));
    }
}
