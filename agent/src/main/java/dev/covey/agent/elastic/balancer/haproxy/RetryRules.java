package dev.covey.agent.elastic.balancer.haproxy;

import java.util.List;

/**
 * Generates the backend rules that retry a safe request once if its member closes the connection without a response.
 * The request may have crashed that member, so it must not reach a third one.
 *
 * <p>HAProxy has a single retry counter for such requests and for failed connection attempts, which need many retries.
 * However, it runs the {@code tcp-response} rules again each time that it sends the request, and those rules can wait
 * for the response.
 */
final class RetryRules {

    /**
     * The first {@code tcp-response} rule ends the first attempt, so the others run only for a retry.
     *
     * <p>The budget is a token bucket of 100 retries that gains ten a second. Its variable holds the time at which it
     * will be full again. A {@code tcp-response} condition must not read {@code date} itself: HAProxy would wait for it
     * to become true, and hold back the answer.
     */
    private static final String RULES = """
            retry-on conn-failure empty-response
            http-request disable-l7-retry if !{ method GET HEAD OPTIONS TRACE } || { date(10000,ms),sub(BUDGET) lt 0 }
            tcp-response inspect-delay 24h
            tcp-response content accept if !{ var(txn.sent) -m found } { bool(true),set-var(txn.sent) -m found }
            acl charged var(txn.charged) -m found
            tcp-response content set-var(txn.now) date(0,ms)
            tcp-response content set-var(BUDGET) var(txn.now) if !charged !{ var(txn.now),sub(BUDGET) lt 0 }
            tcp-response content set-var(BUDGET) var(BUDGET),add(100) if !charged
            tcp-response content set-var(txn.charged) bool(true)
            tcp-response content accept if { status -m found }
            tcp-response content reject
            """;

    private RetryRules() {}

    /** Returns the rules of the HTTP backend with this name. */
    static List<String> lines(String backend) {
        return RULES.replace("BUDGET", "proc.retries_" + backend.replaceAll("[^a-z0-9]", "_"))
                .lines()
                .toList();
    }
}
