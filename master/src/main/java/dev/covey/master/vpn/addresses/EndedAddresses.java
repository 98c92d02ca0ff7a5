package dev.covey.master.vpn.addresses;

import dev.covey.master.platform.command.DataLossRule;
import dev.covey.master.vpn.addresses.AddressUsers.AddressUser;
import dev.covey.model.PluralForms;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.SubscriptionUrl;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.net.HostLiterals;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.clustertime.ClusterTime;
import dev.covey.runtime.resource.Resources;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Recognizes the changes that end an address at which users fetch their subscriptions. Most apps know no other, so
 * those users would get no further update. Pure and thread-safe.
 */
public record EndedAddresses(Resources before, Resources after) {

    /**
     * Ask before a node, an imported panel or a setting of the cluster goes. They read the users only if something that
     * matters changes.
     */
    public static final List<DataLossRule> RULES = List.of(
            new DataLossRule(
                    CoreKinds.NODE,
                    (id, before, after) -> reach(before, id).equals(reach(after, id))
                            ? Stream.empty()
                            : new EndedAddresses(before, after).sentences()),
            new DataLossRule(
                    CoreKinds.CLUSTER,
                    (_, before, after) -> published(before).equals(published(after))
                            ? Stream.empty()
                            : new EndedAddresses(before, after).sentences()),
            new DataLossRule(
                    VpnKinds.PANEL,
                    (id, before, after) -> served(before, id).equals(served(after, id))
                            ? Stream.empty()
                            : new EndedAddresses(before, after).sentences()));

    private static final int MAX_SENTENCES = 5;

    private static Optional<List<Object>> reach(Resources resources, String node) {
        return node(resources, node).map(spec -> List.of(spec.publicAddress(), spec.links(), spec.master()));
    }

    /** A panel that is stopped hands its addresses back to the original, so that ends none of them. */
    private static Optional<List<Object>> served(Resources resources, String panel) {
        return resources
                .getIfReadable(VpnKinds.PANEL, panel)
                .map(found -> List.of(found.spec().urls(), found.spec().nodes()));
    }

    private static List<Object> published(Resources resources) {
        return List.of(
                resources.exposure().subscriptionUrls(),
                resources.exposure().subscriptionPort(),
                stableHosts(resources));
    }

    private static Optional<NodeSpec> node(Resources resources, String id) {
        return resources.getIfReadable(CoreKinds.NODE, id).map(Resource::spec);
    }

    private static List<String> stableHosts(Resources resources) {
        return resources
                .ownCluster()
                .map(cluster -> cluster.spec().stableAddress().hosts())
                .orElse(List.of());
    }

    private Stream<String> sentences() {
        return AddressUsers.byUrl(before, ClusterTime.read(before.view()).orElse(Instant.EPOCH)).entrySet().stream()
                .sorted(Comparator.<Map.Entry<String, List<AddressUser>>>comparingInt(
                                each -> -each.getValue().size())
                        .thenComparing(Map.Entry::getKey))
                .flatMap(each -> sentence(each.getKey(), each.getValue()).stream())
                .limit(MAX_SENTENCES);
    }

    private Optional<String> sentence(String url, List<AddressUser> fetches) {
        long waiting = AddressUsers.waiting(fetches);
        return fetches.stream()
                .map(AddressUser::address)
                .distinct()
                .flatMap(address -> address.parsed().flatMap(parts -> wayOut(address, parts)).stream())
                .findFirst()
                .map(advice ->
                        "%s the subscription at %s%s. After this change, their apps get no more updates there. %s 'covey user addresses' shows when nobody is left."
                                .formatted(
                                        PluralForms.count(fetches.size(), "user has", "users have"),
                                        url,
                                        waiting == 0 ? "" : ", and %d never fetched it".formatted(waiting),
                                        advice));
    }

