package dev.covey.cli.command.cluster;

import dev.covey.cli.api.Api;
import dev.covey.cli.command.ApiRequests;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code covey cluster update} for a seller's shop. */
public final class ShopOptions {
    @Option(
            names = "--shop-api",
            paramLabel = "PANEL",
            description = "Serve this panel's API to shop bots: marzban, remnawave or none.")
    @Nullable
    String shopApi;

    @Option(
            names = "--expiry-reminders",
            paramLabel = "TIME",
            split = ",",
            description = "How long before a user expires the webhooks are told, such as 3d,12h; '' for never.")
    @Nullable
    List<String> expiryReminders;

    /** Adds the options that were given to a request. */
    public void addTo(Api.UpdateClusterRequest body) {
        body.shopApi(shopApi).expiryReminders(ApiRequests.withoutEmpty(expiryReminders));
    }
}
