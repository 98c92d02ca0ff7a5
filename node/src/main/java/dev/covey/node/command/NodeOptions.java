package dev.covey.node.command;

import dev.covey.cli.client.ApiClient;
import dev.covey.cli.command.cluster.LinkOptions;
import dev.covey.model.DisplayNames;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.ShellWords;
import dev.covey.model.cluster.nodes.NodeLink;
import dev.covey.model.cluster.nodes.NodePorts;
import dev.covey.model.json.Json;
import dev.covey.model.net.HostLiterals;
import dev.covey.node.bootstrap.NodePlan;
import dev.covey.node.bootstrap.NodePlan.Setting;
import dev.covey.node.directory.DataDirectory;
import dev.covey.node.directory.NodeFile;
import dev.covey.node.preflight.AddressDetector;
import dev.covey.node.preflight.KernelHostName;
import dev.covey.node.preflight.PreflightChecks;
import dev.covey.runtime.time.Clock;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The node options that {@code up}, {@code create}, {@code join} and {@code server} share. */
final class NodeOptions {

    @Option(
            names = "--listen",
            paramLabel = "ADDRESS",
            description = "Address to listen on. Defaults to all. It also becomes the default of" + " --link0.")
    @Nullable
    String listen;

    @Option(
            names = "--port-base",
            paramLabel = "P",
            description = "Base port. The node uses P+3 (console), P+4 (agents), P+5 (database) and P+6"
                    + " (first inbound). Defaults to 8440.")
    @Nullable
    Integer portBase;

    @Option(
            names = "--public-address",
            paramLabel = "HOST",
            description = "Public address that users and other nodes connect to. Defaults to the first network link.")
    @Nullable
    String publicAddress;

    @Option(names = "--tls-cert", paramLabel = "FILE", description = "TLS certificate for the console and API.")
    @Nullable
    Path certificate;

    @Option(names = "--tls-key", paramLabel = "FILE", description = "Private key for --tls-cert.")
    @Nullable
    Path certificateKey;

    @Option(names = "--zone", description = "Failure domain of the node, such as a rack or data center.")
    @Nullable
    String zone;

    @Option(
            names = "--node-name",
            paramLabel = "NAME",
            description = "Node name. Defaults to the host name, with a suffix if that is taken.")
    @Nullable
    String nodeName;

    private final LinkOptions links = new LinkOptions();

    /** Gives the command that these options are mixed into one option for each network link. */
    @Spec(Spec.Target.MIXEE)
    void addTo(CommandSpec command) {
        links.addTo(command);
    }

    /** Sets the port base unless the user gave one. */
    void offerPorts(int base) {
        portBase = or(portBase, base);
    }

    /**
     * Turns the options into a plan; what is missing is found out from the machine. Refuses a machine without a network
     * address, unless the options name one.
     */
    NodePlan plan() {
        return plan(ownLink());
    }

    /** Like {@link #plan()}, but a machine without a network address gets loopback. */
    NodePlan planEvenOffline() {
        return plan(ownLink().or(() -> Optional.of(new NodeLink(0, "127.0.0.1", 0))));
    }

    private NodePlan plan(Optional<NodeLink> own) {
        List<NodeLink> given = links.links();
        List<NodeLink> all = given.isEmpty()
                ? List.of(defaultLink(own.orElseThrow(NodeOptions::noAddress)))
                : given.stream().map(link -> translated(link, own)).toList();
        Set<Setting> detected = EnumSet.allOf(Setting.class);
        detected.removeIf(setting -> switch (setting) {
            case NAME -> nodeName != null;
            case LINKS -> !given.isEmpty();
            case PUBLIC_ADDRESS -> publicAddress != null;
        });
        return new NodePlan(
                or(nodeName, KernelHostName.nodeName()),
                or(zone, ""),
                all,
                or(publicAddress, all.getFirst().address()),
                NodePorts.at(or(portBase, NodePorts.DEFAULT_BASE)),
                or(listen, "0.0.0.0"),
                Optional.ofNullable(certificate),
                Optional.ofNullable(certificateKey),
                detected);
    }

    private Optional<NodeLink> ownLink() {
        return listen == null || AddressDetector.isWildcard(listen)
                ? AddressDetector.link()
                : Optional.of(new NodeLink(0, listen, 0));
    }

    private NodeLink defaultLink(NodeLink own) {
        return publicAddress != null && AddressDetector.mayTranslate(publicAddress, own.address())
                ? own.behindNat(publicAddress)
                : own;
    }

    /** Takes an address that this machine lacks for the outside of a NAT, if that is possible. */
    static NodeLink translated(NodeLink link, Optional<NodeLink> own) {
        return own.map(NodeLink::address)
                .filter(local -> link.local().isEmpty() && AddressDetector.mayTranslate(link.address(), local))
                .map(local -> link.onInterface(local).behindNat(link.address()))
                .orElse(link);
    }

    private static ProblemException noAddress() {
        return new ProblemException(new Problem.Conflict(
                "no_address",
                "This machine has no network address besides loopback. Connect it to a"
                        + " network, or add --listen 127.0.0.1 for a node that only this"
                        + " machine can reach."));
    }

