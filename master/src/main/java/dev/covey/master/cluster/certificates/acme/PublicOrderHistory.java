package dev.covey.master.cluster.certificates.acme;

import dev.covey.master.platform.operations.OperationHistory;
import dev.covey.model.Resource;
import dev.covey.model.cluster.AcmeSettings;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.OwnClusterSpec;
import dev.covey.model.cluster.StableAddress;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.net.HostLiterals;
import dev.covey.runtime.resource.Resources;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The masters' public certificate and its past orders.
 *
 * @param settings the ACME settings; empty if ACME is not configured
 * @param names the masters' DNS names, sorted; IP addresses are left out, because ACME services do not certify them
 * @param held the certificate that the masters present
 * @param attempts the operations that ordered a certificate
 */
public record PublicOrderHistory(
        Optional<AcmeSettings> settings,
        List<String> names,
        Optional<PublicCertificate> held,
        OperationHistory attempts) {

    /** Retry delay. ACME servers allow only a few failures per hour. */
    private static final Duration AGAIN = Duration.ofHours(1);

    /** Copies the list. */
    public PublicOrderHistory {
        names = List.copyOf(names);
    }

    /** Reads the order history from the store. */
    public static PublicOrderHistory of(Resources resources) {
        Optional<OwnClusterSpec> cluster = resources.list(CoreKinds.OWN_CLUSTER).stream()
                .map(Resource::spec)
                .findFirst();
        return new PublicOrderHistory(
                cluster.flatMap(OwnClusterSpec::acme),
                names(resources, cluster.map(OwnClusterSpec::stableAddress).orElse(StableAddress.NONE)),
                PublicCertificate.of(resources.view()),
                OperationHistory.of(resources, each -> each.spec().type().equals(AcmeSettings.OPERATION)));
    }

    private static List<String> names(Resources resources, StableAddress reached) {
        Stream<String> masters = resources.list(CoreKinds.NODE).stream()
                .map(Resource::spec)
                .filter(NodeSpec::master)
                .map(NodeSpec::publicAddress);
        return Stream.concat(masters, reached.direct().stream())
                .filter(host -> host.contains(".") && !HostLiterals.isAddress(host))
                .distinct()
                .sorted()
                .toList();
    }

    /** Returns when the next order is due, possibly in the past; empty if none is planned. */
    public Optional<Instant> next() {
        if (settings.isEmpty() || names.isEmpty()) {
            return Optional.empty();
        }
        Instant since = settings.get().since();
        Instant due = held.filter(certificate -> certificate.isFor(settings.get(), names))
                .map(PublicCertificate::renewal)
                .orElse(since);
        return attempts.next(since, due, AGAIN);
    }
}
