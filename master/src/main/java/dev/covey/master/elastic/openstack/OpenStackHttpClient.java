package dev.covey.master.elastic.openstack;

import dev.covey.master.platform.outbound.OutboundException;
import dev.covey.master.platform.outbound.OutboundRequest;
import dev.covey.master.platform.outbound.OutboundResponse;
import dev.covey.pki.tls.TlsContexts;
import dev.covey.pki.x509.PemCodec;
import java.time.Duration;

/**
 * The HTTP client for OpenStack, with limits on response size and time. Never follows a redirect, which could carry a
 * token to an untrusted host. Safe for use by many threads.
 */
final class OpenStackHttpClient {

    /** Response size limit. A stack of a thousand resources takes about 1 MB. */
    private static final int LARGEST = 8 << 20;

    private final Duration longest;

    /**
     * Creates a client.
     *
     * @param longest timeout for a complete response
     */
    OpenStackHttpClient(Duration longest) {
        this.longest = longest;
    }

    /**
     * Sends a request once.
     *
     * @param who the service and its address, for error messages
     * @param authorities trusted CAs, as in {@link CloudCredentials}
     */
    OpenStackResponse send(String who, OutboundRequest request, String authorities) {
        if (!authorities.isEmpty()) {
            request.trusting(TlsContexts.externalClient(PemCodec.certificates(authorities)));
        }
        try (OutboundResponse answer = request.send(longest)) {
            return new OpenStackResponse(who, answer.status(), answer::header, answer.bytes(LARGEST));
        } catch (OutboundException e) {
            throw OpenStackProblems.unreachable(who, String.valueOf(e.getMessage()));
        }
    }
}
