package dev.covey.agent.guests.forwarding;

import dev.covey.agent.platform.host.BridgeNames;
import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.agent.platform.host.KernelFiles;
import dev.covey.agent.platform.hoststate.ChangeCounters;
import dev.covey.agent.platform.hoststate.NetworkDevice;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lets guests' traffic through iptables, with two chains in the table {@code filter}. This covers ufw, Docker's policy
 * DROP, and hand-written rules. A packet enters the chains after the administrator's own rules, just before the default
 * policy would apply.
 */
final class IptablesPassage implements FirewallPassage {
    private static final String TO_GUEST = "-o cvy-+ ";

    private final HostPrograms programs;
    private final String forward;
    private final String input;
    private final Set<Integer> guardedPorts;

    /** The rules that were loaded last, and how iptables printed them afterwards. */
    private List<String> loaded = List.of();

    private List<String> printed = List.of();

    /**
     * Describes the chains of one node.
     *
     * @param owner is in the chains' names
     * @param guardedPorts are let through whatever ufw says
     */
    IptablesPassage(HostPrograms programs, String owner, Set<Integer> guardedPorts) {
        this.programs = programs;
        this.forward = owner + "-forward";
        this.input = owner + "-input";
        this.guardedPorts = guardedPorts;
    }

    @Override
    public Optional<String> drift() {
        List<String> actual = list();
        boolean intact = !blocks(actual)
                || (loaded.equals(rules(actual))
                        && printed.equals(own(actual))
                        && jumps(actual).stream().allMatch(jump -> jump.isIn(actual)));
        return intact ? Optional.empty() : Optional.of("The rules of iptables no longer fit the traffic of instances.");
    }

    @Override
    public void apply() throws IOException {
        List<String> actual = list();
        if (!blocks(actual)) {
            return;
        }
        List<String> wanted = rules(actual);
        List<String> script = new ArrayList<>(clearing(actual));
        script.addAll(wanted);
        jumps(actual).forEach(jump -> script.add(jump.insertion(actual)));
        restore(script);
        loaded = wanted;
        printed = own(list());
    }

    @Override
    public void remove() throws IOException {
        List<String> actual = list();
        if (actual.contains("-N " + forward)) {
            List<String> script = new ArrayList<>(clearing(actual));
            script.addAll(List.of("-X " + forward, "-X " + input));
            restore(script);
        }
    }

    /** Returns all rules; none if iptables is missing, or if the table was written with nft and it cannot read it. */
    private List<String> list() {
        try {
            return programs.output("iptables", "-w", "5", "-S").lines().toList();
        } catch (IOException e) {
            return List.of();
        }
    }

    private void restore(List<String> commands) throws IOException {
        programs.pipe(
                "*filter\n%s\nCOMMIT\n".formatted(String.join("\n", commands)),
                "iptables-restore",
                "-w",
                "5",
                "--noflush");
    }

    /** Returns the commands that create or empty both chains, and delete every jump to them. */
    private List<String> clearing(List<String> actual) {
        return Stream.concat(
                        Stream.of(":%s - [0:0]".formatted(forward), ":%s - [0:0]".formatted(input)),
                        actual.stream().filter(this::isJump).map(rule -> rule.replaceFirst("-A", "-D")))
                .toList();
    }

    private boolean isJump(String rule) {
        return rule.endsWith(" -j " + forward) || rule.endsWith(" -j " + input);
    }

    private List<String> own(List<String> actual) {
        return actual.stream()
                .filter(rule -> rule.startsWith("-A " + forward + " ") || rule.startsWith("-A " + input + " "))
                .toList();
    }

    private static boolean blocks(List<String> actual) {
        return blocks(actual, "FORWARD") || blocks(actual, "INPUT");
    }

    private static boolean blocks(List<String> actual, String chain) {
        return actual.contains("-P %s DROP".formatted(chain))
                || actual.stream().anyMatch(rule -> refusesAll(chain, rule));
    }

    private static boolean refusesAll(String chain, String rule) {
        return rule.startsWith("-A %s -j DROP".formatted(chain)) || rule.startsWith("-A %s -j REJECT".formatted(chain));
    }

