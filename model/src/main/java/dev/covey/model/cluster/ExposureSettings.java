package dev.covey.model.cluster;

import dev.covey.model.FieldChecks;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.net.CidrBlock;
import java.util.List;

/**
 * Defines which services a cluster exposes over HTTPS, and to which clients.
 *
 * @param subscriptionUrls the only addresses that users are given, starting with the base of new subscription URLs;
 *     empty for the default
 * @param subscriptionPort a port that serves nothing but subscriptions; 0 for none
 * @param consoleNetworks the networks that masters serve the console and the API to; empty for all
 * @param trustedProxies the networks whose {@code X-Forwarded-For} header names the client
 */
public record ExposureSettings(
        List<String> subscriptionUrls,
        int subscriptionPort,
        List<String> consoleNetworks,
        List<String> trustedProxies) {

    /** The settings of a new cluster. */
    public static final ExposureSettings DEFAULT = new ExposureSettings(List.of(), 0, List.of(), List.of());

    private static final int MAX_URLS = 5;
    private static final int MAX_NETWORKS = 256;

    /** The largest private range is fc00::/7. */
    private static final int MIN_PROXY_BITS = 7;

    public ExposureSettings {
        subscriptionUrls = subscriptionUrls.stream().distinct().toList();
        FieldChecks.maxCount("subscriptionUrls", subscriptionUrls.size(), MAX_URLS);
        // Not FieldChecks.parses: without the row of the cluster itself, nobody could repair it.
        subscriptionUrls.forEach(url -> FieldChecks.asOne(() -> SubscriptionUrl.parse(url)));
        FieldChecks.range("subscriptionPort", subscriptionPort, 0, 65535);
        FieldChecks.require(
                subscriptionPort == 0 || !subscriptionUrls.isEmpty(),
                "subscriptionPort",
                "needs a subscription URL that leads to it. Set both, or set the port to 0.");
        consoleNetworks = checked("consoleNetworks", consoleNetworks);
        trustedProxies = checked("trustedProxies", trustedProxies);
        FieldChecks.require(
                trustedProxies.stream()
                        .flatMap(text -> CidrBlock.tryParse(text).stream())
                        .allMatch(block -> block.bits() >= MIN_PROXY_BITS),
                "trustedProxies",
                "cannot include every address, or a range larger than /7: any client in it could choose its own.");
    }

    private static List<String> checked(String field, List<String> networks) {
        FieldChecks.maxCount(field, networks.size(), MAX_NETWORKS);
        FieldChecks.asOne(() -> networks.forEach(network -> CidrBlock.parse(field, network)));
        return networks.stream().distinct().toList();
    }

    /** Parses a list of networks. */
    public static List<CidrBlock> blocks(List<String> networks) {
        return networks.stream().map(CidrBlock::parse).toList();
    }

    /** Parses the subscription URLs. */
    public List<SubscriptionUrl> urls() {
        return subscriptionUrls.stream().map(SubscriptionUrl::parse).toList();
    }

    /** Returns the paths under which subscription URLs are published. */
    public List<String> paths() {
        return urls().stream().map(SubscriptionUrl::path).distinct().toList();
    }

    /** Returns whether a node should open the subscription port: a master, or a node that a URL names. */
    public boolean needsSubscriptionPort(NodeSpec node) {
        return subscriptionPort != 0 && (node.master() || urls().stream().anyMatch(url -> url.names(node)));
    }

    /** Returns whether a URL leads to a node's usual HTTPS port. */
    public boolean namesHttpsPort(NodeSpec node) {
        return urls().stream()
                .anyMatch(url ->
                        url.names(node) && url.server().port() == node.ports().https());
    }
}
