package dev.covey.master.cluster.firewall.rules;

import dev.covey.model.FieldChecks;
import java.util.Locale;
import java.util.Map;

/** Converts between the names and IANA numbers of IP protocols. */
public final class IpProtocols {
    public static final int ICMP = 1;
    public static final int TCP = 6;
    public static final int UDP = 17;
    public static final int ICMPV6 = 58;
    static final int VRRP = 112;
    private static final int SCTP = 132;

    private static final Map<String, Integer> NUMBERS = Map.of(
            "icmp", ICMP, "igmp", 2, "tcp", TCP, "udp", UDP, "gre", 47, "esp", 50, "ah", 51, "icmpv6", ICMPV6, "vrrp",
            VRRP, "sctp", SCTP);

    private IpProtocols() {}

    /** Parses a name or a number, and refuses anything else. */
    public static int parse(String text) {
        String name = text.toLowerCase(Locale.ROOT).replace("ipv6-icmp", "icmpv6");
        int number = name.matches("[0-9]{1,3}") ? Integer.parseInt(name) : NUMBERS.getOrDefault(name, 0);
        FieldChecks.that(
                number > 0 && number < 256, "protocol", "tcp, udp, icmp, icmpv6 or a number from 1 to 255", text);
        return number;
    }

    /** Returns a protocol's name, or else its number. */
    public static String name(int number) {
        return NUMBERS.entrySet().stream()
                .filter(entry -> entry.getValue() == number)
                .map(Map.Entry::getKey)
                .findAny()
                .orElse(Integer.toString(number));
    }

    /** Returns whether a protocol has source and destination ports. */
    public static boolean hasPorts(int number) {
        return number == TCP || number == UDP || number == SCTP;
    }
}
