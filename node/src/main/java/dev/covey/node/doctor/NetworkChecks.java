package dev.covey.node.doctor;

import dev.covey.master.cluster.membership.connectivity.PortProbe;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares the probes of several machines to tell a stopped node from a blocked port. */
record NetworkChecks(ClusterObservation seen) {

    List<CheckResult> findings() {
        List<String> members = seen.probes().values().stream()
                .flatMap(List::stream)
                .map(PortProbe::node)
                .distinct()
                .sorted(Comparator.comparing(seen::name))
                .toList();
        List<String> others = members.stream().filter(id -> !isSelf(id)).toList();
        if (!others.isEmpty()
                && !seen.hasQuorum()
                && others.stream()
                        .flatMap(seen::probesOf)
                        .allMatch(probe -> probe.result() == PortProbe.Result.SILENT)) {
            String hosts = others.stream().map(seen::host).collect(Collectors.joining(", "));
            String moved = seen.self().file().master() ? "" : " If the masters have moved: 'covey reconnect HOST'.";
            return List.of(CheckResult.bad(
                    "network",
                    "this machine is cut off, or these are all down: " + hosts,
                    "Check its network and firewall: 'ping %s', 'nft list ruleset'.%s"
                            .formatted(seen.host(others.getFirst()), moved)));
        }
        return Stream.concat(deadLinks(), members.stream().flatMap(id -> member(id).stream()))
                .toList();
    }

    /** Makes one finding for each dead network link that the cluster's own warnings do not name yet. */
    private Stream<CheckResult> deadLinks() {
        List<String> warnings = seen.best().cluster().status().warnings();
        Map<String, String> inUse = new TreeMap<>();
        for (List<PortProbe> round : seen.probes().values()) {
            for (PortProbe probe : round) {
                detour(probe, round).ifPresent(open -> inUse.putIfAbsent(link(probe), link(open)));
            }
        }
        return inUse.entrySet().stream()
                .filter(each -> !seen.hasQuorum()
                        || warnings.stream().noneMatch(warning -> warning.startsWith(each.getKey() + " is down")))
                .map(each -> CheckResult.warn(
                        "links",
                        "%s is down, %s is in use".formatted(each.getKey(), each.getValue()),
                        "Check that network; 'covey links' has details."));
    }

    /** If no port answers at a probe's address, returns an open port on another network link of its node. */
    private Optional<PortProbe> detour(PortProbe probe, List<PortProbe> round) {
        List<PortProbe> sameNode = round.stream()
                .filter(other -> other.node().equals(probe.node()))
                .toList();
        boolean dead = sameNode.stream()
                .filter(other -> link(other).equals(link(probe)))
                .allMatch(other -> other.result() == PortProbe.Result.SILENT);
        return sameNode.stream()
                .filter(other -> dead && other.result() == PortProbe.Result.OPEN)
                .findFirst();
    }

    /** Names the network link that a probe tried, or else its address. */
    private String link(PortProbe probe) {
        String host = probe.address().host();
        return seen.node(probe.node()).links().stream()
                .filter(link -> link.json()
                        .valueStream()
                        .anyMatch(value -> value.isString() && value.asString().equals(host)))
                .map(link -> "link" + link.number())
                .findFirst()
                .orElse(host);
    }

    private boolean isSelf(String id) {
        return id.equals(seen.self().id());
    }

