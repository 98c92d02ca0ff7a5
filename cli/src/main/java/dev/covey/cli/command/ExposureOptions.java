package dev.covey.cli.command;

import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The options of {@code covey cluster update} that say what the cluster shows to whom. */
final class ExposureOptions {

    @Option(
            names = "--subscription-urls",
            paramLabel = "URL",
            split = ",",
            description = "The only addresses that users are given. New links name the first; '' for the default.")
    @Nullable
    List<String> subscriptionUrls;

    @Option(
            names = "--subscription-port",
            paramLabel = "PORT",
            description = "A port that serves nothing but subscriptions; 0 for none.")
    @Nullable
    Integer subscriptionPort;

    @Option(
            names = "--console-networks",
            paramLabel = "CIDR",
            split = ",",
            description = "The only networks that see the console and the API; '' for all.")
    @Nullable
    List<String> consoleNetworks;

    @Option(
            names = "--trusted-proxies",
            paramLabel = "CIDR",
            split = ",",
            description = "Proxies whose X-Forwarded-For header names the client; '' for none.")
    @Nullable
    List<String> trustedProxies;

    /** Adds the options that were given to a request. */
    void addTo(ObjectNode body) {
        put(body, "subscriptionUrls", subscriptionUrls);
        put(body, "consoleNetworks", consoleNetworks);
        put(body, "trustedProxies", trustedProxies);
        if (subscriptionPort != null) {
            body.put("subscriptionPort", subscriptionPort);
        }
    }

    private static void put(ObjectNode body, String field, @Nullable List<String> values) {
        if (values != null) {
            ArrayNode array = body.putArray(field);
            values.stream().map(String::strip).filter(value -> !value.isEmpty()).forEach(array::add);
        }
    }
}
