package dev.covey.agent.vpn.xray;

import dev.covey.agent.vpn.driver.VpnDriver;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The parsed name of an Xray counter, such as {@code user>>>42>>>traffic>>>uplink}. */
record CounterName(Kind kind, String owner, boolean up) {

    enum Kind {
        USER,
        INBOUND
    }

    private static final Pattern TRAFFIC = Pattern.compile("(user|inbound)>>>([^>]+)>>>traffic>>>(uplink|downlink)");
    private static final Pattern NUMBER = Pattern.compile("[0-9]{1,18}");

    static Optional<CounterName> parse(String name) {
        Matcher parts = TRAFFIC.matcher(name);
        if (!parts.matches()) {
            return Optional.empty();
        }
        Kind kind = parts.group(1).equals("user") ? Kind.USER : Kind.INBOUND;
        return Optional.of(new CounterName(kind, parts.group(2), parts.group(3).equals("uplink")));
    }

    /** The user number in the name of a counter; empty for the probe user. */
    static Optional<Long> user(String name) {
        return NUMBER.matcher(name).matches()
                ? Optional.of(Long.parseLong(name)).filter(user -> user != VpnDriver.PROBE_USER)
                : Optional.empty();
    }
}
