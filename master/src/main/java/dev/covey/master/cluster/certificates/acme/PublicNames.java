package dev.covey.master.cluster.certificates.acme;

import dev.covey.model.Resource;
import dev.covey.model.cluster.AcmeSettings;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.SubscriptionUrl;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.net.HostLiterals;
import dev.covey.model.net.SpecialNetworks;
import dev.covey.runtime.resource.Resources;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The hosts that the masters' public certificate is for.
 *
 * @param required an order fails without these
 * @param optional hosts of subscription URLs, which may lead to a CDN or a worker; an order goes on without them
 */
public record PublicNames(List<String> required, List<String> optional) {

    /** Returns the masters' DNS names, or else their addresses, whose certificates last only six days. */
    public static PublicNames of(Resources resources, AcmeSettings settings) {
        List<String> own = certifiable(
                Stream.concat(
                        resources.list(CoreKinds.NODE).stream()
                                .map(Resource::spec)
                                .filter(NodeSpec::master)
                                .map(NodeSpec::publicAddress),
                        resources.ownCluster().stream()
                                .flatMap(cluster -> cluster.spec().stableAddress().direct().stream())),
                settings);
        List<String> named =
                own.stream().filter(host -> !HostLiterals.isAddress(host)).toList();
        List<String> required = named.isEmpty() ? own : named;
        List<String> published = certifiable(
                resources.exposure().subscriptionUrls().stream()
                        .map(url -> SubscriptionUrl.parse(url).server().host()),
                settings);
        return required.isEmpty()
                ? new PublicNames(published, List.of())
                : new PublicNames(
                        required,
                        published.stream()
                                .filter(host -> !required.contains(host))
                                .toList());
    }

    /** A company's own ACME server may certify private addresses too. */
    private static List<String> certifiable(Stream<String> hosts, AcmeSettings settings) {
        boolean onlyPublic = settings.directory().contains("letsencrypt.org");
        return hosts.filter(host -> HostLiterals.parse(host)
                        .map(address -> onlyPublic ? SpecialNetworks.isPublic(address) : !address.isLoopbackAddress())
                        .orElse(host.contains(".")))
                .distinct()
                .sorted()
                .toList();
    }

    PublicNames requiring(Predicate<String> hosts) {
        return new PublicNames(
                Stream.concat(required.stream(), optional.stream().filter(hosts))
                        .toList(),
                optional.stream().filter(hosts.negate()).toList());
    }

    /** Returns all of them, the required ones first. */
    public List<String> all() {
        return Stream.concat(required.stream(), optional.stream()).toList();
    }
}
