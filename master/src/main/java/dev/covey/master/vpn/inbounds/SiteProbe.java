package dev.covey.master.vpn.inbounds;

import dev.covey.model.net.HostPort;

/** Checks whether an inbound can masquerade as a site. Blocks for a bounded time. Thread-safe. */
@FunctionalInterface
public interface SiteProbe {

    /** The result of a probe. */
    enum Finding {
        /** A Reality handshake with it succeeds. */
        GOOD,
        /** It answers, but without TLS 1.3. */
        NO_TLS_1_3,
        /** Its handshake does not fit into Reality's buffer. */
        TOO_LARGE,
        /** It speaks TLS 1.3 in a way that Reality cannot imitate. */
        INCOMPATIBLE,
        /** The check itself could not run. */
        UNCHECKED,
        /** It does not answer. */
        UNREACHABLE
    }

    /** Probes a site. */
    Finding probe(HostPort site);
}
