package dev.covey.agent.guests.forwarding;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Applies ufw's rules for incoming traffic to published ports. The kernel rewrites the destination of such a packet to
 * the guest's address and port, so ufw's own rules never match the packet. This class repeats each rule, matching the
 * original destination that the client connected to.
 */
final class UfwRules {
    private static final String USER_CHAIN = "-A ufw-user-input ";

    /**
     * What {@code ufw allow}, {@code deny}, {@code reject} and {@code limit} produce, as {@code iptables -S} prints it.
     */
    private static final Pattern RULE = Pattern.compile(
            "(?<source>-s \\S+ )?(?:-d (?<destination>\\S+) )?(?<device>-i \\S+ )?"
                    + "(?:-p (?<protocol>tcp|udp) )?(?<ports>(?:-m (?:tcp|udp|multiport) (?:--[sd]ports? \\S+ )+)*)"
                    + "(?:-m comment --comment (?:\"[^\"]*\"|\\S+) )?-j (?<target>ACCEPT|DROP|REJECT|ufw-user-limit-accept)(?: .*)?");

    private static final Pattern DESTINATION_PORTS = Pattern.compile("--dports? (\\S+)");
    private static final Pattern SOURCE_PORTS = Pattern.compile("--sports? (\\S+)");

    private UfwRules() {}

    /** Returns whether ufw is on. After {@code ufw disable} some of its chains stay, but are empty. */
    static boolean isEnabled(List<String> iptables) {
        return iptables.contains("-A ufw-before-input -j ufw-user-input");
    }

    /** Returns the rules, in ufw's order and without their chain. */
    static List<String> forPublishedPorts(List<String> iptables) {
        return iptables.stream()
                .filter(rule -> rule.startsWith(USER_CHAIN))
                .map(rule -> RULE.matcher(rule.substring(USER_CHAIN.length())))
                .filter(Matcher::matches)
                .flatMap(rule -> Stream.of("tcp", "udp")
                        .filter(protocol ->
                                protocol.equals(Objects.requireNonNullElse(rule.group("protocol"), protocol)))
                        .flatMap(protocol -> translate(rule, protocol)))
                .toList();
    }

    private static Stream<String> translate(Matcher rule, String protocol) {
        String ports = rule.group("ports");
        String common = Objects.requireNonNullElse(rule.group("source"), "")
                + Objects.requireNonNullElse(rule.group("device"), "")
                + "-p %s ".formatted(protocol)
                + first(SOURCE_PORTS, ports)
                        .map(list -> "-m multiport --sports %s ".formatted(list))
                        .orElse("")
                + "-m conntrack --ctstate DNAT "
                + Optional.ofNullable(rule.group("destination"))
                        .map(range -> "--ctorigdst %s ".formatted(range))
                        .orElse("");
        String target = rule.group("target").matches("DROP|REJECT") ? rule.group("target") : "ACCEPT";
        return first(DESTINATION_PORTS, ports)
                .map(list -> Stream.of(list.split(",", -1)).map(range -> "--ctorigdstport %s ".formatted(range)))
                .orElseGet(() -> Stream.of(""))
                .map(port -> common + port + "-j " + target);
    }

    private static Optional<String> first(Pattern option, String text) {
        return option.matcher(text).results().map(found -> found.group(1)).findFirst();
    }
}