    private List<CheckResult> member(String id) {
        String check = (seen.member(id).witness() ? "witness " : "master ") + seen.name(id);
        MasterReply reply = seen.replies().get(id);
        if (isSelf(id) && (!seen.runs(id) || new NodeChecks(seen).isMisaddressed())) {
            return List.of();
        }
        if (reply instanceof MasterReply.TimedOut) {
            return List.of(CheckResult.warn(
                    check,
                    "accepts connections, but does not answer in time",
                    "It is frozen or overloaded: run 'covey doctor --timeout 10s' there."));
        }
        if (!seen.runs(id)) {
            return List.of(down(check, id));
        }
        List<CheckResult> findings = new ArrayList<>(blocked(check, id));
        Optional.ofNullable(seen.paths().get(id)).ifPresent(fault -> findings.addFirst(path(check, id, fault)));
        if (reply instanceof MasterReply.Rejected(String why)) {
            findings.add(CheckResult.warn(
                    check,
                    "does not accept this node: " + why,
                    "If 'covey nodes' on a master does not list this node, it was removed:"
                            + " join again with 'covey join STRING --leave-current'."));
        }
        if (findings.isEmpty() && !isSelf(id) && seen.member(id).state().equals("unreachable")) {
            findings.add(CheckResult.warn(
                    check,
                    seen.node(id).hasSlow()
                            ? "is slow. " + seen.node(id).slow()
                            : "runs, but its database does not follow the leader",
                    "Run 'covey doctor' there, and read its log: 'journalctl -u covey'."));
        }
        return findings.isEmpty() ? List.of(CheckResult.ok(check, "answers")) : findings;
    }

    private CheckResult path(String check, String id, PathFault fault) {
        String host = seen.reachedHost(id).orElseGet(() -> seen.host(id));
        return switch (fault) {
            case PathFault.MtuBlackHole _ ->
                CheckResult.warn(
                        check,
                        "answers only in small packets: the path to %s probably has a smaller MTU than its ends"
                                .formatted(host),
                        "Find the largest size with 'ping -M do -s 1400 %s'. Lower the MTU of this machine's interface, or let ICMP through on the way."
                                .formatted(host));
            case PathFault.PacketLoss(int lost, int sent) ->
                CheckResult.warn(
                        check,
                        "packet loss: %d of %d round trips to %s got no answer".formatted(lost, sent, host),
                        "Find the lossy hop with 'mtr %s'.".formatted(host));
        };
    }

    private CheckResult down(String check, String id) {
        return seen.stopped(id)
                ? CheckResult.warn(
                        check,
                        seen.host(id) + " is up, but refuses connections to Covey's ports",
                        "Start Covey there: 'systemctl start covey'. If it runs: 'covey doctor'" + " there.")
                : CheckResult.warn(
                        check,
                        "does not answer at " + seen.host(id),
                        "It is off, behind a firewall, or has a new address: run 'covey doctor'" + " there.");
    }

    /** Makes one finding for each port of a running node that somebody cannot reach. */
    private List<CheckResult> blocked(String check, String id) {
        Map<PortProbe, List<String>> sources = new LinkedHashMap<>();
        for (var from : seen.probes().entrySet()) {
            from.getValue().stream()
                    .filter(probe -> probe.node().equals(id) && probe.result() != PortProbe.Result.OPEN)
                    .filter(probe -> detour(probe, from.getValue()).isEmpty())
                    .forEach(probe -> sources.computeIfAbsent(probe, _ -> new ArrayList<>())
                            .add(from.getKey()));
        }
        return sources.entrySet().stream()
                .map(each -> blocked(check, each.getKey(), each.getValue()))
                .toList();
    }

    private CheckResult blocked(String check, PortProbe probe, List<String> sources) {
        String names =
                sources.stream().map(id -> "'" + seen.name(id) + "'").sorted().collect(Collectors.joining(", "));
        String direction =
                sources.stream().allMatch(id -> reaches(probe.node(), id)) ? " (the other direction works)" : "";
        String remedy = "Allow TCP port %d in the firewalls between them ('nft list ruleset')."
                .formatted(probe.address().port());
        if (probe.result() == PortProbe.Result.SILENT
                && seen.paths().values().stream().anyMatch(PathFault.PacketLoss.class::isInstance)) {
            remedy = "Packet loss may be the cause. If the same port fails again: " + remedy;
        }
        return CheckResult.warn(
                check,
                "runs, but %s cannot reach %s%s".formatted(names, probe.address(), direction),
                probe.result() == PortProbe.Result.REFUSED
                        ? remedy + " 'ss -ltnp' there shows whether it listens."
                        : remedy);
    }

    private boolean reaches(String from, String to) {
        return seen.probes().getOrDefault(from, List.of()).stream()
                .filter(probe -> probe.node().equals(to))
                .map(PortProbe::result)
                .distinct()
                .toList()
                .equals(List.of(PortProbe.Result.OPEN));
    }
}
