package dev.covey.master.cluster.certificates.acme;

import dev.covey.master.platform.outbound.OutboundException;
import dev.covey.master.platform.outbound.OutboundPolicy;
import dev.covey.master.platform.outbound.OutboundRequest;
import dev.covey.master.platform.outbound.OutboundResponse;
import dev.covey.model.json.Json;
import dev.covey.model.net.HostLiterals;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import java.net.URI;
import java.time.Duration;
import java.util.Arrays;

/**
 * Fetches an HTTP-01 challenge (RFC 8555, 8.3) before the ACME server does, because failed validations are
 * rate-limited.
 */
public record ChallengeSelfCheck(Clock clock) {

    private static final String TOKEN = "covey";
    private static final int MAX_ANSWER_BYTES = 1024;
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
    private static final Duration ANSWERED_WITHIN = Duration.ofSeconds(3);

    /** Short, because a master may be unable to reach a public name that works from outside. */
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    /** Returns whether the domain serves the expected response before the timeout. */
    public boolean passes(String name, String thumbprint) throws InterruptedException {
        long since = clock.nanos();
        while (!isAnswered(name, thumbprint)) {
            if (clock.since(since).compareTo(TIMEOUT) > 0) {
                return false;
            }
            TaskRunner.pause(POLL_INTERVAL);
        }
        return true;
    }

    /**
     * A domain may resolve to the private addresses of nodes. The user who named the domain learns only whether the
     * check passed.
     */
    private static boolean isAnswered(String name, String thumbprint) {
        URI url = URI.create("http://%s/.well-known/acme-challenge/%s"
                .formatted(HostLiterals.isIpv6(name) ? "[" + name + "]" : name, TOKEN));
        try (OutboundResponse response =
                new OutboundRequest("GET", url, OutboundPolicy.ADMINISTRATOR).send(ANSWERED_WITHIN)) {
            return Arrays.equals(response.bytes(MAX_ANSWER_BYTES), Json.utf8(TOKEN + "." + thumbprint));
        } catch (OutboundException e) {
            return false;
        }
    }
}
