package dev.covey.agent.guests.docker;

import dev.covey.agent.platform.host.HostPrograms;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The rules with which a container engine forwards published ports, as nftables or iptables lists them.
 *
 * @param rules every rule of one table
 */
record PortForwardRules(List<Rule> rules) {
    private static final Pattern CHAIN = Pattern.compile("\\tchain (\\S+) \\{.*");
    private static final Pattern ENGINE_CHAIN =
            Pattern.compile("nv_.*_dnat|(NETAVARK|CNI)-DN-.*|DOCKER|nat-prerouting-and-output");
    private static final Pattern HANDLE = Pattern.compile("# handle (\\d+)$");
    private static final Pattern PORTS = Pattern.compile("dport (\\d{1,5})(?:[-:](\\d{1,5}))?\\b");
    private static final Pattern JUMP = Pattern.compile("(?:jump|goto|-j|-g) ([\\w-]+)");
    private static final Pattern TARGET = Pattern.compile("(?:dnat(?: ip)? to|--to-destination) ([\\d.]+):(\\d{1,5})");

    /**
     * One forwarded TCP or UDP port, or the first of a range.
     *
     * @param outside the worker's port
     * @param address the container's IPv4 address
     * @param inside the container's port
     */
    record Forward(int outside, String address, int inside) {}

    /**
     * A line of the listing.
     *
     * @param deletion the command that deletes it
     */
    record Rule(String chain, String text, List<String> deletion) {
        /** Returns what it forwards; empty for another kind of rule, and for one outside the engines' chains. */
        Optional<Forward> forward() {
            Matcher ports = PORTS.matcher(text);
            Matcher target = TARGET.matcher(text);
            return ENGINE_CHAIN.matcher(chain).matches()
                            && (text.contains("tcp ") || text.contains("udp "))
                            && ports.find()
                            && target.find()
                    ? Optional.of(new Forward(
                            Integer.parseInt(ports.group(1)), target.group(1), Integer.parseInt(target.group(2))))
                    : Optional.empty();
        }

        private boolean appliesTo(int port) {
            Matcher ports = PORTS.matcher(text);
            return !ports.find()
                    || (Integer.parseInt(ports.group(1)) <= port
                            && port <= Integer.parseInt(Objects.requireNonNullElse(ports.group(2), ports.group(1))));
        }
    }

    /** Reads every table where an engine may keep its rules. One that does not exist has none. */
    static List<PortForwardRules> read(HostPrograms programs) {
        List<PortForwardRules> all = new ArrayList<>();
        for (String table : List.of("inet netavark", "ip docker-bridges", "inet firewalld")) {
            all.add(ofNftables(table, listing(programs, "nft", "--handle", "--terse", "list table " + table)));
        }
        all.add(ofIptables(listing(programs, "iptables", "-w", "5", "-t", "nat", "-S")));
        return all;
    }

    private static String listing(HostPrograms programs, String... command) {
        try {
            return programs.output(command);
        } catch (IOException e) {
            return "";
        }
    }

    /** Reads the output of {@code nft --handle list table}. */
    static PortForwardRules ofNftables(String table, String listing) {
        List<Rule> rules = new ArrayList<>();
        String chain = "";
        for (String line : listing.lines().toList()) {
            Matcher header = CHAIN.matcher(line);
            Matcher handle = HANDLE.matcher(line);
            if (header.matches()) {
                chain = header.group(1);
            } else if (line.contains("type nat hook prerouting")) {
                rules.add(new Rule("", "jump " + chain, List.of()));
            } else if (line.startsWith("\t\t") && handle.find()) {
                String deletion = "delete rule %s %s handle %s".formatted(table, chain, handle.group(1));
                rules.add(new Rule(chain, line, List.of("nft", deletion)));
            }
        }
        return new PortForwardRules(rules);
    }

    /** Reads the output of {@code iptables -t nat -S}. The engines' forwarding rules have no quoted words. */
    static PortForwardRules ofIptables(String listing) {
        List<Rule> rules = new ArrayList<>(List.of(new Rule("", "-j PREROUTING", List.of())));
        listing.lines().filter(line -> line.startsWith("-A ")).forEach(line -> {
            String deletion = "iptables -w 5 -t nat " + line.replaceFirst("-A", "-D");
            rules.add(new Rule(line.split(" ", 3)[1], line, List.of(deletion.split(" ", -1))));
        });
        return new PortForwardRules(rules);
    }

    /** Returns whether a connection from another machine gets to a rule that forwards its port to an address. */
    boolean forwards(int port, String address) {
        return forwards("", port, address, new HashSet<>());
    }

    private boolean forwards(String chain, int port, String address, Set<String> visited) {
        return visited.add(chain)
                && rules.stream()
                        .filter(rule -> rule.chain().equals(chain) && rule.appliesTo(port))
                        .anyMatch(rule -> rule.text().contains(" " + address + ":")
                                || JUMP.matcher(rule.text())
                                        .results()
                                        .anyMatch(jump -> forwards(jump.group(1), port, address, visited)));
    }

    /** Returns whether any rule names a subnet, as the one for its outgoing connections does. */
    boolean mentions(String subnet) {
        return rules.stream().anyMatch(rule -> rule.text().contains(subnet));
    }
}