    /** ufw has a chain for this purpose, after its user's rules and before it logs and rejects a packet. */
    private List<Jump> jumps(List<String> actual) {
        return UfwRules.isEnabled(actual)
                ? List.of(new Jump("ufw-after-forward", forward), new Jump("ufw-after-input", input))
                : List.of(new Jump("FORWARD", forward), new Jump("INPUT", input));
    }

    private record Jump(String from, String to) {
        /** A rule that the administrator has appended since must come first as well. Other nodes' jumps need not. */
        boolean isIn(List<String> actual) {
            List<String> reached = actual.stream()
                    .filter(rule -> rule.startsWith("-A " + from + " "))
                    .takeWhile(rule -> !refusesAll(from, rule))
                    .toList();
            int position = reached.indexOf("-A %s -j %s".formatted(from, to));
            return position >= 0
                    && (from.startsWith("ufw-")
                            || reached.stream()
                                    .skip(position)
                                    .allMatch(rule -> rule.contains(" -j " + BridgeNames.PREFIX)));
        }

        /** Counts the positions as they are after the old jump is deleted. ufw's chain begins by dropping DHCP. */
        String insertion(List<String> actual) {
            long before = actual.stream()
                    .filter(rule -> rule.startsWith("-A " + from + " ") && !rule.endsWith(" -j " + to))
                    .takeWhile(rule -> !from.startsWith("ufw-") && !refusesAll(from, rule))
                    .count();
            return "-I %s %d -j %s".formatted(from, before + 1, to);
        }
    }

    /** Covey's own tables decide where guests may connect, and who may enter a private network. */
    private List<String> rules(List<String> actual) {
        List<String> rules = new ArrayList<>(
                List.of("-i cvy-+ -j ACCEPT", TO_GUEST + "-m conntrack --ctstate RELATED,ESTABLISHED -j ACCEPT"));
        if (filtersBridgedGuests()) {
            rules.add("-m physdev --physdev-is-bridged --physdev-in cvy-+ -j ACCEPT");
            rules.add("-m physdev --physdev-is-bridged --physdev-out cvy-+ -j ACCEPT");
        }
        rules.add("! " + TO_GUEST + "-j RETURN");
        rules.add("-m conntrack ! --ctstate DNAT -j RETURN");
        new TreeSet<>(guardedPorts)
                .forEach(port -> rules.add("-p tcp -m conntrack --ctorigdstport %d -j ACCEPT".formatted(port)));
        if (UfwRules.isEnabled(actual)) {
            rules.addAll(UfwRules.forPublishedPorts(actual));
        }
        if (!UfwRules.isEnabled(actual) || !blocks(actual, "INPUT")) {
            rules.add("-j ACCEPT");
        }
        return Stream.concat(
                        rules.stream().map(rule -> "-A " + forward + " " + rule),
                        // A query has been redirected to another port by now.
                        Stream.of(
                                        "udp -m conntrack --ctorigdstport 53",
                                        "tcp -m conntrack --ctorigdstport 53",
                                        "udp --dport 67")
                                .map(service -> "-A %s -i cvy-+ -p %s -j ACCEPT".formatted(input, service)))
                .toList();
    }

    /**
     * Docker loads br_netfilter, with which iptables also sees the frames of virtual machines on the worker's bridges.
     */
    private static boolean filtersBridgedGuests() {
        return KernelFiles.read(Path.of("/proc/sys/net/bridge/bridge-nf-call-iptables"))
                        .startsWith("1")
                && NetworkDevice.startingWith(BridgeNames.PREFIX).stream()
                        .anyMatch(device -> !device.attribute("master/ifindex").isEmpty());
    }

    @Override
    public long changeCounter(long now) {
        return 2 * ChangeCounters.netfilter(now) + (filtersBridgedGuests() ? 1 : 0);
    }

    @Override
    public String remedy() {
        return "Allow forwarded traffic with 'ufw default allow routed' or 'iptables -P FORWARD ACCEPT'.";
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof IptablesPassage passage
                && forward.equals(passage.forward)
                && guardedPorts.equals(passage.guardedPorts);
    }

    @Override
    public int hashCode() {
        return Objects.hash(forward, guardedPorts);
    }
}
