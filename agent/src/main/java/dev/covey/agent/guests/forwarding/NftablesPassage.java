package dev.covey.agent.guests.forwarding;

import dev.covey.agent.platform.host.BridgeNames;
import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.model.json.Json;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Lets guests' traffic through the chains that an administrator has written with nft, usually in /etc/nftables.conf. It
 * appends rules to each chain that drops packets. Published ports pass, as they do with Docker.
 *
 * @param owner is the comment of each rule
 */
record NftablesPassage(HostPrograms programs, String owner) implements FirewallPassage {
    private static final Map<String, List<String>> RULES_BY_HOOK = Map.of(
            "forward",
            List.of(
                    "iifname \"cvy-*\" accept",
                    "oifname \"cvy-*\" ct state established,related accept",
                    "oifname \"cvy-*\" ct status dnat accept"),
            "input",
            // A query has been redirected to another port by now.
            List.of(
                    "iifname \"cvy-*\" udp dport 67 accept",
                    "iifname \"cvy-*\" meta l4proto udp ct original proto-dst 53 accept",
                    "iifname \"cvy-*\" meta l4proto tcp ct original proto-dst 53 accept"));

    private static final Pattern RULE = Pattern.compile("^\\t\\t(.*) # handle (\\d+)$", Pattern.MULTILINE);

    /** A rule that ends every packet, perhaps after counting and logging it. */
    private static final Pattern REFUSES_ALL =
            Pattern.compile("(?:(?:counter|log|level \\w+|flags \\w+|prefix \"[^\"]*\") )*"
                    + "(?:drop|reject(?: with [\\w -]+)?)(?: comment \".*\")?");

    /** Programs that manage these have a passage of their own, or let guests pass anyway. */
    private static final Pattern OTHER_TABLES = Pattern.compile("inet (?:firewalld |netavark |cvy-|covey_).*");

    private record Rule(String text, String handle) {}

    /**
     * A chain that drops what none of its rules has accepted.
     *
     * @param name with its family and table
     * @param reached its rules up to the one that refuses everything
     * @param end the handle of that rule; empty if the policy drops
     */
    private record Chain(String name, List<String> wanted, List<Rule> reached, Optional<String> end) {}

    private List<Chain> droppingChains() throws IOException {
        List<Chain> chains = new ArrayList<>();
        JsonNode all = Json.readTree(Json.utf8(programs.output("nft", "--json", "list chains")));
        for (JsonNode item : all.path("nftables")) {
            JsonNode chain = item.path("chain");
            String name = Stream.of("family", "table", "name")
                    .map(field -> chain.path(field).asString(""))
                    .collect(Collectors.joining(" "));
            List<String> wanted = RULES_BY_HOOK.get(chain.path("hook").asString(""));
            if (wanted != null && chain.path("type").asString("").equals("filter") && isWrittenByHand(name)) {
                read(name, wanted, chain.path("policy").asString("").equals("drop"))
                        .ifPresent(chains::add);
            }
        }
        return chains;
    }

    /** iptables can no longer read a table of its own after nft has added a rule. */
    private boolean isWrittenByHand(String chain) {
        boolean ofIptables = chain.matches("ip (?:filter|mangle|security) (?:FORWARD|INPUT)")
                && programs.tryRun("iptables", "-w", "5", "-S", "FORWARD");
        return chain.matches("(?:ip|inet) [\\w.-]+ [\\w.-]+")
                && !OTHER_TABLES.matcher(chain).matches()
                && !ofIptables;
    }

    private Optional<Chain> read(String name, List<String> wanted, boolean dropsByPolicy) throws IOException {
        List<Rule> rules = RULE.matcher(programs.output("nft", "--handle", "--stateless", "list chain " + name))
                .results()
                .map(found -> new Rule(found.group(1), found.group(2)))
                .toList();
        List<Rule> reached = rules.stream()
                .takeWhile(rule -> !REFUSES_ALL.matcher(rule.text()).matches())
                .toList();
        Optional<String> end = rules.stream().skip(reached.size()).findFirst().map(Rule::handle);
        return dropsByPolicy || end.isPresent() ? Optional.of(new Chain(name, wanted, reached, end)) : Optional.empty();
    }

    private boolean isOwn(Rule rule) {
        return rule.text().endsWith("comment \"%s\"".formatted(owner));
    }

    /** A rule that the administrator has appended since must come first as well. Other nodes' rules need not. */
    private boolean isComplete(Chain chain) {
        List<Rule> tail =
                chain.reached().stream().dropWhile(rule -> !isOwn(rule)).toList();
        return tail.stream().filter(this::isOwn).count() == chain.wanted().size()
                && tail.stream().allMatch(rule -> rule.text().contains("comment \"" + BridgeNames.PREFIX));
    }

    private String deletions(Chain chain) {
        return chain.reached().stream()
                .filter(this::isOwn)
                .map(rule -> "delete rule %s handle %s\n".formatted(chain.name(), rule.handle()))
                .collect(Collectors.joining());
    }

    private String additions(Chain chain) {
        String place = chain.end()
                .map(handle -> "insert rule %s handle %s".formatted(chain.name(), handle))
                .orElse("add rule " + chain.name());
        return chain.wanted().stream()
                .map(rule -> "%s %s comment \"%s\"\n".formatted(place, rule, owner))
                .collect(Collectors.joining());
    }

    @Override
    public Optional<String> drift() throws IOException {
        return droppingChains().stream()
                .filter(chain -> !isComplete(chain))
                .findFirst()
                .map(chain ->
                        "The nftables chain '%s' no longer fitted the traffic of instances.".formatted(chain.name()));
    }

    @Override
    public void apply() throws IOException {
        run(droppingChains().stream()
                .filter(chain -> !isComplete(chain))
                .map(chain -> deletions(chain) + additions(chain))
                .collect(Collectors.joining()));
    }

    @Override
    public void remove() throws IOException {
        if (programs.tryRun("nft", "list tables")) {
            run(droppingChains().stream().map(this::deletions).collect(Collectors.joining()));
        }
    }

    private void run(String script) throws IOException {
        if (!script.isEmpty()) {
            programs.pipe(script, "nft", "-f", "-");
        }
    }

    @Override
    public String remedy() {
        return "Check 'nft list chains', and give the chain the policy accept.";
    }
}
