package dev.covey.master.cluster.firewall.rules;

import dev.covey.master.cluster.firewall.rules.FirewallConfig.Section;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.ResourceSpec;
import dev.covey.model.Sha256Digests;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.OwnClusterSpec;
import dev.covey.model.cluster.nodes.JoinStringSpec;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.wire.FirewallSets;
import dev.covey.wire.v1.FirewallAction;
import dev.covey.wire.v1.FirewallAddressSet;
import dev.covey.wire.v1.FirewallChain;
import dev.covey.wire.v1.FirewallRule;
import dev.covey.wire.v1.FirewallRuleset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compiles a configuration and the cluster's inventory to each node's rules. Not thread-safe. */
public final class FirewallCompiler {
    /** The built-in set of all nodes' addresses. */
    static final String NODES = FirewallSets.NODES;

    private static final String BLACKLIST = "+blacklist";

    /** Two rulesets and the node's other assignments must fit into one message. */
    private static final int MAX_BYTES = 768 * 1024;

    private final FirewallConfig config;
    private final FirewallInventory inventory;
    private final List<JoinStringSpec> openJoins;
    private final AutomaticRules automatic;
    private final Map<String, Resource<?, ?>> referenced = new TreeMap<>();
    private final Map<String, Section> sectionsById = new HashMap<>();
    private final Map<String, FirewallAddressSet> sets = new HashMap<>();

    /**
     * Creates a compiler.
     *
     * @param boundIds the id that each reference had when it was applied, so that rules follow a rename; if that id is
     *     gone, the name counts again
     * @param openJoins the join strings whose holders must reach the masters
     */
    public FirewallCompiler(
            FirewallConfig config,
            Map<String, String> boundIds,
            FirewallInventory inventory,
            List<JoinStringSpec> openJoins) {
        this.config = config;
        this.inventory = inventory;
        this.openJoins = openJoins;
        this.automatic = new AutomaticRules(inventory);
        for (String reference : config.references()) {
            Optional.ofNullable(boundIds.get(reference))
                    .flatMap(id -> inventory.find(reference, id))
                    .or(() -> inventory.find(reference))
                    .ifPresent(resource -> referenced.put(reference, resource));
        }
        referenced.forEach(
                (reference, resource) -> Optional.ofNullable(config.sections().get(reference))
                        .ifPresent(section -> sectionsById.merge(resource.id(), section, Section::over)));
    }

    /** Returns the rules of the node with an id; throws {@link ProblemException} for too many. */
    public FirewallRuleset compile(String nodeId) {
        if (!config.isEnabled()) {
            return FirewallRuleset.getDefaultInstance();
        }
        var node = inventory.resources().require(CoreKinds.NODE, nodeId);
        List<FirewallRule> rules = new ArrayList<>();
        inventory.instancesOn(nodeId).forEach(instance -> rules.addAll(instanceRules(instance)));
        if (rules.stream().anyMatch(rule -> !rule.getInstanceAddress().isEmpty())) {
            rules.add(AutomaticRules.NO_PRIVATE_IPV6);
        }
        List<FirewallRule> own = nodeSection(nodeId).isEnabled() ? nodeRules(node) : balancerRules(nodeId);
        rules.addAll(own);
        rules.addAll(directRules(nodeId, own));
        rules.sort(Comparator.comparing(FirewallRule::getChain));

        FirewallRuleset ruleset = FirewallRuleset.newBuilder()
                .setLogsPerHour(config.logsPerHour())
                .setLogBurst(config.logBurst())
                .addAllRules(rules.stream().map(FirewallCompiler::withId).toList())
                .addAllSets(addressSets(rules, node.name()))
                .build();
        checkSize(ruleset.getSerializedSize(), node.name());
        return ruleset;
    }

    private List<FirewallAddressSet> addressSets(List<FirewallRule> rules, String node) {
        List<FirewallAddressSet> used = new ArrayList<>();
        int bytes = 0;
        for (String name : rules.stream()
                .flatMap(rule -> Stream.of(rule.getSource(), rule.getDestination()))
                .filter(each -> !each.isEmpty())
                .distinct()
                .toList()) {
            used.add(sets.computeIfAbsent(name, this::addressSet));
            bytes += used.getLast().getSerializedSize();
            checkSize(bytes, node);
        }
        return used;
    }

    private static void checkSize(int bytes, String node) {
        if (bytes > MAX_BYTES) {
            throw new ProblemException(new Problem.Conflict(
                    "firewall_too_large",
                    "The compiled rules of node '%s' exceed 768 KiB. Use fewer rules or addresses.".formatted(node)));
        }
    }

    private Section nodeSection(String node) {
        return section(node).map(own -> own.over(config.shared())).orElse(config.shared());
    }

    private Optional<Section> section(String id) {
        return Optional.ofNullable(sectionsById.get(id));
    }

