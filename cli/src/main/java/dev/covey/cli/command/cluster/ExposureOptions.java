package dev.covey.cli.command.cluster;

import dev.covey.cli.api.Api;
import dev.covey.cli.command.ApiRequests;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code covey cluster update} that control what the cluster exposes, and to whom. */
public final class ExposureOptions {

    @Option(
            names = "--subscription-urls",
            paramLabel = "URL",
            split = ",",
            description =
                    "The only addresses that users are given. New subscription URLs use the first; '' for the default.")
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
    public void addTo(Api.UpdateClusterRequest body) {
        body.subscriptionUrls(stripped(subscriptionUrls))
                .consoleNetworks(stripped(consoleNetworks))
                .trustedProxies(stripped(trustedProxies))
                .subscriptionPort(subscriptionPort);
    }

    private static @Nullable List<String> stripped(@Nullable List<String> values) {
        return ApiRequests.withoutEmpty(
                values == null ? null : values.stream().map(String::strip).toList());
    }
}
