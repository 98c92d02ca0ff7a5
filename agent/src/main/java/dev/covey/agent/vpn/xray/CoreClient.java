package dev.covey.agent.vpn.xray;

import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/**
 * One user who is connected to one inbound from one address.
 *
 * @param account the number of the user's account
 * @param address an IP address, as the core spells it
 */
record CoreClient(String inbound, long account, String address) {

    private static final Pattern USER_ACCOUNT = Pattern.compile("[1-9][0-9]{0,17}");

    /** Reads a message of the core; empty for Covey's own accounts, such as those of probes and of chains. */
    static Optional<CoreClient> parse(JsonNode message) {
        return Optional.of(message.path("user").asString(""))
                .filter(USER_ACCOUNT.asMatchPredicate())
                .map(user -> new CoreClient(
                        message.path("inbound").asString(""),
                        Long.parseLong(user),
                        message.path("address").asString("")));
    }

    Map<String, String> toJson() {
        return Map.of("inbound", inbound, "user", Long.toString(account), "address", address);
    }
}
