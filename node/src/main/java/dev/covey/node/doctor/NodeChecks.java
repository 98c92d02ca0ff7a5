package dev.covey.node.doctor;

import dev.covey.agent.platform.health.DiskSpace;
import dev.covey.agent.platform.session.MasterConnector;
import dev.covey.master.cluster.membership.connectivity.PortProbe;
import dev.covey.model.ShellWords;
import dev.covey.model.cluster.nodes.HostAlert;
import dev.covey.model.cluster.nodes.NodeLink;
import dev.covey.model.json.Json;
import dev.covey.model.net.HostLiterals;
import dev.covey.node.directory.NodeFile;
import dev.covey.node.health.NodeHealth;
import dev.covey.node.preflight.AddressDetector;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** Checks this machine's process, disk, addresses and agent session for the status commands. */
record NodeChecks(ClusterObservation seen) {

    List<CheckResult> findings() {
        List<CheckResult> findings = new ArrayList<>(List.of(process(), disk()));
        Optional<String> duplicate = seen.self().duplicate();
        if (duplicate.isPresent()) {
            // A copy lacks the node's address, too, but it must not take that address over.
            findings.add(CheckResult.bad("identity", duplicate.get(), MasterConnector.DUPLICATE_REMEDY));
            return findings;
        }
        findings.add(address());
        String id = seen.self().id();
        String database = seen.self().health().map(NodeHealth::database).orElse("");
        if (!database.isEmpty()) {
            findings.add(CheckResult.bad("database", "does not run", database));
        } else if (seen.runs(id) && seen.member(id).state().equals("unreachable")) {
            findings.add(CheckResult.bad(
                    "database",
                    "the leader cannot reach this member",
                    "Fix the other problems first; then read the log: 'journalctl -u" + " covey'."));
        }
        seen.self().health().ifPresent(health -> findings.add(session(health)));
        return findings;
    }

    private CheckResult process() {
        if (!seen.self().running()) {
            return CheckResult.bad(
                    "process", "does not run", "Start it: 'covey up', or 'systemctl start covey' if it is a service.");
        }
        return seen.self().hung()
                ? CheckResult.bad(
                        "process",
                        "runs, but does not answer",
                        "It is starting, frozen or overloaded. If this lasts: 'systemctl restart" + " covey'.")
                : CheckResult.ok("process", "runs");
    }

    private CheckResult disk() {
        DiskSpace space = seen.self().disk();
        return seen.self().health().stream()
                .flatMap(health -> health.alerts().stream())
                .filter(alert -> alert.cause() == HostAlert.Cause.DISK_FULL)
                .findFirst()
                .or(space::alert)
                .map(alert -> CheckResult.of("disk", alert))
                .orElseGet(() -> CheckResult.ok("disk", space.freeBytes() / 1_000_000 + " MB are free"));
    }

    private CheckResult session(NodeHealth health) {
        if (!health.master().isEmpty()) {
            return CheckResult.ok("agent", "reports to '" + seen.name(health.master()) + "'");
        }
        String found = "reports to no master: " + health.disconnected();
        String remedy = "It reconnects by itself once it reaches the agents' port of an active master.";
        boolean lost = seen.node(seen.self().id()).status().state().equals("Lost");
        return lost ? CheckResult.bad("agent", found, remedy) : CheckResult.warn("agent", found, remedy);
    }

    /**
     * The network links as the cluster has them. The node's own file still has the links with which the node joined.
     */
    private List<NodeLink> links() {
        JsonNode links = seen.node(seen.self().id()).linksJson();
        return links.isEmpty()
                ? seen.self().file().links()
                : links.valueStream()
                        .map(link -> Json.read(link, NodeLink.class))
                        .toList();
    }

    /** Returns whether this machine has lost an address. A reachable address is assumed to be behind NAT. */
    private boolean isGone(String host) {
        return seen.self().lacks().test(host)
                && seen.probesOf(seen.self().id())
                        .noneMatch(probe ->
                                probe.address().host().equals(host) && probe.result() == PortProbe.Result.OPEN);
    }

