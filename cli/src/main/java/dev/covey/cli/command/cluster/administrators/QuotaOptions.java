package dev.covey.cli.command.cluster.administrators;

import dev.covey.cli.api.Api;
import dev.covey.cli.command.ApiField;
import dev.covey.cli.command.ApiRequests;
import dev.covey.cli.json.JsonView;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that set a reseller's quota. */
final class QuotaOptions {

    @Option(names = "--max-users", paramLabel = "N", description = "How many users a reseller may have; 0 for any.")
    @Nullable
    Integer maxUsers;

    @ApiField("maxDataBytes")
    @Option(
            names = "--max-data",
            paramLabel = "SIZE",
            description =
                    "Most traffic of all a reseller's users in a period, and largest sum of their limits, such as 5TB; 0 for any.")
    @Nullable
    String maxData;

    @Option(
            names = "--quota-reset",
            paramLabel = "PERIOD",
            description =
                    "When a period of that traffic ends: monthly (the default), monthly:15, 30d, never and so on.")
    @Nullable
    String quotaReset;

    @ApiField("plans")
    @Option(
            names = "--allow-plan",
            paramLabel = "PLAN",
            description =
                    "A plan that a reseller may sell; they can then change none of its terms. Repeatable; '' for any.")
    @Nullable
    List<String> plans;

    /** Adds the options that were given to a request, and returns it. */
    JsonView addTo(JsonView body) {
        return Api.UpdateAdminRequest.of(body)
                .maxUsers(maxUsers)
                .maxDataBytes(maxData == null ? null : ApiRequests.size(maxData))
                .quotaReset(quotaReset)
                .plans(plans);
    }
}
