package dev.covey.cli.command;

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
            description = "Largest sum of the data limits of a reseller's users, such as 5TB; 0 for any.")
    @Nullable
    String maxData;

    /** Adds the options that were given to a request, and returns it. */
    ObjectNode addTo(ObjectNode body) {
        if (maxUsers != null) {
            body.put("maxUsers", maxUsers);
        }
        if (maxData != null) {
            body.put("maxDataBytes", ApiRequests.size(maxData));
        }
        return body;
    }
}
