package dev.covey.master.vpn.inbounds;

import dev.covey.model.vpn.InboundSpec;
import dev.covey.model.vpn.InboundStatus;
import dev.covey.pki.x509.PemCodec;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/** Adjusts an inbound's status for the state of its certificate, such as an expired one. */
final class InboundCertificates {

    /** Renewals start much earlier, so by then they have failed, or the certificate is the operator's own. */
    private static final Duration WARN_BEFORE = Duration.ofDays(7);

    static final String EXPIRES_SOON = "Its certificate expires within a week.";

    private InboundCertificates() {}

    static Optional<X509Certificate> leaf(InboundSpec spec) {
        return spec.certificate()
                .map(held -> PemCodec.certificates(held.chain()).getFirst());
    }

    static Optional<Instant> expiry(InboundSpec spec) {
        return leaf(spec).map(held -> held.getNotAfter().toInstant());
    }

    /** Corrects the status that follows from the worker's report. */
    static InboundStatus apply(InboundStatus reported, InboundSpec spec, Instant now) {
        if (spec.tls().isEmpty() || !spec.settings().enabled()) {
            return reported;
        }
        long seen = reported.observedGeneration();
        Optional<Instant> end = expiry(spec);
        if (end.isEmpty()) {
            return new InboundStatus(
                    InboundStatus.State.PENDING,
                    "Waiting for its certificate: 'covey operation list' shows the order.",
                    seen);
        }
        if (!now.isBefore(end.get())) {
            return new InboundStatus(InboundStatus.State.FAILED, "Its certificate has expired.", seen);
        }
        return reported.why().isEmpty() && !now.isBefore(end.get().minus(WARN_BEFORE))
                ? new InboundStatus(reported.state(), EXPIRES_SOON, seen)
                : reported;
    }

    /** Returns when to call {@link #apply} again: at the next change, or in a week. */
    static Optional<Duration> nextChange(InboundSpec spec, Instant now) {
        return expiry(spec).stream()
                .flatMap(end -> Stream.of(end.minus(WARN_BEFORE), end, now.plus(WARN_BEFORE)))
                .filter(now::isBefore)
                .min(Comparator.naturalOrder())
                .map(at -> Duration.between(now, at));
    }
}