    /** Returns what to do instead; empty if the change leaves the address as it is. */
    private Optional<String> wayOut(FetchAddress address, SubscriptionUrl url) {
        String host = url.server().host();
        if (isAmong(stableHosts(before), host)) {
            return isAmong(stableHosts(after), host)
                    ? endsSetting(address, url)
                    : Optional.of(
                            "Keep the stable address, and publish the new one with 'covey cluster update --subscription-urls'.");
        }
        Optional<Resource<NodeSpec, NodeStatus>> old = before.getIfReadable(CoreKinds.NODE, address.node());
        if (old.isPresent() && leaves(old.get().spec(), node(after, address.node()), url)) {
            return Optional.of(
                    old.get().spec().hosts().stream().anyMatch(own -> HostLiterals.same(own, host))
                                    && HostLiterals.isAddress(host)
                            ? "Publish a name that moves with the cluster, as in 'covey cluster update --subscription-urls https://vpn.example.org:8443/sub'. Keep '%s' at this address as a worker, which forwards subscriptions and shows users their new URL."
                                    .formatted(old.get().name())
                            : "That address has led to '%s'. Point it at a master first."
                                    .formatted(old.get().name()));
        }
        return endsSetting(address, url);
    }

    /** A machine whose public address changes from an IP address to a name is still at that IP address. */
    private boolean leaves(NodeSpec old, Optional<NodeSpec> next, SubscriptionUrl url) {
        if (after.stream(CoreKinds.NODE).anyMatch(node -> url.names(node.spec()))) {
            return false;
        }
        return next.isEmpty()
                || (url.names(old)
                        && (!HostLiterals.isAddress(url.server().host())
                                || HostLiterals.isAddress(next.get().publicAddress())
                                || !old.links().equals(next.get().links())));
    }

    private Optional<String> endsSetting(FetchAddress address, SubscriptionUrl url) {
        if (address.imported()) {
            return Optional.of(
                            "Keep the panel with this URL and this node, and publish the new URL with 'covey cluster update --subscription-urls'.")
                    .filter(_ -> importedAt(before, address) && !importedAt(after, address));
        }
        int port = url.server().port();
        boolean ownPort = hasOwnPort(before, address, port);
        if (ownPort && node(after, address.node()).isPresent() && !hasOwnPort(after, address, port)) {
            return Optional.of(
                    "Keep the subscription port, which only masters and the nodes that a subscription URL names have open.");
        }
        boolean usual = !ownPort && url.path().equals(SubscriptionUrl.DEFAULT_PATH);
        return !usual
                        && before.exposure().paths().contains(url.path())
                        && !after.exposure().paths().contains(url.path())
                ? Optional.of("Keep the old URL in the list of subscription URLs, after the new one.")
                : Optional.empty();
    }

    private static boolean importedAt(Resources resources, FetchAddress address) {
        boolean tls = address.url().startsWith("https:");
        // Parsing takes the port of HTTPS as the default.
        int port = tls || address.url().matches(".*:[0-9]+")
                ? address.parsed().orElseThrow().server().port()
                : 80;
        return resources.stream(VpnKinds.PANEL)
                .map(Resource::spec)
                .filter(panel -> panel.enabled()
                        && resources
                                .getIfReadable(CoreKinds.NODE, address.node())
                                .map(panel::answeredBy)
                                .orElse(true))
                .flatMap(panel -> panel.addresses().stream())
                .anyMatch(url -> url.tls() == tls
                        && url.port() == port
                        && address.parsed()
                                .filter(parts -> url.hasHost(parts.server().host()))
                                .isPresent());
    }

    private static boolean hasOwnPort(Resources resources, FetchAddress address, int port) {
        return resources.exposure().subscriptionPort() == port
                && node(resources, address.node())
                        .filter(resources.exposure()::needsSubscriptionPort)
                        .isPresent();
    }

    private static boolean isAmong(List<String> hosts, String host) {
        return hosts.stream().anyMatch(each -> HostLiterals.same(each, host));
    }
}