    /** Whether the cluster connects to this node at an address where the node cannot be reached. */
    boolean isMisaddressed() {
        return address().verdict() == CheckResult.Verdict.BAD;
    }

    private CheckResult address() {
        NodeFile file = seen.self().file();
        for (NodeLink link : links()) {
            String own = link.interfaceAddress();
            if (isGone(own)) {
                return moved(link);
            }
            if (link.ipv6().filter(this::isGone).isPresent()) {
                return lostIpv6(link);
            }
            if (file.mayVote()
                    && AddressDetector.excludes(file.listen(), own)
                    && !seen.self().lacks().test(own)) {
                return CheckResult.bad(
                        "address",
                        "other nodes dial %s, but this node listens on %s only".formatted(own, file.listen()),
                        "Run 'covey up --service --listen 0.0.0.0'.");
            }
        }
        String found = links().stream().map(NodeLink::describe).collect(Collectors.joining(", "));
        return links().stream().allMatch(link -> HostLiterals.isLoopback(link.address()))
                ? loopback(found + " is loopback: no other machine can reach this node")
                : CheckResult.ok("address", found);
    }

    /** Users are offered this address, and other nodes do not notice that it is gone. */
    private CheckResult lostIpv6(NodeLink gone) {

        return CheckResult.warn(
                "address",
                "this machine no longer has the node's address " + gone.ipv6().orElseThrow(),
                "On a master run 'covey node readdress %s %s'; append ,ipv6=ADDRESS if it has a new one."
                        .formatted(nodeArgument(), options(gone, withoutIpv6(gone))));
    }

    private static NodeLink withoutIpv6(NodeLink link) {
        return link.withIpv6(Optional.empty());
    }

    /** Returns the options for all network links, with one replaced. */
    private String options(NodeLink old, NodeLink replacement) {
        return links().stream()
                .map(link -> link.equals(old) ? replacement : link)
                .map(NodeLink::option)
                .collect(Collectors.joining(" "));
    }

    private CheckResult loopback(String found) {
        LocalNodeState self = seen.self();
        if (HostLiterals.isLoopback(self.file().listen())) {
            return CheckResult.ok("address", found);
        }
        return CheckResult.warn(
                "address",
                found,
                HostLiterals.isLoopback(self.address())
                        ? "Connect this machine to a network, and run 'covey doctor' again."
                        : "On a master run 'covey node readdress %s --link0 %s'."
                                .formatted(nodeArgument(), self.address()));
    }

    private CheckResult moved(NodeLink gone) {
        LocalNodeState self = seen.self();
        String found = "this machine no longer has the node's address " + gone.interfaceAddress();
        if (HostLiterals.isLoopback(self.address())
                || links().stream().anyMatch(link -> link.interfaceAddress().equals(self.address()))) {
            return CheckResult.bad(
                    "address", found, "Bring its interface up again; 'ip address' shows the interfaces.");
        }
        String name = nodeArgument();
        NodeLink current = gone.ipv6().filter(this::isGone).isPresent() ? withoutIpv6(gone) : gone;
        String options = options(gone, current.onInterface(self.address()));
        String remedy = "On a master run 'covey node readdress %s %s'".formatted(name, options);

        if (self.lacks().test(self.file().listen())) {
            remedy += ", and here 'covey up --service --listen %s'".formatted(self.address());
        }
        if (self.file().mayVote() && !seen.hasQuorum()) {
            remedy += ". It needs no quorum; run it on the same master for each master and witness" + " that has moved";
        }
        found += "; it has " + self.address();
        return seen.answered()
                ? CheckResult.bad("address", found, remedy + ".")
                : CheckResult.warn("address", found, "Unless that was done: " + remedy + ".");
    }

    /** Options follow the name, so the id is used instead of a name that looks like an option. */
    private String nodeArgument() {
        String name = seen.name(seen.self().id());
        return name.startsWith("-") ? seen.self().id() : ShellWords.quote(name);
    }
}
