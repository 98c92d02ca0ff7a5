package dev.covey.agent.elastic.balancer.haproxy;

import java.util.List;
import java.util.stream.Stream;

/**
 * Generates the backend rules that prevent one request, or one client, from crashing every member in turn.
 *
 * <p>A request is <em>lost</em> if a member accepted it and closed the connection without a response. A request is
 * <em>proven</em> if the same method and URL have been answered before. A lost request is retried only if it is proven
 * and safe. It is retried once, within a retry budget. A lost request that is not proven may have caused the crash, so
 * it is refused for a minute.
 *
 * <p>HAProxy 2.6 has a single retry counter for failed connection attempts and lost requests, and failed connection
 * attempts need many retries. However, HAProxy runs the {@code tcp-response} rules again for each connection that it
 * establishes, and those rules can wait for the response.
 */
final class RetryRules {

    /** Counter 1 follows the client, and counter 2 the request. Behind a trusted proxy, the client is what that saw. */
    private static final String TRACKING = """
            stick-table type binary len 16 size 100k expire 1h store gpc0,gpc1_rate(1m)
            http-request track-sc1 req.hdr_ip(x-forwarded-for,-2),ipmask(32,64)
            http-request track-sc1 src,ipmask(32,64)
            http-request set-var-fmt(txn.request) '%[method] %[base]?%[query]'
            http-request track-sc2 var(txn.request),sha1
            http-request set-var(txn.incidents) sc_get_gpc0(1)
            http-response sc-inc-gpc0(2)
            acl proven sc_get_gpc0(2) gt 0
            acl lately_lost sc_gpc1_rate(2) gt 0
            """;

    /** A client that varies the URL is recognised by its second incident. */
    private static final String REFUSAL = """
            http-request return status 503 content-type text/plain hdr Retry-After 60 \
            string "An earlier request ended without an answer. Try again in a minute.\\n" \
            if !proven lately_lost || !proven { sc_gpc1_rate(1) ge 2 }
            """;

    /**
     * The budget is a token bucket of 100 retries that gains ten a second. Its variable holds the time at which it will
     * be full again. A {@code tcp-response} condition must not read {@code date} itself: HAProxy would wait for it to
     * become true, and hold back the answer.
     */
    private static final String RETRY = """
            retry-on conn-failure empty-response
            acl retriable var(txn.retriable) -m found
            acl sent var(txn.sent) -m found
            acl retried var(txn.retried) -m found
            http-request set-var(txn.retriable) bool(true) \
            if { method GET HEAD OPTIONS TRACE } proven !lately_lost !{ date(10000,ms),sub(BUDGET) lt 0 }
            http-request disable-l7-retry unless retriable
            tcp-response inspect-delay 24h
            tcp-response content set-var(txn.now) date(0,ms) if sent
            tcp-response content set-var(BUDGET) var(txn.now) if sent !retried !{ var(txn.now),sub(BUDGET) lt 0 }
            tcp-response content set-var(BUDGET) var(BUDGET),add(100) if sent !retried
            tcp-response content set-var(txn.retried) bool(true) if sent
            tcp-response content set-var(txn.sent) bool(true) if retriable
            tcp-response content accept if retriable !retried
            """;

    /**
     * The last attempt waits for its answer. A client's requests that were in flight together are one incident, so the
     * bystanders of a crash have only one.
     */
    private static final String LOSS = """
            tcp-response content accept if { status -m found }
            tcp-response content sc-inc-gpc1(2)
            tcp-response content reject if retried
            tcp-response content accept if proven || { sc_get_gpc0(1),sub(txn.incidents) gt 0 }
            tcp-response content sc-inc-gpc0(1)
            tcp-response content sc-inc-gpc1(1)
            """;

    private RetryRules() {}

    /** Returns the rules of the HTTP backend with this name. */
    static List<String> lines(String backend) {
        String budget = "proc.retries_" + backend.replaceAll("[^a-z0-9]", "_");
        return Stream.of(TRACKING, REFUSAL, RETRY.replace("BUDGET", budget), LOSS)
                .flatMap(String::lines)
                .toList();
    }
}
