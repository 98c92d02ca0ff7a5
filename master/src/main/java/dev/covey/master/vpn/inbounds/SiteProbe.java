package dev.covey.master.vpn.inbounds;

import dev.covey.model.net.HostPort;

/** Checks whether an inbound can masquerade as a site. Blocks for a bounded time. Thread-safe. */
@FunctionalInterface
public interface SiteProbe {

    /** The result of a probe. */
    enum Finding {
        /** It answers and speaks TLS 1.3. */
        GOOD,
        /** It answers, but without TLS 1.3. */
        NO_TLS_1_3,
        /** It does not answer. */
        UNREACHABLE
    }

    /** Probes a site. */
    Finding probe(HostPort site);
}
