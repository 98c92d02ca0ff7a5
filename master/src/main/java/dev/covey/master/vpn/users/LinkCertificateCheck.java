package dev.covey.master.vpn.users;

import dev.covey.master.cluster.certificates.ObservedCertificates;
import dev.covey.master.cluster.certificates.acme.PublicCertificate;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.net.HostLiterals;
import dev.covey.pki.x509.X509Fingerprint;
import dev.covey.runtime.resource.Resources;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Tells from the cluster's state whether apps will refuse the certificate of a subscription URL. It does not connect,
 * because a master often cannot reach its own public address.
 */
final class LinkCertificateCheck {

    private LinkCertificateCheck() {}

    /** Returns why apps will refuse the subscription URL; empty if there is no sign that they will. */
    static Optional<String> warning(Resources resources, String link, Instant now) {
        String host = hostOf(link);
        List<String> named = resources.list(CoreKinds.NODE).stream()
                .filter(node -> HostLiterals.same(node.spec().publicAddress(), host))
                .map(Resource::id)
                .toList();
        Optional<PublicCertificate> ordered = PublicCertificate.of(resources.view());
        Optional<String> orderedPrint = ordered.map(held -> X509Fingerprint.of(held.certificate()));
        Stream<Instant> provided = resources.view().ids(CoreKinds.NODE).stream()
                .filter(node -> named.isEmpty() || named.contains(node))
                .flatMap(node -> ObservedCertificates.of(resources.view(), node).items().stream())
                .filter(item -> item.use() == ObservedCertificates.Use.PROVIDED
                        && !item.issuer().equals(item.subject()))
                .filter(item -> !HostLiterals.isAddress(host) && !orderedPrint.equals(Optional.of(item.fingerprint())))
                .map(ObservedCertificates.Item::expiresAt);
        List<Instant> ends = Stream.concat(
                        provided,
                        ordered
                                .filter(held -> held.covers(host))
                                .map(held -> held.certificate().getNotAfter().toInstant())
                                .stream())
                .toList();
        boolean proxied =
                named.isEmpty() && !resources.exposure().trustedProxies().isEmpty();
        // A worker orders its own, and warns if that fails.
        boolean ordersOwn = ordered.filter(held -> !HostLiterals.isAddress(host)
                                || held.names().stream().anyMatch(HostLiterals::isAddress))
                        .isPresent()
                && named.stream()
                        .anyMatch(node ->
                                !resources.require(CoreKinds.NODE, node).spec().master());
        if (proxied || ordersOwn || ends.stream().anyMatch(now::isBefore)) {
            return Optional.empty();
        }
        return Optional.of(
                ends.isEmpty()
                        ? "The cluster has no publicly trusted certificate for %s.".formatted(host)
                        : "The certificate for %s has expired.".formatted(host));
    }

    /** Returns the host of a subscription URL, without brackets. */
    static String hostOf(String link) {
        return link.replaceFirst("^https://\\[?([^/\\]]*?)]?(:[0-9]+)?/.*", "$1");
    }
}
