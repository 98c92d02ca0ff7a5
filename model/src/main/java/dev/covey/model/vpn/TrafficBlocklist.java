package dev.covey.model.vpn;

import dev.covey.model.FieldChecks;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What the users of an inbound may not do on the internet.
 *
 * @param smtp whether TCP port 25 is closed
 * @param ports up to 64 ports or ranges such as {@code 6881-6889}, closed for TCP and UDP
 * @param domains up to 500, each with its subdomains
 */
public record TrafficBlocklist(boolean smtp, boolean torrents, List<String> ports, List<String> domains) {

    private static final Pattern PORTS = Pattern.compile("([1-9][0-9]{0,4})(?:-([1-9][0-9]{0,4}))?");
    private static final Pattern DOMAIN =
            Pattern.compile("(?i)(?=.{1,253}$)([a-z0-9_-]{1,63}\\.)*[a-z][a-z0-9-]{0,62}");

    /** Closes only port 25. */
    public static final TrafficBlocklist DEFAULT = new TrafficBlocklist(true, false, List.of(), List.of());

    public TrafficBlocklist {
        ports = List.copyOf(ports);
        domains = List.copyOf(domains);
        FieldChecks.maxCount("blockedPorts", ports.size(), 64);
        FieldChecks.maxCount("blockedDomains", domains.size(), 500);
        for (String each : ports) {
            FieldChecks.that(isRange(each), "blockedPorts", "ports or ascending ranges, such as 6881-6889", each);
        }
        for (String each : domains) {
            FieldChecks.that(
                    DOMAIN.matcher(each).matches(),
                    "blockedDomains",
                    "ASCII domains without wildcards, such as example.org",
                    each);
        }
    }

    private static boolean isRange(String text) {
        Matcher ends = PORTS.matcher(text);
        if (!ends.matches()) {
            return false;
        }
        int first = Integer.parseInt(ends.group(1));
        int last = ends.group(2) == null ? first : Integer.parseInt(ends.group(2));
        return first <= last && last <= 65535;
    }

    /** Returns all closed TCP ports and ranges. */
    public List<String> tcpPorts() {
        return smtp ? Stream.concat(Stream.of("25"), ports.stream()).toList() : ports;
    }
}
