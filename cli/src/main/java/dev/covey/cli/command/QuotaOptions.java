package dev.covey.cli.command;

import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ObjectNode;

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
    ObjectNode addTo(ObjectNode body) {
        if (maxUsers != null) {
            body.put("maxUsers", maxUsers);
        }
        if (maxData != null) {
            body.put("maxDataBytes", ApiRequests.size(maxData));
        }
        if (quotaReset != null) {
            body.put("quotaReset", quotaReset);
        }
        if (plans != null) {
            plans.forEach(body.putArray("plans")::add);
        }
        return body;
    }
}
