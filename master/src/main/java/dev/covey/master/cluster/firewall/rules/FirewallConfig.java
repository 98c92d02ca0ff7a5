package dev.covey.master.cluster.firewall.rules;

import dev.covey.wire.v1.FirewallAction;
import dev.covey.wire.v1.FirewallChain;
import dev.covey.wire.v1.FirewallRule;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A parsed and validated firewall configuration.
 *
 * @param shared the options and rules of every node
 * @param sections by the reference that they apply to, such as {@code node:berlin}
 * @param addresses the members of each alias ({@code office}) and address set ({@code +office}): networks and
 *     references
 * @param references every node, instance and elastic cluster that the text names
 */
public record FirewallConfig(
        Section shared,
        Map<String, Section> sections,
        Map<String, List<String>> addresses,
        Set<String> references,
        int logsPerHour,
        int logBurst) {
    /** The options and rules under one heading, with security groups expanded. */
    public record Section(String title, Map<String, String> options, List<FirewallRule> rules) {
        boolean isEnabled() {
            return !"0".equals(options.get("enable"));
        }

        /** Returns this section followed by a more general one, whose options it overrides. */
        Section over(Section general) {
            Map<String, String> merged = new HashMap<>(general.options);
            merged.putAll(options);
            return new Section(
                    title,
                    merged,
                    Stream.concat(rules.stream(), general.rules.stream()).toList());
        }

        List<FirewallRule> rules(FirewallChain direction) {
            return rules.stream().filter(rule -> rule.getChain() == direction).toList();
        }

        List<FirewallRule> rulesAndPolicy(FirewallChain direction) {
            return Stream.concat(rules(direction).stream(), Stream.of(policy(direction)))
                    .toList();
        }

        /** Returns the rule that decides what no other rule matches. */
        FirewallRule policy(FirewallChain direction) {
            String suffix = direction == FirewallChain.NODE_IN ? "in" : "out";
            FirewallAction action = FirewallRuleParser.action(
                    options.getOrDefault("policy_" + suffix, suffix.equals("in") ? "DROP" : "ACCEPT"));
            return FirewallRule.newBuilder()
                    .setChain(direction)
                    .setAction(action)
                    .setSection(title)
                    .setText("policy_" + suffix + ": " + action)
                    .setLog(action != FirewallAction.ACCEPT
                            && FirewallRuleParser.logs(options.getOrDefault("log_level_" + suffix, "nolog")))
                    .build();
        }

        boolean restrictsOutput() {
            return isEnabled()
                    && rulesAndPolicy(FirewallChain.NODE_OUT).stream()
                            .anyMatch(rule -> rule.getAction() != FirewallAction.ACCEPT);
        }
    }

    /** Parses a text; a refusal names the line at fault. */
    public static FirewallConfig parse(String text) {
        return new FirewallConfigParser().parse(text);
    }

    boolean usesAsAddress(String reference) {
        return addresses.values().stream().anyMatch(members -> members.contains(reference))
                || Stream.concat(Stream.of(shared), sections.values().stream())
                        .flatMap(section -> section.rules().stream())
                        .flatMap(rule -> Stream.of((rule.getSource() + "," + rule.getDestination()).split(",")))
                        .anyMatch(reference::equals);
    }

    /** Returns whether the firewall is enabled for the cluster. */
    public boolean isEnabled() {
        return "1".equals(shared.options().get("enable"));
    }
}
