package dev.covey.master.cluster.firewall.rules;

import dev.covey.wire.v1.FirewallAction;
import dev.covey.wire.v1.FirewallChain;
import dev.covey.wire.v1.FirewallRule;
import dev.covey.wire.v1.FirewallRuleset;
import dev.covey.wire.v1.PortRange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Compares two rulesets of a node. It splits the port range at every boundary that a rule names, and lists the rules
 * that apply to each interval. The comparison is therefore exact, and not based on samples.
 */
public final class FirewallPlanner {
    private static final int MAX_SHOWN_NETWORKS = 3;

    /**
     * Who can use some ports before and after a change.
     *
     * @param instanceAddress empty for the node itself and its published ports
     * @param direction {@code in} or {@code out}
     */
    public record Row(
            String instanceAddress, String direction, String ports, String before, String after, boolean changed) {}

    private record Target(String instanceAddress, String direction) {
        static Target of(FirewallRule rule) {
            boolean outgoing =
                    rule.getChain() == FirewallChain.NODE_OUT || rule.getChain() == FirewallChain.INSTANCE_OUT;
            return new Target(rule.getInstanceAddress(), outgoing ? "out" : "in");
        }
    }

    /** What one rule does for whom; {@code peers} is empty for everyone. */
    private record Clause(FirewallAction action, String peers, List<String> sources, List<String> destinations) {}

    private record Entry(FirewallRule rule, Clause clause) {}

    private record Outcome(List<Clause> before, List<Clause> after) {
        Row row(Target target, String ports) {
            return new Row(
                    target.instanceAddress(),
                    target.direction(),
                    ports,
                    describe(before),
                    describe(after),
                    !before.equals(after));
        }
    }

    private FirewallPlanner() {}

    /** Returns rows that together cover all traffic that either ruleset filters. */
    public static List<Row> compare(FirewallRuleset before, FirewallRuleset after) {
        return Stream.concat(rules(after), rules(before))
                .map(Target::of)
                .distinct()
                .flatMap(target -> rows(target, entries(before, target), entries(after, target)).stream())
                .toList();
    }

    private static List<Row> rows(Target target, List<Entry> before, List<Entry> after) {
        Outcome rest = new Outcome(clauses(before, 0, 0), clauses(after, 0, 0));
        List<Row> rows = new ArrayList<>();
        var rules =
                Stream.concat(before.stream(), after.stream()).map(Entry::rule).toList();
        for (var boundary : boundaries(rules).entrySet()) {
            int protocol = boundary.getKey();
            List<Integer> starts = List.copyOf(boundary.getValue());
            Map<Outcome, List<PortRange>> pieces = new LinkedHashMap<>();
            for (int i = 1; i < starts.size(); i++) {
                int port = starts.get(i - 1);
                var outcome = new Outcome(clauses(before, protocol, port), clauses(after, protocol, port));
                pieces.computeIfAbsent(outcome, _ -> new ArrayList<>()).add(PortRanges.range(port, starts.get(i) - 1));
            }
            boolean unsplit = pieces.size() == 1;
            pieces.remove(rest);
            for (var piece : pieces.entrySet()) {
                String ports = unsplit ? "" : "/" + PortRanges.format(piece.getValue());
                rows.add(piece.getKey().row(target, IpProtocols.name(protocol) + ports));
            }
        }
        rows.add(rest.row(target, rows.isEmpty() ? "all" : "all other"));
        return rows;
    }

    /** Returns the ports at which some rule starts or stops matching, ascending, by protocol. */
    private static Map<Integer, Set<Integer>> boundaries(List<FirewallRule> rules) {
        Map<Integer, Set<Integer>> byProtocol = new TreeMap<>();
        for (FirewallRule rule : rules) {
            int end = IpProtocols.hasPorts(rule.getProtocol()) ? PortRanges.MAX_PORT + 1 : 256;
            Set<Integer> starts = byProtocol.computeIfAbsent(rule.getProtocol(), _ -> new TreeSet<>(List.of(0, end)));
            rule.getPortsList().forEach(range -> starts.addAll(List.of(range.getFirst(), range.getLast() + 1)));
        }
        byProtocol.remove(0);
        return byProtocol;
    }

    private static Stream<FirewallRule> rules(FirewallRuleset ruleset) {
        return ruleset.getRulesList().stream()
                .filter(rule -> !rule.getSection().equals(AutomaticRules.NETWORK_SECTION));
    }

    /** Returns a target's rules in the order of evaluation, without those that match nobody. */
    private static List<Entry> entries(FirewallRuleset ruleset, Target target) {
        return rules(ruleset)
                .filter(rule -> Target.of(rule).equals(target))
                .filter(rule -> Stream.of(rule.getSource(), rule.getDestination())
                        .allMatch(set -> set.isEmpty()
                                || !FirewallEvaluator.networks(ruleset, set).isEmpty()))
                .sorted(Comparator.comparing(rule -> rule.getChain() != FirewallChain.PUBLISHED))
                .map(rule -> new Entry(rule, clause(ruleset, rule)))
                .toList();
    }

    private static Clause clause(FirewallRuleset ruleset, FirewallRule rule) {
        List<String> sources = FirewallEvaluator.networks(ruleset, rule.getSource());
        List<String> destinations = FirewallEvaluator.networks(ruleset, rule.getDestination());
        String peers = phrase("from", label(rule.getSource(), sources))
                + phrase("from port", PortRanges.format(rule.getSourcePortsList()))
                + phrase("to", label(rule.getDestination(), destinations))
                + phrase("on", rule.getDevice());
        return new Clause(rule.getAction(), peers, sources, destinations);
    }

    private static String phrase(String preposition, String object) {
        return object.isEmpty() ? "" : " " + preposition + " " + object;
    }

    private static String label(String set, List<String> networks) {
        if (set.isEmpty() || set.equals(FirewallCompiler.NODES) || networks.containsAll(List.of(set.split(",")))) {
            return set;
        }
        return "%s (%s)"
                .formatted(
                        set,
                        networks.size() > MAX_SHOWN_NETWORKS
                                ? networks.size() + " entries"
                                : String.join(", ", networks));
    }

    /** Returns the exceptions for a port in order, and last the clause for everyone else. */
    private static List<Clause> clauses(List<Entry> entries, int protocol, int port) {
        List<Clause> covering = entries.stream()
                .filter(entry -> FirewallEvaluator.covers(entry.rule(), protocol, port))
                .map(Entry::clause)
                .toList();
        Clause fallback = covering.stream()
                .filter(clause -> clause.peers().isEmpty())
                .findFirst()
                .orElse(new Clause(FirewallAction.ACCEPT, "", List.of(), List.of()));
        Set<String> decided = new HashSet<>();
        List<Clause> clauses = new ArrayList<>(covering.stream()
                .takeWhile(clause -> !clause.peers().isEmpty())
                .filter(clause -> decided.add(clause.peers()))
                .toList());
        while (!clauses.isEmpty() && clauses.getLast().action() == fallback.action()) {
            clauses.removeLast();
        }
        clauses.add(fallback);
        return clauses;
    }

    private static String describe(List<Clause> clauses) {
        StringJoiner text = new StringJoiner("; ");
        for (Clause clause : clauses) {
            String state = switch (clause.action()) {
                case ACCEPT -> "open";
                case REJECT -> "rejected";
                case DROP, UNRECOGNIZED -> "closed";
            };
            text.add((clause.peers().isEmpty() && clauses.size() > 1 ? "else " : "") + state + clause.peers());
        }
        return text.toString();
    }
}
