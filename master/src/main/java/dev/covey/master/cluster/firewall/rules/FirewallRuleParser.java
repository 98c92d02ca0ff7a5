package dev.covey.master.cluster.firewall.rules;

import dev.covey.model.FieldChecks;
import dev.covey.wire.v1.FirewallAction;
import dev.covey.wire.v1.FirewallChain;
import dev.covey.wire.v1.FirewallRule;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses one rule in Proxmox VE's syntax, such as {@code IN SSH(ACCEPT) -source +office}. */
final class FirewallRuleParser {
    private static final Pattern MACRO = Pattern.compile("(\\w+)\\((\\w+)\\)");
    private static final Map<String, String> SYNONYMS = Map.of("-proto", "-p", "-iface", "-i");

    private FirewallRuleParser() {}

    /** Returns rules in the chain {@code NODE_IN} or {@code NODE_OUT}; a macro may yield several. */
    static List<FirewallRule> parse(String text) {
        String[] words = text.split(" ");
        FieldChecks.that(
                words[0].matches("(?i)IN|OUT") && words.length % 2 == 0,
                "rule",
                "IN|OUT ACTION [-OPTION VALUE]...",
                text);
        Matcher macro = MACRO.matcher(words[1]);
        FirewallRule.Builder rule = FirewallRule.newBuilder()
                .setText(text)
                .setChain(words[0].equalsIgnoreCase("IN") ? FirewallChain.NODE_IN : FirewallChain.NODE_OUT)
                .setAction(action(macro.matches() ? macro.group(2) : words[1]));
        // Sorted in reverse, so that -p is known when -icmp-type is read.
        Map<String, String> options = new TreeMap<>(Comparator.reverseOrder());
        for (int i = 2; i < words.length; i += 2) {
            String name = words[i].replaceFirst("^--", "-");
            FieldChecks.require(
                    options.put(SYNONYMS.getOrDefault(name, name), words[i + 1]) == null, name, "is given twice.");
        }
        options.forEach((name, value) -> option(rule, name, value));
        if (options.containsKey("-dport") || options.containsKey("-sport")) {
            FieldChecks.require(
                    IpProtocols.hasPorts(rule.getProtocol()), "-p", "must be tcp, udp or sctp in a rule with ports.");
        }
        if (macro.matches()) {
            FieldChecks.require(rule.getProtocol() == 0, "-p", "cannot be combined with a macro.");
            return FirewallMacros.expand(macro.group(1), rule.build());
        }
        return List.of(rule.build());
    }

    private static void option(FirewallRule.Builder rule, String name, String value) {
        switch (name) {
            case "-p" -> rule.setProtocol(IpProtocols.parse(value));
            case "-source" -> rule.setSource(value);
            case "-dest" -> rule.setDestination(value);
            case "-sport" -> rule.addAllSourcePorts(PortRanges.parse(name, value));
            case "-dport" -> rule.addAllPorts(PortRanges.parse(name, value));
            case "-icmp-type" -> rule.addAllPorts(PortRanges.of(List.of(icmpType(rule.getProtocol(), value))));
            case "-log" -> rule.setLog(logs(value));
            case "-i" -> {
                FieldChecks.that(
                        value.matches("[\\w.-]{1,15}|[\\w.-]{1,14}\\*"),
                        name,
                        "an interface such as eth0 or wg*",
                        value);
                rule.setDevice(value);
            }
            default ->
                FieldChecks.that(false, "option", "-p, -dport, -sport, -source, -dest, -i, -icmp-type or -log", name);
        }
    }

    private static int icmpType(int protocol, String value) {
        FieldChecks.that(
                protocol == IpProtocols.ICMP || protocol == IpProtocols.ICMPV6,
                "-p",
                "icmp or icmpv6 with -icmp-type",
                IpProtocols.name(protocol));
        if (value.equals("echo-request")) {
            return protocol == IpProtocols.ICMP ? 8 : 128;
        }
        FieldChecks.that(
                value.matches("[0-9]{1,3}") && Integer.parseInt(value) < 256,
                "-icmp-type",
                "echo-request or a number up to 255",
                value);
        return Integer.parseInt(value);
    }

    static FirewallAction action(String word) {
        FieldChecks.that(word.matches("(?i)ACCEPT|DROP|REJECT"), "action", "ACCEPT, DROP or REJECT", word);
        return FirewallAction.valueOf(word.toUpperCase(Locale.ROOT));
    }

    /** Accepts Proxmox's log levels; all but {@code nolog} mean the same. */
    static boolean logs(String level) {
        FieldChecks.that(
                level.matches("nolog|emerg|alert|crit|err|warning|notice|info|debug"),
                "log level",
                "info or nolog",
                level);
        return !level.equals("nolog");
    }
}
