package dev.covey.master.elastic.domains;

import dev.covey.master.platform.health.ConditionType;
import dev.covey.master.platform.health.HealthContext;
import dev.covey.master.platform.health.HealthFinding;
import dev.covey.master.platform.health.HealthRule;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.model.cluster.HealthCondition.Impact;
import dev.covey.model.elastic.DomainSpec;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.pki.identity.RenewalSchedule;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/** What can be wrong with the certificate of a domain. */
public final class DomainHealthRule {
    private static final ConditionType EXPIRED = ConditionType.of("certificate_expired", Impact.FAULT);
    private static final ConditionType EXPIRING = ConditionType.of("certificate_expiring", Impact.URGENT);
    private static final ConditionType ORDER_FAILED = ConditionType.of("certificate_order_failed", Impact.WARNING);

    private static final Duration WARN_BEFORE = Duration.ofDays(7);

    /** The rule for domains. */
    public static final HealthRule RULE = HealthRule.forEach(ElasticKinds.DOMAIN, DomainHealthRule::inspect);

    private DomainHealthRule() {}

    private static Stream<HealthFinding> inspect(Resource<DomainSpec, NoStatus> domain, HealthContext context) {
        Optional<Instant> end = DomainOrderHistory.certificate(domain)
                .map(held -> held.getNotAfter().toInstant());
        boolean renews = domain.spec().acme().isPresent();
        // Reading the orders takes long, and none runs before a renewal is due.
        if (domain.spec().passthrough()
                || DomainOrderHistory.certificate(domain)
                        .filter(held -> context.time()
                                .isBefore(
                                        renews
                                                ? RenewalSchedule.at(held)
                                                : held.getNotAfter().toInstant().minus(WARN_BEFORE)))
                        .isPresent()) {
            return Stream.empty();
        }
        Optional<String> failure = DomainOrderHistory.of(context.resources(), domain)
                .attempts()
                .failure()
                .filter(_ -> renews);
        return type(end, !renews || failure.isPresent(), context.time()).stream()
                .map(type -> type.on(domain, message(type, domain.name()))
                        .because(failure.orElse(""))
                        .withRemedy(renews ? "" : "Upload a new one."));
    }

    private static Optional<ConditionType> type(Optional<Instant> end, boolean stuck, Instant now) {
        if (end.filter(at -> !now.isBefore(at)).isPresent()) {
            return Optional.of(EXPIRED);
        }
        return Optional.of(end.filter(at -> now.plus(WARN_BEFORE).isAfter(at)).isPresent() ? EXPIRING : ORDER_FAILED)
                .filter(_ -> stuck);
    }

    private static String message(ConditionType type, String domain) {
        if (type.equals(ORDER_FAILED)) {
            return "The last order of a certificate for '%s' failed.".formatted(domain);
        }
        return "The certificate of '%s' %s."
                .formatted(domain, type.equals(EXPIRED) ? "has expired" : "expires within a week");
    }
}
