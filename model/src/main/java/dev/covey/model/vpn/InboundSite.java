package dev.covey.model.vpn;

import dev.covey.model.Destination;
import dev.covey.model.FieldChecks;
import dev.covey.model.Setting;

/**
 * The site that a Reality inbound looks like.
 *
 * @param masquerade HOST[:PORT] of the TLS 1.3 site that it looks like. Reality needs one.
 * @param ownSite Whether the masquerade is a domain of this cluster. The inbound then shares port 443 with all sites.
 * @param localPort The port at 127.0.0.1 of a web server on its worker that serves the masquerade site; 0 for none.
 * @param proxyProtocol Whether the web server at the local port gets each visitor's address in a PROXY header.
 */
public record InboundSite(
        @Setting(byDefault = "\"\"", label = "HOST[:PORT]") @Destination
        String masquerade,

        @Setting(byDefault = "false") boolean ownSite,
        @Setting(byDefault = "0", min = 0, max = 65535) int localPort,
        @Setting(byDefault = "false") boolean proxyProtocol) {
    public InboundSite {
        FieldChecks.range("localPort", localPort, 0, 65535);
        FieldChecks.require(!ownSite || localPort == 0, "localPort", "cannot be combined with an own site.");
        FieldChecks.require(!proxyProtocol || localPort != 0, "proxyProtocol", "needs a local port.");
    }

    /** Whether the inbound's own worker serves the site. */
    boolean isLocal() {
        return ownSite || localPort != 0;
    }
}
