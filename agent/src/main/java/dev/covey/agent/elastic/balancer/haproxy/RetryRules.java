package dev.covey.agent.elastic.balancer.haproxy;

import java.util.List;

/**
 * Generates the backend rules that retry a safe request once if its member closes the connection without a response.
 * The request may have crashed that member, so it must not reach a third one.
 *
 * <p>HAProxy has a single retry counter for such requests and for failed connection attempts, which need many retries.
 * However, it runs the {@code tcp-response} rules again each time that it sends the request, and those rules can wait
 * for the response.
 *
 * <p>If the last attempt gets no response, HAProxy would tell the client that the request was not processed. Clients
 * then send it again, even a POST. So a script answers with an error instead, which no built-in rule can do there.
 */
final class RetryRules {

    /**
     * Runs only for requests that fail. HAProxy 3.0 also runs it when the client has left, which is no error.
     *
     * <p>Only a {@code done} without a reply ends the request's side of the stream. Without that, the compression
     * filter waits for ever, and blocks the client's connection. {@code pcall} keeps that first call from ending the
     * script.
     */
    static final String SCRIPT = """
            core.register_action("no-response", { "tcp-res" }, function(txn)
                if txn.f.txn_sess_term_state and txn.f:txn_sess_term_state():match("^[Cc]") then
                    return
                end
                local waited = txn.f:date(0, "ms") - txn:get_var("txn.began")
                local timedOut = waited >= 0.9 * txn.f:cur_server_timeout()
                pcall(txn.done, txn)
                txn:done({
                    status = timedOut and 504 or 502,
                    headers = { ["content-type"] = { "text/plain" }, ["cache-control"] = { "no-cache" } },
                    body = "The server did not answer.\\n",
                })
            end)
            """;

    /**
     * The first {@code tcp-response} rule ends an attempt that can be retried, so the others run only for the last one.
     * A retry is marked as the last attempt once the budget has paid for it.
     *
     * <p>The budget is a token bucket of 100 retries that gains ten a second. Its variable holds the time at which it
     * will be full again. A {@code tcp-response} condition must not read {@code date} itself: HAProxy would wait for it
     * to become true, and hold back the answer.
     */
    private static final String RULES = """
            retry-on conn-failure empty-response
            acl safe method GET HEAD OPTIONS TRACE
            acl last var(txn.last) -m found
            http-request set-var(txn.last) bool(true) if !safe || { date(10000,ms),sub(BUDGET) lt 0 }
            http-request disable-l7-retry if last
            tcp-response inspect-delay 8d
            tcp-response content accept if !last !{ var(txn.sent) -m found } { bool(true),set-var(txn.sent) -m found }
            SECOND_RETRY\
            tcp-response content set-var(txn.began) date(0,ms) if !{ var(txn.began) -m found }
            tcp-response content set-var(BUDGET) var(txn.began) if !last !{ var(txn.began),sub(BUDGET) lt 0 }
            tcp-response content set-var(BUDGET) var(BUDGET),add(100) if !last
            tcp-response content set-var(txn.last) bool(true)
            tcp-response content accept if { status -m found }
            tcp-response content lua.no-response
            """;

    /**
     * With only one member, the retry goes to the same process at once. If that is being killed, it can have dropped
     * the first connection while its listener still takes the second. Only the third attempt then waits for its
     * successor.
     */
    private static final String SECOND_RETRY = """
            tcp-response content accept if !last !{ var(txn.again) -m found } { bool(true),set-var(txn.again) -m found }
            """;

    private RetryRules() {}

    /** Returns the rules of the HTTP backend with this name. */
    static List<String> lines(String backend, boolean singleMember) {
        return RULES.replace("SECOND_RETRY", singleMember ? SECOND_RETRY : "")
                .replace("BUDGET", "proc.retries_" + backend.replaceAll("[^a-z0-9]", "_"))
                .lines()
                .toList();
    }
}