    private List<FirewallRule> nodeRules(Resource<NodeSpec, NodeStatus> node) {
        Section section = nodeSection(node.id());
        List<FirewallRule> rules = new ArrayList<>(automatic.mandatory(node.id()));
        // Docker serves some published ports through a proxy on the node instead of NAT.
        for (int protocol : List.of(IpProtocols.TCP, IpProtocols.UDP)) {
            List<Integer> published = inventory.instancesOn(node.id()).stream()
                    .flatMap(instance -> instance.ports().stream())
                    .filter(port -> port.protocol() == protocol)
                    .map(FirewallSource.ForwardedPort::outside)
                    .toList();
            if (!published.isEmpty()) {
                rules.add(AutomaticRules.tcp("Published ports, already filtered", published)
                        .setProtocol(protocol)
                        .build());
            }
        }
        rules.addAll(blacklist());
        rules.addAll(section.rules());
        rules.addAll(balancerRules(node.id()));
        FirewallRule policy = section.policy(FirewallChain.NODE_IN);
        rules.addAll(automatic.services(node, openJoins, policy.getAction() != FirewallAction.ACCEPT));
        rules.add(policy);
        rules.add(section.policy(FirewallChain.NODE_OUT));
        return rules;
    }

    /** The kernel may forward a load balancer's port straight to its instance, past the node's own chain. */
    private List<FirewallRule> directRules(String node, List<FirewallRule> own) {
        List<FirewallRule> incoming = own.stream()
                .filter(rule -> rule.getChain() == FirewallChain.NODE_IN)
                .toList();
        return automatic.balancersOn(node).stream()
                .flatMap(balancer -> balancer.directPorts().stream())
                .map(port -> new FirewallSource.ForwardedPort(IpProtocols.TCP, port, port, false))
                .flatMap(port -> forPort(incoming, port, FirewallChain.PUBLISHED).stream())
                .toList();
    }

    private List<FirewallRule> balancerRules(String node) {
        List<FirewallRule> rules = new ArrayList<>();
        Set<String> filtered = filteredClusters();
        Set<Integer> seen = new HashSet<>();
        // If sites share a port with a filtered cluster against all advice, its rules come first and decide.
        for (FirewallSource.FilteredBalancer balancer : automatic.balancersOn(node).stream()
                .sorted(Comparator.comparing(each -> !filtered.contains(each.target())))
                .toList()) {
            // The rules of a single instance are for its own ports, not for those that all sites share.
            Optional<Section> section = section(balancer.target()).filter(_ -> filtered.contains(balancer.target()));
            List<FirewallRule> incoming = incoming(section, "Load balancers");
            for (int port : new TreeSet<>(balancer.ports())) {
                if (seen.add(port)) {
                    rules.addAll(forPort(
                            incoming,
                            new FirewallSource.ForwardedPort(IpProtocols.TCP, port, port, false),
                            FirewallChain.NODE_IN));
                }
            }
        }
        return rules;
    }

    /** Returns the ids of the elastic clusters whose sections are in force. */
    public Set<String> filteredClusters() {
        return referenced.values().stream()
                .filter(resource -> config.isEnabled()
                        && inventory
                                .target(resource)
                                .filter(FirewallSource.RuleTarget::group)
                                .isPresent())
                .map(Resource::id)
                .filter(id -> section(id).filter(Section::isEnabled).isPresent())
                .collect(Collectors.toSet());
    }

    private List<FirewallRule> instanceRules(FirewallSource.FilteredWorkload instance) {

        Optional<Section> section = Stream.of(instance.id(), instance.group())
                .flatMap(id -> section(id).stream())
                .reduce(Section::over)
                .filter(Section::isEnabled);
        List<FirewallRule> incoming = new ArrayList<>(blacklist());
        incoming.addAll(incoming(section, "Published ports of instances without rules"));

        List<FirewallRule> rules = new ArrayList<>();
        for (FirewallSource.ForwardedPort port : instance.ports()) {
            if (port.balanced() || automatic.isSite(instance.id(), port)) {
                rules.add(AutomaticRules.tcp("Load balancers to their members", List.of(port.outside()))
                        .setChain(FirewallChain.PUBLISHED)
                        .setSource(NODES)
                        .build());
            }
            rules.addAll(forPort(incoming, port, FirewallChain.PUBLISHED));
        }
        String address = instance.address();
        if (section.isPresent() && !address.isEmpty()) {
            for (FirewallRule rule : incoming) {
                rules.add(forAddress(rule, address, FirewallChain.INSTANCE_IN));
            }
            for (FirewallRule rule : section.get().rulesAndPolicy(FirewallChain.NODE_OUT)) {
                rules.add(forAddress(rule, address, FirewallChain.INSTANCE_OUT));
            }
        }
        return rules;
    }

    private static FirewallRule forAddress(FirewallRule rule, String address, FirewallChain chain) {
        return rule.toBuilder().setChain(chain).setInstanceAddress(address).build();
    }

