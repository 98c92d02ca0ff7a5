package dev.covey.agent.elastic.balancer.haproxy;

import java.util.ArrayList;
import java.util.List;

/**
 * Generates the backend rules that let requests wait for up to a minute while the only member is replaced or restarts.
 * HAProxy itself answers 503 at once when no server is up, so a script does the waiting.
 */
final class HoldRules {
    /** Runs only while the member is down. */
    static final String SCRIPT = """
            core.register_action("hold", { "http-req", "tcp-req" }, function(txn, backend)
                for _ = 1, 600 do
                    if txn.f:nbsrv(backend) > 0 then
                        return
                    end
                    core.msleep(100)
                end
            end, 1)
            """;

    /** A site that is down must not use up the connections of the others. */
    private static final int MAX_WAITING = 1_000;

    private HoldRules() {}

    /** Returns the rules of a backend. A request that comes before the checks fail tries to connect once a second. */
    static List<String> lines(String backend, boolean http) {
        String hold = "lua.hold %s if { nbsrv() eq 0 } { be_conn() le %d }".formatted(backend, MAX_WAITING);
        List<String> rules = new ArrayList<>(List.of("no option redispatch", "retries 60"));
        rules.addAll(
                http
                        ? List.of("http-request " + hold)
                        : List.of("tcp-request inspect-delay 70s", "tcp-request content " + hold));
        return rules;
    }
}