    /** Returns the plan for a replacement machine. Keeps the former public address if it is a host name. */
    NodePlan plan(String formerAddress) {
        NodePlan plan = plan();
        return publicAddress != null || HostLiterals.isAddress(formerAddress)
                ? plan
                : plan.withPublicAddress(formerAddress);
    }

    private static <T> T or(@Nullable T asked, T there) {
        return asked == null ? there : asked;
    }

    /**
     * Applies the options to an existing node's file and returns whether it needs a restart. Rejects settings that
     * cannot be changed locally. {@link #syncToCluster} sends the changes to the cluster.
     */
    boolean change(DataDirectory directory) {
        NodeFile node = NodeRunner.requireNode(directory);
        boolean other = certificate != null || certificateKey != null;
        NodeFile known =
                node.with(or(nodeName, node.name()), or(zone, node.zone()), or(publicAddress, node.publicAddress()));
        NodeFile wanted = known.with(
                or(listen, node.listen()),
                other ? absolute(certificate) : node.certificate(),
                other ? absolute(certificateKey) : node.certificateKey());
        NodePlan.check(refusals(node));
        if (wanted.equals(node)) {
            return false;
        }
        NodePlan.check(faults(node, wanted));
        directory.write(wanted);
        return !wanted.equals(node.with(wanted.name(), wanted.zone(), node.publicAddress()));
    }

    private List<String> refusals(NodeFile node) {
        List<String> refusals = new ArrayList<>();
        NodePorts ports = node.ports();
        if (portBase != null && !NodePorts.at(portBase).equals(ports)) {
            refusals.add(
                    "This node was created with --port-base %d, not %d. Omit the option: other nodes depend on these ports. To use different ports, create another node with its own --data-dir."
                            .formatted(ports.https() - NodePorts.at(1).https() + 1, portBase));
        }
        for (NodeLink link : links.links()) {
            if (!node.links().contains(link) && !node.links().contains(translated(link, ownLink()))) {
                refusals.add(
                        "--link%1$d %2$s differs from the node's original network link. Omit the option: other nodes depend on it. To change it, run 'covey node readdress' on a master."
                                .formatted(link.number(), link.address()));
            }
        }
        if (!node.master()) {
            refuseOnWorker(refusals, "--node-name", nodeName, node.name(), "rename %s %s");
            refuseOnWorker(refusals, "--zone", zone, node.zone(), "update %s --zone %s");
            refuseOnWorker(
                    refusals, "--public-address", publicAddress, node.publicAddress(), "update %s --public-address %s");
        }
        return refusals;
    }

    /** Rejects a change that only a master can send to the cluster. */
    private void refuseOnWorker(
            List<String> refusals, String option, @Nullable String asked, String there, String remedy) {
        if (asked != null && !DisplayNames.normalized(asked).equals(there)) {
            refusals.add(
                    "Cannot set %s '%s' here: this worker joined with '%s'. Run 'covey node %s' on a master instead."
                            .formatted(option, asked, there, remedy.formatted("NODE", ShellWords.quote(asked))));
        }
    }

    private static List<String> faults(NodeFile node, NodeFile wanted) {
        List<String> faults = new ArrayList<>();
        if (!wanted.listen().equals(node.listen()) && !PreflightChecks.free(wanted.listen(), 0)) {
            faults.add("--listen %s is not an address of this machine. Give one of its addresses, or 0.0.0.0 for all."
                    .formatted(wanted.listen()));
        }
        // An expired current certificate must not block unrelated changes.
        if (!wanted.certificate().equals(node.certificate())
                || !wanted.certificateKey().equals(node.certificateKey())
                || !wanted.publicAddress().equals(node.publicAddress())) {
            faults.addAll(NodePlan.certificateFaults(
                    wanted.certificate().map(Path::of),
                    wanted.certificateKey().map(Path::of),
                    wanted.publicAddress(),
                    Clock.system().instant()));
        }
        return faults;
    }

    /** Sends this master's changed name, zone and public address to the cluster. */
    void syncToCluster(ApiClient client, NodeFile node) {
        ObjectNode asked = Json.object();
        Stream.of(
                        Map.entry("name", Optional.ofNullable(nodeName)),
                        Map.entry("zone", Optional.ofNullable(zone)),
                        Map.entry("publicAddress", Optional.ofNullable(publicAddress)))
                .forEach(field -> field.getValue().ifPresent(v -> asked.put(field.getKey(), v)));
        if (asked.isEmpty()) {
            return;
        }
        String path = "/v1/clusters/self/nodes/" + node.nodeId();
        JsonNode there = client.get(path).json();
        asked.properties().removeIf(field -> field.getValue().equals(there.get(field.getKey())));
        if (!asked.isEmpty()) {
            // The option is the confirmation. A refusal would keep the node from starting.
            client.confirmingWith(_ -> {}).patch(path, asked);
        }
    }

    private static Optional<String> absolute(@Nullable Path file) {
        return Optional.ofNullable(file).map(f -> f.toAbsolutePath().toString());
    }
}