    private static List<FirewallRule> incoming(Optional<Section> section, String otherwise) {
        return section.map(own -> own.rulesAndPolicy(FirewallChain.NODE_IN))
                .orElseGet(() -> List.of(AutomaticRules.accept(otherwise).build()));
    }

    /** Returns the rules that cover the inner port, narrowed to the outer one. */
    private static List<FirewallRule> forPort(
            List<FirewallRule> rules, FirewallSource.ForwardedPort port, FirewallChain chain) {
        return rules.stream()
                .filter(rule -> FirewallEvaluator.covers(rule, port.protocol(), port.inside()))
                .map(rule -> rule.toBuilder()
                        .setChain(chain)
                        .setProtocol(port.protocol())
                        .clearPorts()
                        .addPorts(PortRanges.range(port.outside(), port.outside()))
                        .build())
                .toList();
    }

    private List<FirewallRule> blacklist() {
        return config.addresses().containsKey(BLACKLIST)
                ? List.of(AutomaticRules.accept("Addresses in " + BLACKLIST)
                        .setAction(FirewallAction.DROP)
                        .setSource(BLACKLIST)
                        .setLog(config.shared().policy(FirewallChain.NODE_IN).getLog())
                        .build())
                : List.of();
    }

    /** The id ignores the line number, so that counters survive edits elsewhere. */
    private static FirewallRule withId(FirewallRule rule) {
        String identity = String.join("\n", rule.getChain().name(), rule.getSection(), rule.getText());
        return rule.toBuilder()
                .setId(Sha256Digests.hex(identity).substring(0, 12))
                .build();
    }

    private FirewallAddressSet addressSet(String selectors) {
        Set<String> networks = new TreeSet<>();
        for (String word : selectors.split(",")) {
            if (word.equals(NODES)) {
                networks.addAll(inventory.allNodeAddresses());
            }
            config.addresses()
                    .getOrDefault(word, word.startsWith("+") ? List.of() : List.of(word))
                    .forEach(member -> networks.addAll(networks(member)));
        }
        return FirewallAddressSet.newBuilder()
                .setName(selectors)
                .addAllNetworks(networks)
                .build();
    }

    private List<String> networks(String member) {
        return FirewallInventory.isReference(member)
                ? Optional.ofNullable(referenced.get(member))
                        .map(resource -> inventory.addressesOf(resource.id()))
                        .orElse(List.of())
                : List.of(member);
    }

    /** Describes the parts of the configuration that cannot take effect. */
    public List<String> ineffective() {
        return config.references().stream()
                .flatMap(reference -> whyIneffective(reference).map(why -> "'" + reference + "' " + why).stream())
                .toList();
    }

    private Optional<String> whyIneffective(String reference) {
        Resource<?, ?> resource = referenced.get(reference);
        Optional<Section> section = Optional.ofNullable(config.sections().get(reference));
        if (resource == null) {
            return Optional.of("does not exist.");
        }
        if (automatic.sharesPorts(resource.id()) && filteredClusters().contains(resource.id())) {
            return Optional.of("shares port 80 or 443 with other sites, and its rules would apply to them all.");
        }
        ResourceSpec spec = resource.spec();
        Optional<FirewallSource.RuleTarget> target =
                inventory.target(resource).filter(FirewallSource.RuleTarget::onWorkers);
        if (target.isPresent()) {
            boolean needsAddress =
                    section.filter(Section::restrictsOutput).isPresent() || config.usesAsAddress(reference);
            return needsAddress && !target.get().hasNetwork()
                    ? Optional.of("needs a private network to have OUT rules or to be used as an" + " address.")
                    : Optional.empty();
        }
        return spec instanceof NodeSpec || (spec instanceof OwnClusterSpec && section.isEmpty())
                ? Optional.empty()
                : Optional.of("is not a workload on this cluster's workers.");
    }

    /** Describes consequences that the administrator may not expect. */
    public List<String> warnings() {
        List<String> warnings = new ArrayList<>();
        referenced.forEach((reference, resource) -> {
            if (inventory
                    .find(reference)
                    .filter(named -> named.id().equals(resource.id()))
                    .isEmpty()) {
                warnings.add("'%s' was renamed to '%s'. Its rules still apply.".formatted(reference, resource.name()));
            }
        });
        for (var node : inventory.resources().list(CoreKinds.NODE)) {
            if (config.isEnabled() && nodeSection(node.id()).restrictsOutput()) {
                warnings.addAll(inventory.ask(source -> source.outputWarnings(inventory.resources(), node)));
            }
        }
        if (config.isEnabled()) {
            inventory.instances().stream()
                    .filter(FirewallSource.FilteredWorkload::bridged)
                    .map(instance ->
                            "No rule applies to the bridged cards of instance '%s'. Filter them inside the guest."
                                    .formatted(instance.name()))
                    .forEach(warnings::add);
        }
        return warnings;
    }
}
